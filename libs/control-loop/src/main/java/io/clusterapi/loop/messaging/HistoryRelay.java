package io.clusterapi.loop.messaging;

import io.clusterapi.events.ObjectChanged;
import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.loop.history.ChangeRecords;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.origin.RecordFilter;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.history.HistorySource;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.RecordKey;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.kafka.api.OutgoingKafkaRecordMetadata;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.OnOverflow;
import org.jboss.logging.Logger;

/**
 * Publishes the journal on the history's topic, in batches. It has its own thread, producer and
 * position, so that the {@link Relay} never waits for it. After a crash it sends some records
 * again.
 */
@ApplicationScoped
public class HistoryRelay implements HealthIndicator {
  static final String CHANNEL = "changes";

  private static final Logger LOG = Logger.getLogger(HistoryRelay.class);
  private static final int CHUNK = 100;
  private static final Duration BATCH_DELAY = Duration.ofMillis(200);
  private static final Duration SAVE_DELAY = Duration.ofSeconds(5);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration STOP_TIMEOUT = Duration.ofMillis(500);

  private final RecordFilter filter;
  private final Journal journal;
  private final HistorySource source;
  private final Leadership leadership;
  private final TopicSetup topics;
  private final String service;
  private final ChangeRecords records;
  private final MutinyEmitter<byte[]> emitter;
  private final Clock clock;
  private final EventCodec codec = new EventCodec();

  private final Semaphore appends = new Semaphore(0);
  private final Semaphore requests = new Semaphore(0);
  private final CountDownLatch stopped = new CountDownLatch(1);

  /** Only the committing thread uses it. */
  private long noticed;

  /** Negative until the position is known. */
  private volatile long sent = -1;

  private volatile long saved = -1;
  private long savedAtNanos;
  private boolean failing;
  private final Progress progress = new Progress("history", "publish the history to Kafka");

  HistoryRelay(
      Journal journal,
      HistorySource source,
      Leadership leadership,
      TopicSetup topics,
      ServiceDefinition definition,
      @Channel(CHANNEL) @OnOverflow(OnOverflow.Strategy.UNBOUNDED_BUFFER)
          MutinyEmitter<byte[]> emitter,
      Clock clock,
      RecordFilter filter,
      MeterRegistry metrics) {
    this.filter = filter;
    this.journal = journal;
    this.source = source;
    this.leadership = leadership;
    this.topics = topics;
    this.service = definition.name();
    this.records = new ChangeRecords(service);
    this.emitter = emitter;
    this.clock = clock;
    Gauge.builder("capi.history.lag", () -> sent < 0 ? 0 : Math.max(0, journal.newest() - sent))
        .description("Committed changes that have not been published to the history topic yet")
        .register(metrics);
  }

  /**
   * Starts once the topics exist.
   *
   * @param revision the last commit before this process began to lead
   */
  public void start(long revision) {
    noticed = revision;
    journal.onAppend(this::notice);
    Thread thread = new Thread(() -> run(revision), "history-relay");
    thread.setDaemon(true);
    topics.done().thenRun(thread::start);
  }

  /** Stops and saves the position. The next leader publishes the rest. Blocks. */
  public void stop() {
    stopped.countDown();
    appends.release();
    try {
      if (sent > saved) {
        source.save(sent).await().atMost(STOP_TIMEOUT);
      }
    } catch (RuntimeException e) {
      LOG.debugf("the history's position was not saved: %s", e.getMessage());
    }
  }

  @Override
  public Optional<Trouble> trouble() {
    return progress.trouble();
  }

  /** A request ends the batch, so that the history gets it before its effects in other services. */
  private void notice() {
    List<JournalEntry> fresh = journal.inMemoryAfter(noticed, CHUNK).orElse(List.of());
    noticed = journal.newest();
    progress.expect();
    if (fresh.stream().anyMatch(ChangeRecords::isRequest)) {
      requests.release();
    }
    appends.release();
  }

  private void run(long revision) {
    try {
      while (stopped.getCount() > 0) {
        if (tryToPublish(revision)) {
          awaitBatch();
        } else if (stopped.await(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS)) {
          return;
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until a batch is due, or the saving of the position. */
  private void awaitBatch() throws InterruptedException {
    long wait = sent > saved ? SAVE_DELAY.toMillis() : Long.MAX_VALUE;
    if (appends.tryAcquire(wait, TimeUnit.MILLISECONDS)) {
      requests.tryAcquire(BATCH_DELAY.toMillis(), TimeUnit.MILLISECONDS);
    }
    appends.drainPermits();
    requests.drainPermits();
  }

  private boolean tryToPublish(long revision) {
    try {
      if (sent < 0) {
        saved = source.position().await().indefinitely().orElseGet(() -> publishExisting(revision));
        savedAtNanos = System.nanoTime();
        sent = saved;
      }
      publishJournal();
      failing = false;
      return true;
    } catch (RuntimeException e) {
      if (!failing && stopped.getCount() > 0) {
        LOG.warnf(
            "the history cannot be published (%s); publishing will resume later", e.getMessage());
      }
      failing = true;
      progress.noteFailure(e);
      return false;
    }
  }

  /** Begins the history with the objects that exist. The journal has all later changes. */
  private long publishExisting(long revision) {
    String afterUid = "";
    while (true) {
      List<StoredResource> page =
          source.listUnchanged(revision, afterUid, CHUNK).await().indefinitely();
      if (page.isEmpty()) {
        source.save(revision).await().indefinitely();
        return revision;
      }
      send(
          page.stream()
              .flatMap(resource -> records.ofExisting(resource, clock.instant()).stream())
              .toList());
      afterUid = page.getLast().uid();
    }
  }

  private void publishJournal() {
    List<JournalEntry> entries;
    int limit;
    do {
      // After a failure, one entry goes alone, as in the Relay.
      limit = failing ? 1 : CHUNK;
      entries = journal.after(sent, limit).await().indefinitely();
      List<ChangeRecords.Keyed> batch = new ArrayList<>();
      for (JournalEntry entry : entries) {
        try {
          batch.addAll(records.of(entry));
        } catch (RuntimeException e) {
          LOG.errorf(
              e,
              "revision %d could not be converted to history records, so it is missing from the history",
              entry.revision());
        }
      }
      send(batch);
      failing &= batch.isEmpty();
      if (!entries.isEmpty()) {
        sent = entries.getLast().revision();
      }
      progress.advance(() -> journal.newest() > sent);
      saveIfDue();
    } while (entries.size() == limit && stopped.getCount() > 0);
  }

  private void saveIfDue() {
    if (sent > saved && System.nanoTime() - savedAtNanos >= SAVE_DELAY.toNanos()) {
      source.save(sent).await().indefinitely();
      saved = sent;
      savedAtNanos = System.nanoTime();
    }
  }

  private void send(List<ChangeRecords.Keyed> batch) {
    if (!batch.isEmpty()) {
      leadership
          .held()
          .chain(() -> Uni.join().all(batch.stream().map(this::send).toList()).andFailFast())
          .await()
          .indefinitely();
    }
  }

  private Uni<Void> send(ChangeRecords.Keyed record) {
    RecordKey key = record.key();
    ObjectChanged change = record.change();
    RecordHeaders headers = new RecordHeaders();
    new CloudEvents(
            service + "-" + change.getResourceVersion() + "-" + change.getType(),
            ObjectChanged.class.getName(),
            "/capi/" + service,
            key.kind() + "/" + key.namespace() + "/" + key.name(),
            change.getAt(),
            null)
        .headers()
        .forEach(headers::add);
    headers.add(filter.storeHeader());
    return emitter
        .sendMessage(
            Message.of(codec.encode(change))
                .addMetadata(
                    OutgoingKafkaRecordMetadata.<String>builder()
                        .withKey(key.toString())
                        .withHeaders(headers)
                        .build()))
        .onFailure(Relay::isRefused)
        .recoverWithItem(refusal -> {
          LOG.errorf(
              "Kafka rejected a change to %s, so the change is missing from the history: %s",
              key, refusal.getMessage());
          return null;
        });
  }
}

package io.clusterapi.loop.messaging;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.origin.RecordFilter;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.PublishedRows;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.trace.Traces;
import io.clusterapi.schemas.EventCodec;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.OutgoingMessageMetadata;
import io.smallrye.reactive.messaging.kafka.api.OutgoingKafkaRecordMetadata;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.interceptor.Interceptor;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.OnOverflow;
import org.jboss.logging.Logger;

/**
 * Publishes the journal to Kafka, in order, right after each commit. It saves its position with a
 * delay, so it sends some records again after a crash; receivers drop them by revision (states) or
 * id (commands). While Kafka is away, writes go on, and the relay catches up from the table later.
 */
@ApplicationScoped
@Startup(Interceptor.Priority.PLATFORM_AFTER)
public class Relay implements HealthIndicator {
  private static final Logger LOG = Logger.getLogger(Relay.class);
  private static final int CHUNK = 500;
  private static final long SAVE_BEHIND_MS = 2000;
  private static final long RETRY_MS = 500;

  static final String CHANNEL = "events";

  /** Header with the revision a record comes from. Receivers order tombstones by it. */
  static final String REVISION_HEADER = "capi-revision";

  /** Header with the kind of infrastructure an object refers to; absent where it refers to none. */
  static final String INFRASTRUCTURE_HEADER = "capi-infrastructure-kind";

  /** Header with the UID of an object that was deleted, on its tombstones. */
  static final String DELETED_UID_HEADER = "capi-deleted-uid";

  private final RecordSampler sampler;
  private final RecordFilter filter;
  private final Journal journal;
  private final PublishedRows rows;
  private final Leadership leadership;
  private final TopicSetup topics;
  private final RecordFactory factory;
  private final MutinyEmitter<byte[]> emitter;
  private final Vertx vertx;
  private final Counter skipped;
  private final Progress progress = new Progress("relay", "publish its changes to Kafka");

  // Set before the first wake.
  private Context context;
  private CompletionStage<Void> checked;
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile boolean started;
  private volatile boolean again;
  private volatile boolean stopped;
  private volatile long sent;
  private volatile long saved;
  private volatile boolean saving;
  private volatile boolean complained;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  private final Queue<Uni<?>> tasks = new ConcurrentLinkedQueue<>();

  public Relay(
      Journal journal,
      PublishedRows rows,
      Leadership leadership,
      TopicSetup topics,
      ServiceDefinition definition,
      @Channel(CHANNEL) @OnOverflow(OnOverflow.Strategy.UNBOUNDED_BUFFER)
          MutinyEmitter<byte[]> emitter,
      Vertx vertx,
      MeterRegistry metrics,
      RecordSampler sampler,
      RecordFilter filter) {
    this.filter = filter;
    this.sampler = sampler;
    this.journal = journal;
    this.rows = rows;
    this.leadership = leadership;
    this.topics = topics;
    this.factory = new RecordFactory(definition, new EventCodec());
    this.emitter = emitter;
    this.vertx = vertx;
    this.skipped =
        Counter.builder("capi.relay.skipped")
            .description("Events that cannot be published because Kafka rejects them")
            .register(metrics);
    Gauge.builder("capi.relay.lag", () -> started ? Math.max(0, journal.newest() - sent) : 0)
        .description("Committed changes that have not been published to Kafka yet")
        .register(metrics);
  }

  /**
   * Starts after the entries that were published before, once the topics are there.
   *
   * @param checked completes when the database is known to have all that was published
   */
  public void start(long position, CompletionStage<Void> checked) {
    this.checked = checked;
    sent = position;
    saved = position;
    started = true;
    context = vertx.getOrCreateContext();
    // Without Kafka, the topics never come.
    progress.expect();
    topics
        .done()
        .thenRun(() -> {
          journal.onAppend(this::wake);
          wake();
        });
  }

  /**
   * Stops publishing and saves the position. Waits for records that are on their way: the next
   * leader publishes newer ones.
   */
  public Uni<Void> stop() {
    stopped = true;
    if (running.compareAndSet(false, true)) {
      ended.complete(null);
    }
    return Uni.createFrom()
        .completionStage(ended)
        .chain(() -> sent > saved ? sampler.saveWithPosition(sent) : Uni.createFrom().voidItem());
  }

  @Override
  public Optional<Trouble> trouble() {
    return progress.trouble();
  }

  @Override
  public boolean delaysChanges() {
    return true;
  }

  /** Revision up to which everything is published. */
  public long position() {
    return sent;
  }

  /**
   * Publishes on a context of its own, so that neither the caller of the commit nor the next commit
   * waits while records are encoded.
   */
  private void wake() {
    again = true;
    progress.expect();
    if (!stopped && running.compareAndSet(false, true)) {
      context.runOnContext(_ -> step());
    }
  }

  private void step() {
    again = false;
    // After a failure, one entry goes alone. Kafka might refuse a chunk's start and take its end.
    int limit = complained ? 1 : CHUNK;
    Uni.createFrom()
        .completionStage(checked)
        .chain(leadership::held)
        .chain(this::runTask)
        .chain(() -> journal.after(sent, limit))
        .flatMap(entries -> publish(entries).replaceWith(entries))
        .subscribe()
        .with(this::published, this::failed);
  }

  /** Publishes the current state of these keys between two chunks, where their record is stale. */
  Uni<Void> correct(List<LateRecords.Late> late) {
    return betweenChunks(() ->
        rows.current(late.stream().map(LateRecords.Late::place).toList(), sent)
            .chain(current -> sendAll(findCorrections(late, current))));
  }

  /** Runs a task while no chunk is under way. Its failure does not hold up the journal. */
  <T> Uni<T> betweenChunks(Supplier<Uni<? extends T>> task) {
    return Uni.createFrom()
        .emitter(done -> {
          Uni<?> queued =
              Uni.createFrom()
                  .<T>deferred(task)
                  .invoke(done::complete)
                  .onFailure()
                  .invoke(done::fail)
                  .onFailure()
                  .recoverWithNull();
          done.onTermination(() -> tasks.remove(queued));
          tasks.add(queued);
          wake();
        });
  }

  private Uni<Void> runTask() {
    Uni<?> next = tasks.poll();
    if (next == null) {
      return Uni.createFrom().voidItem();
    }
    if (!tasks.isEmpty()) {
      again = true;
    }
    return next.chain(leadership::held);
  }

  /** For a task between chunks: publishes all commits so far, and answers the position. */
  Uni<Long> publishCommitted() {
    return journal.positions().map(positions -> positions[0]).call(this::publishUpTo);
  }

  /**
   * For a task between chunks: publishes the journal up to a committed revision, and no further.
   */
  Uni<Void> publishUpTo(long revision) {
    if (sent >= revision) {
      return Uni.createFrom().voidItem();
    }
    // From the table: this process may not have heard of the commit yet.
    return leadership
        .held()
        .chain(() -> journal.stored(sent, CHUNK))
        .map(entries -> entries.stream().filter(entry -> entry.revision() <= revision).toList())
        .chain(entries ->
            entries.isEmpty()
                ? Uni.createFrom().voidItem()
                : publish(entries)
                    .invoke(() -> moveBehind(entries))
                    .chain(() -> publishUpTo(revision)));
  }

  private void moveBehind(List<JournalEntry> entries) {
    sent = entries.getLast().revision();
    entries.forEach(JournalEntry::pack);
    saveBehind();
  }

  private List<Outgoing> findCorrections(List<LateRecords.Late> late, List<JournalEntry> current) {
    if (current.stream().anyMatch(entry -> entry.revision() > sent)) {
      // A correction must not overtake a deletion, whose tombstone names the deleted object.
      throw new IllegalStateException("a change to the same object has not been published yet");
    }
    List<Outgoing> records =
        late.stream()
            .flatMap(one -> factory.correction(one, current, sent, Instant.now()).stream())
            .toList();
    if (!records.isEmpty()) {
      LOG.infof(
          "%d records reached Kafka out of order; republishing the current state for the affected record keys",
          records.size());
    }
    return records;
  }

  Uni<Void> publish(List<JournalEntry> entries) {
    return sendAll(entries.stream().flatMap(entry -> records(entry).stream()).toList());
  }

  Uni<Void> sendAll(List<Outgoing> records) {
    return topics
        .findAbsent(records.stream().map(Outgoing::topic).collect(Collectors.toSet()))
        .chain(absent -> {
          absent.forEach(sampler::noteWithheld);
          return sendEach(records.stream().filter(one -> !absent.contains(one.topic())).toList());
        });
  }

  private Uni<Void> sendEach(List<Outgoing> records) {
    List<Uni<Void>> sends = new ArrayList<>();
    for (Outgoing record : records) {
      sends.add(send(record).onFailure(Relay::isRefused).recoverWithUni(e -> skip(record, e)));
    }
    return sends.isEmpty()
        ? Uni.createFrom().voidItem()
        : Uni.join().all(sends).andFailFast().replaceWithVoid();
  }

  private List<Outgoing> records(JournalEntry entry) {
    try {
      return factory.records(entry);
    } catch (RuntimeException e) {
      skipped.increment();
      LOG.errorf(
          e, "revision %d cannot be converted to Kafka events and is skipped", entry.revision());
      return List.of();
    }
  }

  /** Whether Kafka would refuse the record again. It must not hold up those behind it. */
  static boolean isRefused(Throwable failure) {
    return failure instanceof RecordTooLargeException
        || failure instanceof SerializationException
        || failure instanceof InvalidTopicException
        || (failure.getCause() != null
            && failure.getCause() != failure
            && isRefused(failure.getCause()));
  }

  private Uni<Void> skip(Outgoing record, Throwable failure) {
    skipped.increment();
    LOG.errorf(
        "record %s of revision %d cannot be published to topic %s and is skipped: %s",
        record.key(), record.revision(), record.topic(), failure.getMessage());
    return Uni.createFrom().voidItem();
  }

  private Uni<Void> send(Outgoing record) {
    RecordHeaders headers = new RecordHeaders();
    record.event().headers().forEach(headers::add);
    headers.add(header(REVISION_HEADER, Long.toString(record.revision())));
    headers.add(filter.storeHeader());
    record.infrastructure().ifPresent(kind -> headers.add(header(INFRASTRUCTURE_HEADER, kind)));
    record.deletedUid().ifPresent(uid -> headers.add(header(DELETED_UID_HEADER, uid)));
    return Traces.get()
        .send(
            record.topic(),
            record.key(),
            record.revision(),
            headers,
            Uni.createFrom().deferred(() -> send(record, headers)));
  }

  private Uni<Void> send(Outgoing record, RecordHeaders headers) {
    OutgoingMessageMetadata<RecordMetadata> stored = new OutgoingMessageMetadata<>();
    return emitter
        .sendMessage(
            Message.of(record.value())
                .addMetadata(stored)
                .addMetadata(
                    OutgoingKafkaRecordMetadata.<String>builder()
                        .withTopic(record.topic())
                        .withKey(record.key())
                        .withPartition(topics.choosePartition(record.topic(), record.key()))
                        .withHeaders(headers)
                        .build()))
        .invoke(() -> sampler.noteWritten(stored.getResult(), record.key()));
  }

  private static RecordHeader header(String name, String value) {
    return new RecordHeader(name, value.getBytes(StandardCharsets.UTF_8));
  }

  private void published(List<JournalEntry> entries) {
    if (complained) {
      complained = false;
      again = true;
      LOG.info("Kafka accepts records again; catching up");
    }
    if (!entries.isEmpty()) {
      moveBehind(entries);
    }
    progress.advance(() -> again || entries.size() == CHUNK);
    if (stopped) {
      ended.complete(null);
      return;
    }
    if (again || entries.size() == CHUNK) {
      step();
      return;
    }
    running.set(false);
    if (again) {
      wake();
    }
  }

  private void failed(Throwable failure) {
    sampler.suspectLoss();
    progress.noteFailure(failure);
    if (!complained) {
      complained = true;
      LOG.warnf(
          "events cannot be published (%s); API writes still succeed, and publishing is retried"
              + " every %d ms",
          failure.getMessage(), RETRY_MS);
    }
    if (stopped) {
      ended.complete(null);
      return;
    }
    vertx.setTimer(RETRY_MS, _ -> step());
  }

  private void saveBehind() {
    if (saving) {
      return;
    }
    saving = true;
    vertx.setTimer(
        SAVE_BEHIND_MS,
        _ -> {
          long position = sent;
          sampler
              .saveWithPosition(position)
              .subscribe()
              .with(
                  _ -> {
                    saved = position;
                    saving = false;
                    if (sent > saved) {
                      saveBehind();
                    }
                  },
                  _ -> saving = false);
        });
  }
}

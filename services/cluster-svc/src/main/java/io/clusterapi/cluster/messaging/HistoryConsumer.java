package io.clusterapi.cluster.messaging;

import io.clusterapi.cluster.history.Change;
import io.clusterapi.cluster.history.Retention;
import io.clusterapi.cluster.history.store.HistoryWriter;
import io.clusterapi.events.ObjectChanged;
import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.messaging.DeadLetters;
import io.clusterapi.loop.messaging.Progress;
import io.clusterapi.loop.messaging.RecordSampler;
import io.clusterapi.loop.messaging.SchemaLearning;
import io.clusterapi.loop.origin.RecordFilter;
import io.clusterapi.loop.persistence.Refusals;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.kafka.CrashGuard;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.jboss.logging.Logger;

/**
 * Stores the records of the history's topic, and removes old entries. One thread does both, so the
 * history takes at most one connection from reconciliations.
 */
@ApplicationScoped
public class HistoryConsumer implements HealthIndicator {
  private static final Logger LOG = Logger.getLogger(HistoryConsumer.class);
  private static final Duration FIRST_EXPIRY = Duration.ofMinutes(1);
  private static final Duration EXPIRY_INTERVAL = Duration.ofHours(1);

  /** Waiting records get their turn after this many clusters. */
  private static final int CLUSTERS_PER_EXPIRY = 20;

  /** A later time would hold back all following entries of its object. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

  private record Read(ConsumerRecord<String, byte[]> record, Change change) {}

  private final RecordSampler sampler;
  private final RecordFilter filter;
  private final HistoryWriter writer;
  private final Retention retention;
  private final DeadLetters deadLetters;
  private final Leadership leadership;
  private final SchemaLearning schemas;
  private final Clock clock;
  private final EventCodec codec = new EventCodec();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(work -> {
        Thread made = new Thread(work, "history");
        made.setDaemon(true);
        return made;
      });
  private final Progress progress = new Progress("history-store", "store the history");

  HistoryConsumer(
      HistoryWriter writer,
      Retention retention,
      DeadLetters deadLetters,
      Leadership leadership,
      SchemaLearning schemas,
      Clock clock,
      RecordSampler sampler,
      RecordFilter filter) {
    this.filter = filter;
    this.sampler = sampler;
    this.schemas = schemas;
    this.writer = writer;
    this.retention = retention;
    this.deadLetters = deadLetters;
    this.leadership = leadership;
    this.clock = clock;
  }

  void scheduleExpiry(@Observes StartupEvent event) {
    var unused =
        thread.scheduleWithFixedDelay(
            () -> expire(retention.cutoff(clock.instant())),
            FIRST_EXPIRY.toSeconds(),
            EXPIRY_INTERVAL.toSeconds(),
            TimeUnit.SECONDS);
  }

  @PreDestroy
  void stop() {
    thread.shutdownNow();
  }

  @Incoming("history")
  public Uni<Void> consume(ConsumerRecords<String, byte[]> records) {
    Uni<Void> stored =
        schemas
            .learn(records)
            .chain(() -> filter.learn(records))
            .replaceWith(records)
            .emitOn(thread)
            .chain(this::readAndStore);
    return Uni.createFrom()
        .completionStage(() -> progress.follow(stored::subscribeAsCompletionStage));
  }

  @Override
  public Optional<Trouble> trouble() {
    return progress.trouble();
  }

  private Uni<Void> readAndStore(ConsumerRecords<String, byte[]> records) {
    sampler.noteRead(records);
    List<Read> batch = new ArrayList<>();
    List<Uni<Void>> steps = new ArrayList<>();
    for (ConsumerRecord<String, byte[]> record : records) {
      if (!filter.accepts(record)) {
        continue;
      }
      try {
        batch.add(new Read(record, CrashGuard.ofProcess().read(record, () -> read(record))));
      } catch (RuntimeException e) {
        steps.add(deadLetters.send(record, e.getMessage()));
      }
    }
    steps.add(store(batch));
    return Uni.join().all(steps).andFailFast().replaceWithVoid();
  }

  private Change read(ConsumerRecord<String, byte[]> record) {
    if (record.value() == null || !(codec.decode(record.value()) instanceof ObjectChanged event)) {
      throw new EventCodec.UnreadableEvent("expected an ObjectChanged on " + record.topic());
    }
    if (event.getAt().isBefore(Instant.EPOCH)
        || event.getAt().isAfter(clock.instant().plus(MAX_CLOCK_SKEW))) {
      throw new EventCodec.UnreadableEvent(
          "expected the record's timestamp to be a time in the past, found " + event.getAt());
    }
    return Change.of(event);
  }

  /** Waits while the database is away. Halves a refused batch until it has found the record. */
  private Uni<Void> store(List<Read> batch) {
    return Uni.createFrom()
        .voidItem()
        .emitOn(thread)
        .invoke(() -> writer.store(batch.stream().map(Read::change).toList()))
        .onFailure(failure -> !isPermanent(failure))
        .invoke(failure -> LOG.debugf("the history waits: %s", failure.getMessage()))
        .onFailure(failure -> !isPermanent(failure))
        .retry()
        .withBackOff(Duration.ofMillis(100), Duration.ofSeconds(2))
        .indefinitely()
        .onFailure(HistoryConsumer::isPermanent)
        .recoverWithUni(failure -> {
          if (batch.size() == 1) {
            return deadLetters.send(batch.getFirst().record(), failure.getMessage());
          }
          int half = batch.size() / 2;
          return store(batch.subList(0, half))
              .chain(() -> store(batch.subList(half, batch.size())));
        });
  }

  private static boolean isPermanent(Throwable failure) {
    return failure instanceof HistoryWriter.UnusableRecord || Refusals.isRefused(failure);
  }

  private void expire(Instant cutoff) {
    try {
      if (leadership.isServing() && writer.expire(cutoff, CLUSTERS_PER_EXPIRY)) {
        thread.execute(() -> expire(cutoff));
      }
    } catch (RuntimeException e) {
      LOG.warnf("cannot remove old history entries: %s", e.getMessage());
    }
  }
}

package io.clusterapi.loop.messaging;

import io.clusterapi.loop.persistence.recovery.RecordSample;
import io.clusterapi.loop.persistence.recovery.SampleRows;
import io.clusterapi.schemas.KafkaPrefix;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jboss.logging.Logger;

/**
 * Stores samples of the records that this process writes and reads, by which the leader notices a
 * loss. Kafka loses a partition's tail only across an outage. So the last record of each half
 * second is enough: if any record is lost, one of those is too.
 */
@Singleton
public class RecordSampler {
  private static final Logger LOG = Logger.getLogger(RecordSampler.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** Longer than the relay's delay, so that a busy service saves its samples with its position. */
  private static final Duration SAVE_DELAY = Duration.ofMillis(2200);

  /** The offset of a sample that stands for commands that were not sent. */
  public static final long WITHHELD = Long.MAX_VALUE;

  private record Slot(TopicPartition partition, boolean written, long interval) {}

  private final SampleRows rows;
  private final Vertx vertx;
  private final KafkaPrefix prefix;
  private final Map<Slot, RecordSample> unsaved = new LinkedHashMap<>();
  private final Map<TopicPartition, Long> lastWritten = new HashMap<>();
  private final Map<TopicPartition, Long> lastRead = new HashMap<>();
  private boolean scheduled;
  private boolean awaited;
  private long saveAt;
  private CompletableFuture<Void> nextSave = new CompletableFuture<>();
  private volatile Runnable onSuspicion = () -> {};

  RecordSampler(SampleRows rows, Vertx vertx, Channels channels) {
    this.prefix = channels.prefix();
    this.rows = rows;
    this.vertx = vertx;
  }

  /** Sets the listener of {@link #suspectLoss}. It must not block. */
  public void onSuspicion(Runnable listener) {
    onSuspicion = listener;
  }

  /** Reports a sign of a possible loss, such as a closed connection. A false one costs a check. */
  public void suspectLoss() {
    onSuspicion.run();
  }

  /** Samples a batch that a consumer has received. */
  public void noteRead(ConsumerRecords<String, byte[]> batch) {
    for (TopicPartition partition : batch.partitions()) {
      List<ConsumerRecord<String, byte[]>> records = batch.records(partition);
      if (!records.isEmpty()) {
        note(RecordSample.of(records.getLast()), false);
      }
    }
  }

  void noteWritten(RecordMetadata stored, String key) {
    if (stored != null && stored.hasOffset()) {
      note(
          RecordSample.of(
              new TopicPartition(prefix.remove(stored.topic()), stored.partition()),
              stored.offset(),
              stored.timestamp(),
              key),
          true);
    }
  }

  /**
   * Notes a command that was not sent because its topic does not exist. No topic has this sample,
   * so the command is republished once the topic exists.
   */
  void noteWithheld(String topic) {
    note(new RecordSample(new TopicPartition(topic, 0), WITHHELD, 0), true);
  }

  /** Stores the samples taken so far. No offset or position may be saved ahead of its sample. */
  public Uni<Void> save() {
    return save(rows::add);
  }

  /** Stores the relay's position in the same statement. */
  Uni<Void> saveWithPosition(long position) {
    return save(samples -> rows.addWithPosition(samples, position));
  }

  /** Completes when the samples taken so far are stored. It costs no statement of its own. */
  synchronized Uni<Void> whenSaved() {
    awaited |= !unsaved.isEmpty();
    return unsaved.isEmpty()
        ? Uni.createFrom().voidItem()
        : Uni.createFrom().completionStage(nextSave);
  }

  private synchronized Uni<Void> save(Function<Collection<RecordSample>, Uni<Void>> statement) {
    Map<Slot, RecordSample> taken = new LinkedHashMap<>(unsaved);
    awaited = false;
    CompletableFuture<Void> done = nextSave;
    nextSave = new CompletableFuture<>();
    saveAt = System.nanoTime() + SAVE_DELAY.toNanos();
    return statement
        .apply(taken.values())
        .invoke(() -> {
          forget(taken);
          done.complete(null);
        })
        .onFailure()
        .invoke(done::completeExceptionally)
        .onCancellation()
        .invoke(() -> done.cancel(false));
  }

  private synchronized void forget(Map<Slot, RecordSample> saved) {
    saved.forEach(unsaved::remove);
  }

  private synchronized void note(RecordSample sample, boolean written) {
    Long before = (written ? lastWritten : lastRead).put(sample.partition(), sample.offset());
    unsaved.merge(
        new Slot(sample.partition(), written, System.nanoTime() / INTERVAL.toNanos()),
        sample,
        (kept, next) -> next.offset() > kept.offset() ? next : kept);
    if (before != null && sample.offset() <= before) {
      suspectLoss();
    }
    if (!scheduled) {
      saveAt = System.nanoTime() + SAVE_DELAY.toNanos();
      scheduleSave();
    }
  }

  private synchronized void scheduleSave() {
    scheduled = !unsaved.isEmpty() || awaited;
    if (scheduled) {
      vertx.setTimer(
          Math.max(0, Duration.ofNanos(saveAt - System.nanoTime()).toMillis()) + 1,
          _ ->
              saveIfDue()
                  .eventually(this::scheduleSave)
                  .subscribe()
                  .with(
                      _ -> {},
                      failure -> LOG.debugf("samples were not saved: %s", failure.getMessage())));
    }
  }

  private synchronized Uni<Void> saveIfDue() {
    return System.nanoTime() - saveAt >= 0 ? save() : Uni.createFrom().voidItem();
  }
}

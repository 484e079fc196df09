package io.clusterapi.loop.messaging;

import io.clusterapi.loop.persistence.recovery.RecoveryRows;
import io.clusterapi.loop.persistence.recovery.RecoveryRows.Rewind;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Moves this process's consumers back after a loss. Their offsets would skip the records that have
 * taken the places of the lost ones.
 */
@Singleton
public class ConsumerRewinds {
  private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  /** One consumer. */
  @FunctionalInterface
  public interface Rewindable {
    /**
     * Goes back in those of the partitions that it has, and answers them.
     *
     * @param toStart for each partition: true for its start, false for its committed offset
     */
    Uni<Set<TopicPartition>> rewind(Map<TopicPartition, Boolean> toStart);
  }

  private final RecoveryRows rows;
  private final List<Rewindable> consumers = new CopyOnWriteArrayList<>();

  ConsumerRewinds(RecoveryRows rows) {
    this.rows = rows;
  }

  public void register(Rewindable consumer) {
    consumers.add(consumer);
  }

  /** Does this process's share of the pending rewinds. Answers whether none is left. Blocks. */
  public boolean applyPending() {
    List<Rewind> pending = new ArrayList<>(rows.listRewinds().await().atMost(PATIENCE));
    for (Rewindable consumer : consumers) {
      if (pending.isEmpty()) {
        break;
      }
      Map<TopicPartition, Boolean> wanted =
          pending.stream()
              .collect(Collectors.toMap(Rewind::partition, Rewind::toStart, Boolean::logicalOr));
      Set<TopicPartition> moved = consumer.rewind(wanted).await().atMost(PATIENCE);
      List<Rewind> done = pending.stream().filter(one -> moved.contains(one.partition())).toList();
      if (!done.isEmpty()) {
        rows.removeRewinds(done).await().atMost(PATIENCE);
        pending.removeAll(done);
      }
    }
    return pending.isEmpty();
  }

  /**
   * Seeks and commits, so that the next owner of a partition starts there too. For the polling
   * thread.
   *
   * @param keeper the client whose group has the offsets
   */
  static void seek(
      Consumer<?, ?> consumer,
      Consumer<?, ?> keeper,
      Set<TopicPartition> own,
      Map<TopicPartition, Boolean> toStart) {
    if (own.isEmpty()) {
      return;
    }
    Map<TopicPartition, OffsetAndMetadata> committed = keeper.committed(own, BROKER_TIMEOUT);
    Map<TopicPartition, Long> starts = consumer.beginningOffsets(own, BROKER_TIMEOUT);
    Map<TopicPartition, Long> ends = consumer.endOffsets(own, BROKER_TIMEOUT);
    Map<TopicPartition, OffsetAndMetadata> targets = new HashMap<>();
    for (TopicPartition partition : own) {
      OffsetAndMetadata known = committed.get(partition);
      boolean valid =
          !toStart.get(partition) && known != null && known.offset() <= ends.get(partition);
      targets.put(partition, new OffsetAndMetadata(valid ? known.offset() : starts.get(partition)));
    }
    targets.forEach(consumer::seek);
    keeper.commitSync(targets, BROKER_TIMEOUT);
  }
}

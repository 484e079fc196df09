package io.clusterapi.loop.messaging;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The offsets up to which all records of a partition are handled. For one thread. */
final class HandledOffsets {
  private record Batch(long next, int records, CompletableFuture<Void> work) {}

  private final Map<TopicPartition, Deque<Batch>> batches = new HashMap<>();
  private final Map<TopicPartition, OffsetAndMetadata> handled = new HashMap<>();

  void add(ConsumerRecords<String, byte[]> records, CompletableFuture<Void> work) {
    for (TopicPartition partition : records.partitions()) {
      List<ConsumerRecord<String, byte[]>> own = records.records(partition);
      batches
          .computeIfAbsent(partition, _ -> new ArrayDeque<>())
          .add(new Batch(own.getLast().offset() + 1, own.size(), work));
    }
  }

  /** The records whose batch, or an earlier one, is not handled yet. */
  int countWaiting() {
    advance();
    return batches.values().stream().flatMap(Deque::stream).mapToInt(Batch::records).sum();
  }

  /** The offsets that have advanced since {@link #committed}. */
  Map<TopicPartition, OffsetAndMetadata> toCommit() {
    advance();
    return Map.copyOf(handled);
  }

  void committed() {
    handled.clear();
  }

  /** The next owner of these partitions gets their uncommitted records again. */
  void forget(Set<Integer> numbers) {
    batches.keySet().removeIf(partition -> numbers.contains(partition.partition()));
    handled.keySet().removeIf(partition -> numbers.contains(partition.partition()));
  }

  void forget(TopicPartition partition) {
    batches.remove(partition);
    handled.remove(partition);
  }

  /** A batch that failed holds its partition's offset back. */
  private void advance() {
    batches.forEach((partition, open) -> {
      while (!open.isEmpty()
          && open.peek().work().isDone()
          && !open.peek().work().isCompletedExceptionally()) {
        handled.put(partition, new OffsetAndMetadata(open.poll().next()));
      }
    });
    batches.values().removeIf(Deque::isEmpty);
  }
}

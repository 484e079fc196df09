package io.clusterapi.loop.messaging;

import io.clusterapi.loop.persistence.PublishedRows.Checkpoint;
import io.clusterapi.loop.persistence.PublishedRows.TopicKey;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.RecordKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the keys whose last record came out of order. One relay writes rising revisions to each
 * partition. So a lower revision is a repetition, or comes from a former leader. Pure.
 */
final class LateRecords {
  /** Bounds the memory of one search. */
  private static final int MOST_READ = 20_000;

  /** The last record of a key, which may be stale. */
  record Late(TopicKey place, long revision, boolean tombstone) {}

  private final String source;
  private final Map<TopicPartition, Long> offsets = new HashMap<>();
  private final Map<TopicPartition, Long> highest = new HashMap<>();
  private final Map<TopicKey, Long> inOrder = new HashMap<>();
  private final Map<TopicKey, Late> late = new LinkedHashMap<>();
  private int read;

  LateRecords(String service, List<Checkpoint> checkpoints) {
    this.source = "/capi/" + service;
    for (Checkpoint checkpoint : checkpoints) {
      TopicPartition partition = new TopicPartition(checkpoint.topic(), checkpoint.partition());
      offsets.put(partition, checkpoint.nextOffset());
      highest.put(partition, checkpoint.revision());
    }
  }

  /** Where this search begins. */
  Map<TopicPartition, Long> offsets() {
    return offsets;
  }

  /** Takes the next record of a partition, and answers {@link #hasRoom}. */
  boolean take(ConsumerRecord<String, byte[]> record) {
    read++;
    Optional<Late> parsed = parse(record);
    if (parsed.isEmpty()) {
      return hasRoom();
    }
    TopicKey place = parsed.get().place();
    long revision = parsed.get().revision();
    late.remove(place);
    if (source.equals(CloudEvents.text(record.headers(), "ce_source"))) {
      TopicPartition partition = new TopicPartition(record.topic(), record.partition());
      if (highest.merge(partition, revision, Math::max) == revision) {
        inOrder.put(place, revision);
      } else if (inOrder.getOrDefault(place, 0L) != revision) {
        late.put(place, parsed.get());
      }
    }
    return hasRoom();
  }

  /** Empty for a record that no relay wrote. */
  static Optional<Late> parse(ConsumerRecord<String, byte[]> record) {
    try {
      return Optional.of(
          new Late(
              new TopicKey(record.topic(), RecordKey.parse(record.key())),
              Long.parseLong(CloudEvents.text(record.headers(), Relay.REVISION_HEADER)),
              record.value() == null));
    } catch (RuntimeException _) {
      return Optional.empty();
    }
  }

  boolean hasRoom() {
    return read < MOST_READ;
  }

  List<Late> found() {
    return List.copyOf(late.values());
  }

  /**
   * Where the next search begins.
   *
   * @param newest of the journal. Higher revisions are those of an earlier installation
   */
  List<Checkpoint> checkpoints(Map<TopicPartition, Long> next, long newest) {
    return next.keySet().stream()
        .map(one ->
            new Checkpoint(
                one.topic(),
                one.partition(),
                next.get(one),
                Math.min(newest, highest.getOrDefault(one, 0L))))
        .toList();
  }
}

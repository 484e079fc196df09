package io.clusterapi.loop.recovery;

import io.clusterapi.loop.messaging.TopicReader.Inspection;
import io.clusterapi.loop.persistence.recovery.RecordSample;
import io.clusterapi.schemas.TopicCreation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The result of comparing stored samples with what Kafka has. Pure.
 *
 * @param damaged the partitions that have lost records
 * @param kept the newest sample of each partition that still holds; it stands for the earlier ones
 */
record SampleComparison(Set<TopicPartition> damaged, Set<RecordSample> kept) {
  private record Place(TopicPartition partition, long offset) {
    Place(RecordSample sample) {
      this(sample.partition(), sample.offset());
    }
  }

  /**
   * Leaves out the samples of a provider's topic that Kafka does not show. The provider may have
   * been removed, or an ACL may be missing. They are compared when the topic is back.
   */
  static List<RecordSample> selectComparable(List<RecordSample> stored, Inspection kafka) {
    Set<String> unknown = new HashSet<>(TopicCreation.optionalTopics(List.of()));
    kafka.ends().keySet().forEach(partition -> unknown.remove(partition.topic()));
    return stored.stream().filter(sample -> !unknown.contains(sample.partition().topic())).toList();
  }

  static SampleComparison of(List<RecordSample> stored, Inspection kafka) {
    Map<Place, RecordSample> found = new HashMap<>();
    kafka.found().forEach(sample -> found.put(new Place(sample), sample));
    Set<TopicPartition> damaged = new LinkedHashSet<>();
    List<RecordSample> valid = new ArrayList<>(kafka.found());
    for (RecordSample sample : stored) {
      // An offset before the end that has no record was compacted, or has expired.
      if (sample.offset() < kafka.ends().getOrDefault(sample.partition(), 0L)
          && found.getOrDefault(new Place(sample), sample).equals(sample)) {
        valid.add(sample);
      } else {
        damaged.add(sample.partition());
      }
    }
    Map<TopicPartition, RecordSample> newest = new LinkedHashMap<>();
    valid.forEach(sample ->
        newest.merge(
            sample.partition(),
            sample,
            (one, other) -> one.offset() >= other.offset() ? one : other));
    return new SampleComparison(damaged, new LinkedHashSet<>(newest.values()));
  }
}

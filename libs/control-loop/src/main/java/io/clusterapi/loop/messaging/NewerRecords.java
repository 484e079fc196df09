package io.clusterapi.loop.messaging;

import io.clusterapi.loop.origin.Origin;
import io.clusterapi.loop.persistence.recovery.DatabaseCheckRows.Baseline;
import io.clusterapi.loop.plan.ServiceDefinition;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;

/** Searches Kafka for a record of this store that is newer than the store itself (ADR 0097). */
@Singleton
public class NewerRecords {
  private final String service;
  private final List<String> objectTopics;
  private final TopicSetup setup;
  private final TopicReader reader;

  NewerRecords(ServiceDefinition definition, TopicSetup setup, TopicReader reader) {
    this.service = definition.name();
    this.objectTopics = RecordFactory.objectTopics(definition);
    this.setup = setup;
    this.reader = reader;
  }

  /** Answers the revision of such a record. Blocks, and fails unless it has read to the end. */
  public OptionalLong find(String store, Baseline baseline) throws TimeoutException {
    if (!setup.done().toCompletableFuture().isDone()) {
      throw new TimeoutException("the topics are not ready");
    }
    Map<TopicPartition, Long> ends = reader.inspect(Set.of(), List.of()).ends();
    Set<String> topics = new TreeSet<>(objectTopics);
    baseline.offsets().keySet().forEach(partition -> topics.add(partition.topic()));
    topics.retainAll(ends.keySet().stream().map(TopicPartition::topic).toList());
    AtomicLong newest = new AtomicLong();
    Map<TopicPartition, Long> next = baseline.offsets();
    while (!topics.isEmpty()) {
      Map<TopicPartition, Long> from = next;
      next =
          reader.read(
              topics,
              from,
              record -> {
                Origin origin = Origin.of(record.headers());
                if (origin.service().equals(service) && origin.store().equals(store)) {
                  newest.accumulateAndGet(origin.revision(), Math::max);
                }
                return newest.get() <= baseline.revision();
              });
      if (newest.get() > baseline.revision()) {
        return OptionalLong.of(newest.get());
      }
      if (hasReached(next, ends, topics)) {
        break;
      }
      if (next.equals(from)) {
        throw new TimeoutException("Kafka delivers no records");
      }
    }
    return OptionalLong.empty();
  }

  private static boolean hasReached(
      Map<TopicPartition, Long> next, Map<TopicPartition, Long> ends, Set<String> topics) {
    return ends.keySet().stream()
        .filter(partition -> topics.contains(partition.topic()))
        .allMatch(partition -> next.getOrDefault(partition, 0L) >= ends.get(partition));
  }
}

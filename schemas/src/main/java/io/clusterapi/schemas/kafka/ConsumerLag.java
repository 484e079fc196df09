package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.KafkaPrefix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Asks the broker how far consumer groups are behind. Their consumers need not run. */
public final class ConsumerLag {
  private final Map<String, ?> client;

  /**
   * @param client properties of Kafka clients, see {@link KafkaConnection}
   */
  public ConsumerLag(Map<String, ?> client) {
    this.client = client;
  }

  /**
   * Counts the records after the committed offsets, by group and topic. A group has only the topics
   * from which it has ever committed. No name has the prefix. Blocks.
   *
   * @throws TimeoutException when the broker does not answer in time
   * @throws ExecutionException when it refuses
   */
  public Map<String, Map<String, Long>> read(Collection<String> groups, Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    Admin admin = Admin.create(KafkaSetup.adminProperties(client, timeout));
    try {
      return read(admin, groups, System.nanoTime() + timeout.toNanos());
    } finally {
      admin.close(Duration.ZERO);
    }
  }

  private Map<String, Map<String, Long>> read(Admin admin, Collection<String> groups, long deadline)
      throws TimeoutException, ExecutionException, InterruptedException {
    KafkaPrefix prefix = KafkaPrefix.of(client);
    Map<String, ListConsumerGroupOffsetsSpec> asked = new HashMap<>();
    groups.forEach(group -> asked.put(prefix.add(group), new ListConsumerGroupOffsetsSpec()));
    Map<String, Map<TopicPartition, OffsetAndMetadata>> committed =
        await(admin.listConsumerGroupOffsets(asked).all(), deadline);
    Set<String> topics = new HashSet<>();
    committed.values().forEach(offsets -> topics.addAll(topicsOf(offsets)));
    List<TopicPartition> partitions = new ArrayList<>();
    await(admin.describeTopics(topics).allTopicNames(), deadline)
        .forEach((name, topic) ->
            topic
                .partitions()
                .forEach(one -> partitions.add(new TopicPartition(name, one.partition()))));
    var starts = await(offsets(admin, partitions, OffsetSpec.earliest()), deadline);
    var ends = await(offsets(admin, partitions, OffsetSpec.latest()), deadline);
    Map<String, Map<String, Long>> lag = new TreeMap<>();
    committed.forEach((group, offsets) -> {
      Set<String> own = topicsOf(offsets);
      for (TopicPartition partition : partitions) {
        if (own.contains(partition.topic())) {
          OffsetAndMetadata taken = offsets.get(partition);
          long from = Math.max(starts.get(partition).offset(), taken == null ? 0 : taken.offset());
          long behind = Math.max(0, ends.get(partition).offset() - from);
          lag.computeIfAbsent(prefix.remove(group), _ -> new TreeMap<>())
              .merge(prefix.remove(partition.topic()), behind, Long::sum);
        }
      }
    });
    return lag;
  }

  private static Set<String> topicsOf(Map<TopicPartition, OffsetAndMetadata> offsets) {
    return offsets.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
  }

  private static KafkaFuture<Map<TopicPartition, ListOffsetsResultInfo>> offsets(
      Admin admin, List<TopicPartition> partitions, OffsetSpec spec) {
    return admin
        .listOffsets(partitions.stream().collect(Collectors.toMap(one -> one, _ -> spec)))
        .all();
  }

  private static <T> T await(KafkaFuture<T> answer, long deadline)
      throws TimeoutException, ExecutionException, InterruptedException {
    return answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
  }
}

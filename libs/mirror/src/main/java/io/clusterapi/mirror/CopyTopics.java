package io.clusterapi.mirror;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.TopicCreation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;

/** Creates the topics of the copies. */
public final class CopyTopics {
  /** Larger than any record that the original takes. */
  static final int LARGEST_RECORD = 4 << 20;

  private static final String WEEK = Long.toString(Duration.ofDays(7).toMillis());

  private CopyTopics() {}

  /** Each has the partitions, the replicas and the clean-up policy of its original. Blocks. */
  static void createMissing(Admin admin, KafkaPrefix prefix, List<Topic> topics)
      throws ExecutionException, InterruptedException, TimeoutException {
    Map<String, TopicDescription> originals =
        admin
            .describeTopics(topics.stream().map(Topic::name).map(prefix::add).toList())
            .allTopicNames()
            .get();
    List<NewTopic> copies = new ArrayList<>();
    for (Topic topic : topics) {
      var partitions = originals.get(prefix.add(topic.name())).partitions();
      short replicas = (short) partitions.getFirst().replicas().size();
      copies.add(describeCopy(topic, prefix, partitions.size(), replicas));
    }
    TopicCreation.createMissing(admin, copies, Set.of(), Duration.ofMinutes(1));
  }

  /** The copy of a topic, by its name in Kafka. */
  public static NewTopic describeCopy(
      Topic topic, KafkaPrefix prefix, int partitions, short replicas) {
    String retention = topic.kind() == Topic.Kind.STATE ? "delete.retention.ms" : "retention.ms";
    return new NewTopic(prefix.add(MirrorSettings.copyOf(topic.name())), partitions, replicas)
        .configs(
            Map.of(
                "cleanup.policy",
                topic.kind().cleanupPolicy(),
                retention,
                WEEK,
                "max.message.bytes",
                Integer.toString(LARGEST_RECORD)));
  }
}

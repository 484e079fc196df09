package io.clusterapi.mirror;

import io.clusterapi.schemas.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.errors.TopicExistsException;

/** Creates the topics of the copies. */
final class CopyTopics {
  /** Larger than any record that the original takes. */
  static final int LARGEST_RECORD = 4 << 20;

  private static final String WEEK = Long.toString(Duration.ofDays(7).toMillis());

  private CopyTopics() {}

  /** Each has the partitions, the replicas and the clean-up policy of its original. Blocks. */
  static void createMissing(Admin admin, List<Topic> topics)
      throws ExecutionException, InterruptedException {
    Set<String> existing = admin.listTopics().names().get();
    List<Topic> missing =
        topics.stream()
            .filter(topic -> !existing.contains(MirrorSettings.copyOf(topic.name())))
            .toList();
    Map<String, TopicDescription> originals =
        admin.describeTopics(missing.stream().map(Topic::name).toList()).allTopicNames().get();
    List<NewTopic> copies =
        missing.stream().map(topic -> describeCopy(topic, originals.get(topic.name()))).toList();
    for (var creation : admin.createTopics(copies).values().values()) {
      try {
        creation.get();
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof TopicExistsException)) {
          throw e;
        }
      }
    }
  }

  private static NewTopic describeCopy(Topic topic, TopicDescription original) {
    short replicas = (short) original.partitions().get(0).replicas().size();
    String retention = topic.kind() == Topic.Kind.STATE ? "delete.retention.ms" : "retention.ms";
    return new NewTopic(MirrorSettings.copyOf(topic.name()), original.partitions().size(), replicas)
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

package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.WrongSetting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Checks that existing topics keep their records. A topic that a client's first record created has
 * the broker's defaults, which delete records after a week. For objects that seldom change, that
 * would delete their state.
 */
final class TopicCheck {
  private static final String POLICY = "cleanup.policy";

  private TopicCheck() {}

  /**
   * @param replication the required number of copies, or -1 for any
   * @throws WrongSetting for the first unsuitable topic
   */
  static void run(Admin admin, KafkaPrefix prefix, short replication, Duration timeout)
      throws ExecutionException, InterruptedException, TimeoutException {
    Set<String> existing =
        admin.listTopics().names().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    List<String> states =
        Stream.concat(
                Topics.ALL.stream()
                    .filter(topic -> topic.kind() == Topic.Kind.STATE)
                    .map(Topic::name),
                Stream.of(Topics.SCHEMAS))
            .map(prefix::add)
            .filter(existing::contains)
            .toList();
    policies(admin, states, timeout);
    if (replication > 0) {
      replicas(admin, states, replication, timeout);
    }
  }

  static Map<String, ConfigEntry> readPolicies(Admin admin, List<String> states, Duration timeout)
      throws ExecutionException, InterruptedException, TimeoutException {
    Map<ConfigResource, Config> settings;
    try {
      settings =
          admin
              .describeConfigs(states.stream().map(TopicCheck::resource).toList())
              .all()
              .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof AuthorizationException) {
        throw new WrongSetting(
            "An ACL is missing: Kafka does not let this service read the settings of its topics, so"
                + " the service cannot check that they are compacted."
                + " Grant DescribeConfigs to the service's Kafka user (set by capi.kafka.username or"
                + " capi.kafka.tls.certificate). To list the required ACLs, run: capi topics",
            e);
      }
      throw e;
    }
    return states.stream()
        .collect(
            Collectors.toMap(topic -> topic, topic -> settings.get(resource(topic)).get(POLICY)));
  }

  private static void policies(Admin admin, List<String> states, Duration timeout)
      throws ExecutionException, InterruptedException, TimeoutException {
    Map<String, ConfigEntry> policies = readPolicies(admin, states, timeout);
    for (String topic : states) {
      String policy = policies.get(topic).value();
      if (!policy.equals(Topic.Kind.STATE.cleanupPolicy())) {
        throw new WrongSetting(
            ("Topic %s has %s=%s: Kafka would delete the state records of objects that still exist."
                    + " Set it to compact: kafka-configs.sh --alter --topic %s --add-config %s=compact")
                .formatted(topic, POLICY, policy, topic, POLICY));
      }
    }
  }

  private static void replicas(Admin admin, List<String> states, short wanted, Duration timeout)
      throws ExecutionException, InterruptedException, TimeoutException {
    Map<String, TopicDescription> topics =
        admin.describeTopics(states).allTopicNames().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    for (String topic : states) {
      int fewest =
          topics.get(topic).partitions().stream()
              .mapToInt(partition -> partition.replicas().size())
              .min()
              .orElse(0);
      if (fewest < wanted) {
        throw new WrongSetting(
            ("Topic %s keeps %d copies of each record, but capi.kafka.replication requires %d."
                    + " Add replicas with kafka-reassign-partitions.sh, or set capi.kafka.replication to %d.")
                .formatted(topic, fewest, wanted, fewest));
      }
    }
  }

  private static ConfigResource resource(String topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic);
  }
}

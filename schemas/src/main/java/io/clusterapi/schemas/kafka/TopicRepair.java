package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.WrongSetting;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Corrects the topics that a broker has created with its defaults for a client's first record. It
 * touches only topics that cannot work: state topics without any clean-up policy of their own, and
 * topics that have fewer partitions than before.
 */
final class TopicRepair {
  private static final String POLICY = "cleanup.policy";

  private TopicRepair() {}

  /**
   * @param former the number of partitions that each topic had, as far as it is known
   * @param partitions for the other topics
   * @throws WrongSetting if Kafka does not permit a correction
   */
  static void run(
      Admin admin,
      KafkaPrefix prefix,
      Map<String, Integer> former,
      int partitions,
      Duration timeout)
      throws ExecutionException, InterruptedException, TimeoutException {
    Map<String, Map<String, String>> wanted = new LinkedHashMap<>();
    TopicCreation.settingsByTopic()
        .forEach((name, settings) -> wanted.put(prefix.add(name), settings));
    wanted.keySet().retainAll(await(admin.listTopics().names(), timeout));
    Map<String, TopicDescription> found =
        await(admin.describeTopics(wanted.keySet()).allTopicNames(), timeout);
    List<String> states =
        wanted.keySet().stream().filter(name -> isCompacted(wanted.get(name).get(POLICY))).toList();
    Map<String, ConfigEntry> policies = TopicCheck.readPolicies(admin, states, timeout);
    for (String name : wanted.keySet()) {
      String own = prefix.remove(name);
      int count = found.get(name).partitions().size();
      ConfigEntry policy = policies.get(name);
      boolean uncompacted =
          policy != null
              && !isCompacted(policy.value())
              && policy.source() != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
      if (uncompacted || count < former.getOrDefault(own, 0)) {
        int needed = own.equals(Topics.SCHEMAS) ? 1 : former.getOrDefault(own, partitions);
        correct(admin, name, count, Math.max(count, needed), wanted.get(name), timeout);
      }
    }
  }

  /** The settings come last, so that an interrupted correction is found again. */
  private static void correct(
      Admin admin,
      String name,
      int count,
      int needed,
      Map<String, String> settings,
      Duration timeout)
      throws ExecutionException, InterruptedException, TimeoutException {
    List<AlterConfigOp> changes =
        settings.entrySet().stream()
            .map(one ->
                new AlterConfigOp(
                    new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
            .toList();
    try {
      if (count < needed) {
        await(
            admin.createPartitions(Map.of(name, NewPartitions.increaseTo(needed))).all(), timeout);
      }
      await(
          admin
              .incrementalAlterConfigs(
                  Map.of(new ConfigResource(ConfigResource.Type.TOPIC, name), changes))
              .all(),
          timeout);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof AuthorizationException) {
        throw new WrongSetting(
            ("Topic %s has the broker's default settings, and Kafka does not let this service correct them."
                    + " The topic needs %d partitions, and has %d."
                    + " Grant Alter and AlterConfigs on the topic to the service's Kafka user."
                    + " Or add any missing partitions yourself, and run: kafka-configs.sh --alter --topic %s"
                    + " --add-config %s=%s")
                .formatted(name, needed, count, name, POLICY, settings.get(POLICY)),
            e);
      }
      throw e;
    }
    awaitPolicy(admin, name, settings.get(POLICY), timeout);
  }

  /** The brokers learn of a change after the controller has confirmed it. */
  private static void awaitPolicy(Admin admin, String name, String policy, Duration timeout)
      throws ExecutionException, InterruptedException, TimeoutException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!TopicCheck.readPolicies(admin, List.of(name), timeout)
        .get(name)
        .value()
        .equals(policy)) {
      if (System.nanoTime() - deadline > 0) {
        throw new TimeoutException(
            "the Kafka brokers do not report the new settings of topic " + name + " yet");
      }
      Thread.sleep(50);
    }
  }

  private static boolean isCompacted(String policy) {
    return Topic.Kind.STATE.cleanupPolicy().equals(policy);
  }

  private static <T> T await(Future<T> answer, Duration timeout)
      throws ExecutionException, InterruptedException, TimeoutException {
    return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }
}

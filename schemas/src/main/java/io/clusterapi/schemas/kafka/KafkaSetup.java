package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.KnownSchemas;
import io.clusterapi.schemas.Predecessors;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.WrongSetting;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Prepares the broker before the channels of a process connect: creates missing topics, checks that
 * existing ones keep their records, removes the consumers of a killed process, and publishes the
 * schemas of this build.
 *
 * @param client properties of Kafka clients, see {@link KafkaConnection}
 * @param partitions of each new topic; limits the number of processes of a service
 * @param replication copies of each record; -1 for the broker's default in new topics, and any
 *     number in existing ones
 * @param groups consumer groups of this process, without the prefix
 */
public record KafkaSetup(
    Map<String, ?> client, int partitions, short replication, Collection<String> groups) {

  /**
   * Runs all steps. Blocks.
   *
   * @return the number of created topics
   * @throws WrongSetting when somebody has to change a setting or a topic first
   * @throws TimeoutException when the broker does not answer in time
   */
  public int run(Duration timeout) throws TimeoutException, InterruptedException {
    return run(timeout, () -> true);
  }

  /**
   * As {@link #run(Duration)}, for a process that may wait for its turn.
   *
   * @param leads whether to take the places of a predecessor; asked once the topics are there
   */
  public int run(Duration timeout, BooleanSupplier leads)
      throws TimeoutException, InterruptedException {
    return run(timeout, leads, List.of());
  }

  /**
   * As {@link #run(Duration, BooleanSupplier)}, for a provider.
   *
   * @param needed the providers' topics that must exist. The others are created if Kafka permits it
   */
  public int run(Duration timeout, BooleanSupplier leads, Collection<Topic> needed)
      throws TimeoutException, InterruptedException {
    try (Admin admin = Admin.create(adminProperties(client, timeout))) {
      // Before the creation: brokers may not know a new topic for a moment.
      TopicRepair.run(admin, prefix(), Map.of(), partitions, timeout);
      TopicCheck.run(admin, prefix(), replication, timeout);
      int created = createMissing(admin, Map.of(), needed, timeout);
      if (leads.getAsBoolean()) {
        Predecessors.remove(admin, groupsInKafka(), timeout);
      }
      new SchemaTopic(client).publishCurrent(timeout);
      return created;
    } catch (ExecutionException e) {
      throw explained(e.getCause());
    } catch (KafkaException e) {
      throw explained(e);
    }
  }

  /**
   * Restores the topics and schemas after a loss. Blocks.
   *
   * @param former the number of partitions that each topic had, as far as it is known
   * @throws WrongSetting when somebody has to change a permission or a topic first
   */
  public void repair(Map<String, Integer> former, Duration timeout)
      throws TimeoutException, InterruptedException {
    repair(former, timeout, List.of());
  }

  /**
   * As {@link #repair(Map, Duration)}, for a provider.
   *
   * @param needed the providers' topics that must exist
   */
  public void repair(Map<String, Integer> former, Duration timeout, Collection<Topic> needed)
      throws TimeoutException, InterruptedException {
    try (Admin admin = Admin.create(adminProperties(client, timeout))) {
      createMissing(admin, former, needed, timeout);
      // After the creation: a broker may have been faster.
      TopicRepair.run(admin, prefix(), former, partitions, timeout);
      TopicCheck.run(admin, prefix(), replication, timeout);
      new SchemaTopic(client).publish(List.copyOf(KnownSchemas.builtIn().values()), timeout);
    } catch (ExecutionException e) {
      throw explained(e.getCause());
    } catch (KafkaException e) {
      throw explained(e);
    }
  }

  private int createMissing(
      Admin admin, Map<String, Integer> former, Collection<Topic> needed, Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    return TopicCreation.createMissing(
        admin,
        TopicCreation.describeAll(
            prefix(), name -> former.getOrDefault(name, partitions), replication),
        TopicCreation.optionalTopics(needed).stream()
            .map(prefix()::add)
            .collect(Collectors.toSet()),
        timeout);
  }

  /**
   * Whether Kafka has a topic, and lets this process see it. Blocks.
   *
   * @param topic without the prefix
   */
  public boolean hasTopic(String topic, Duration timeout)
      throws TimeoutException, InterruptedException {
    try (Admin admin = Admin.create(adminProperties(client, timeout))) {
      return admin.listTopics().names().get().contains(prefix().add(topic));
    } catch (ExecutionException e) {
      throw explained(e.getCause());
    } catch (KafkaException e) {
      throw explained(e);
    }
  }

  /**
   * Says why no client can be made yet. A client needs a broker's address and its own token at
   * once, but waits for the broker by itself. {@link #run} reports wrong settings. Blocking.
   */
  public Optional<String> findObstacle() {
    try {
      Admin.create(adminProperties(client, Duration.ofSeconds(1))).close(Duration.ZERO);
      return Optional.empty();
    } catch (KafkaException e) {
      return KafkaRefusal.describeOutage(e, client);
    }
  }

  /**
   * Prepares the broker for other programs, after {@link #run}. It publishes the schemas of all
   * releases, and lets the topic of manifests take submissions of this size. Blocks.
   *
   * @throws WrongSetting when Kafka does not permit it
   */
  public void prepareForClients(int manifestBytes, Duration timeout)
      throws TimeoutException, InterruptedException {
    try (Admin admin = Admin.create(adminProperties(client, timeout))) {
      new SchemaTopic(client).publish(List.copyOf(KnownSchemas.builtIn().values()), timeout);
      RecordLimits.allowManifests(admin, prefix(), manifestBytes, timeout);
    } catch (ExecutionException e) {
      throw explained(e.getCause());
    } catch (KafkaException e) {
      throw explained(e);
    }
  }

  /**
   * Checks the login and the permission to create missing topics. It changes nothing. Blocks.
   *
   * @return whether a management plane has published clusters here
   * @throws WrongSetting when somebody has to change a setting or a permission first
   */
  public boolean inspect(Duration timeout) throws TimeoutException, InterruptedException {
    String name = Topics.CLUSTER_DESIRED.name();
    String topic = prefix().add(name);
    try (Admin admin = Admin.create(adminProperties(client, timeout))) {
      if (!admin.listTopics().names().get().contains(topic)) {
        TopicCreation.validate(
            admin,
            new NewTopic(topic, partitions, replication)
                .configs(TopicCreation.settingsByTopic().get(name)),
            timeout);
        return false;
      }
      TopicCheck.readPolicies(admin, List.of(topic), timeout);
      Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
      admin
          .describeTopics(List.of(topic))
          .allTopicNames()
          .get()
          .get(topic)
          .partitions()
          .forEach(
              each -> ends.put(new TopicPartition(topic, each.partition()), OffsetSpec.latest()));
      return admin.listOffsets(ends).all().get().values().stream()
          .anyMatch(end -> end.offset() > 0);
    } catch (ExecutionException e) {
      throw explained(e.getCause());
    } catch (KafkaException e) {
      throw explained(e);
    }
  }

  /** Takes the places of a predecessor in the consumer groups, if Kafka answers. Blocking. */
  public void takePlaces(Duration timeout) throws InterruptedException {
    try (Admin admin = Admin.create(adminProperties(client, timeout))) {
      Predecessors.remove(admin, groupsInKafka(), timeout);
    } catch (KafkaException _) {
      // Kafka frees the places by itself when their sessions end.
    }
  }

  private KafkaPrefix prefix() {
    return KafkaPrefix.of(client);
  }

  private List<String> groupsInKafka() {
    return groups.stream().map(prefix()::add).toList();
  }

  private RuntimeException explained(Throwable failure) throws TimeoutException {
    WrongSetting wrong = KafkaRefusal.explain(failure, client);
    if (wrong != null) {
      return wrong;
    }
    TimeoutException away =
        new TimeoutException(
            KafkaRefusal.describeOutage(failure, client).orElse(failure.getMessage()));
    away.initCause(failure);
    throw away;
  }

  static Map<String, Object> adminProperties(Map<String, ?> client, Duration timeout) {
    Map<String, Object> properties = new HashMap<>(client);
    // The Admin client would log a warning about this consumer property.
    properties.remove("group.id");
    int millis = (int) timeout.toMillis();
    properties.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, millis);
    properties.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, millis);
    return properties;
  }

  /** Omits the properties, which include passwords. */
  @Override
  public String toString() {
    return "KafkaSetup[groups=" + groups + "]";
  }
}

package io.clusterapi.schemas;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * Creates missing topics of the catalogue with the partitions and the clean-up policy of their
 * kind. Every process does so before it connects. A topic created by its first record would have
 * the broker's defaults, and a consumer that subscribes before its topic exists only notices it
 * minutes later.
 */
public final class TopicCreation {
  private static final Duration WEEK = Duration.ofDays(7);
  // By default topics accept 1 MiB, but a dead letter contains a record and further headers.
  private static final String LARGEST_DEAD_LETTER = Integer.toString(2 << 20);

  // A manifest of 2 MiB with its key and headers. A slightly larger manifest gets a result too.
  private static final String LARGEST_SUBMISSION = Integer.toString(3 << 20);
  private static final String LARGEST_DEAD_SUBMISSION = Integer.toString(4 << 20);

  private final String servers;
  private final int partitions;
  private final short replication;

  /**
   * @param partitions of each topic; limits the number of processes of a service
   * @param replication copies of each record; -1 for the broker's default
   */
  public TopicCreation(String servers, int partitions, short replication) {
    this.servers = servers;
    this.partitions = partitions;
    this.replication = replication;
  }

  /**
   * Creates missing topics. Blocks.
   *
   * @return the number of created topics
   * @throws TimeoutException when the broker does not answer in time
   * @throws ExecutionException when it refuses
   */
  public int createMissing(Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(connection(servers, timeout))) {
      return createMissing(admin, partitions, replication, timeout);
    }
  }

  /** The same with an open connection. */
  public static int createMissing(Admin admin, int partitions, short replication, Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    return createMissing(admin, name -> partitions, replication, timeout);
  }

  /** The same with a number of partitions for each topic. */
  public static int createMissing(
      Admin admin, ToIntFunction<String> partitions, short replication, Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    int millis = (int) timeout.toMillis();
    Set<String> existing = admin.listTopics().names().get(millis, TimeUnit.MILLISECONDS);
    Map<String, Map<String, String>> wanted = settingsByTopic();
    wanted.keySet().removeAll(existing);
    List<NewTopic> missing = new ArrayList<>();
    wanted.forEach(
        (name, settings) ->
            missing.add(
                new NewTopic(
                        name,
                        name.equals(Topics.SCHEMAS) ? 1 : partitions.applyAsInt(name),
                        replication)
                    .configs(settings)));
    int created = 0;
    for (var result : admin.createTopics(missing).values().entrySet()) {
      try {
        created += awaitOne(result.getValue(), millis) ? 1 : 0;
      } catch (ExecutionException e) {
        if (e.getCause() instanceof AuthorizationException) {
          throw new WrongSetting(
              "Kafka does not let this service create topics, and these are missing: %s. Create them, those for states and schemas with cleanup.policy=compact, or grant its user Create on topics capi.*"
                  .formatted(String.join(", ", wanted.keySet())),
              e);
        }
        throw e;
      }
    }
    return created;
  }

  /** All topics of the project, each with the settings that it is created with. */
  public static Map<String, Map<String, String>> settingsByTopic() {
    Map<String, Map<String, String>> wanted = new LinkedHashMap<>();
    for (Topic topic : Topics.ALL) {
      wanted.put(topic.name(), settings(topic.kind()));
      wanted.put(topic.deadLetters(), logSettings(LARGEST_DEAD_LETTER));
    }
    wanted.put(Topics.MANIFESTS.name(), logSettings(LARGEST_SUBMISSION));
    wanted.put(Topics.MANIFESTS.deadLetters(), logSettings(LARGEST_DEAD_SUBMISSION));
    wanted.put(Topics.SCHEMAS, settings(Topic.Kind.STATE));
    return wanted;
  }

  static Map<String, Object> connection(String servers, Duration timeout) {
    int millis = (int) timeout.toMillis();
    return Map.of(
        AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
        servers,
        AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
        millis,
        AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
        millis);
  }

  /** Returns false when another process has created the topic. */
  private static boolean awaitOne(org.apache.kafka.common.KafkaFuture<Void> creation, int millis)
      throws TimeoutException, ExecutionException, InterruptedException {
    try {
      creation.get(millis, TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TopicExistsException) {
        return false;
      }
      throw e;
    }
  }

  private static Map<String, String> logSettings(String largestRecord) {
    Map<String, String> settings = new LinkedHashMap<>(settings(Topic.Kind.LOG));
    settings.put("max.message.bytes", largestRecord);
    return settings;
  }

  private static Map<String, String> settings(Topic.Kind kind) {
    String retention = kind == Topic.Kind.STATE ? "delete.retention.ms" : "retention.ms";
    return Map.of(
        "cleanup.policy", kind.cleanupPolicy(), retention, Long.toString(WEEK.toMillis()));
  }
}

package io.clusterapi.schemas;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.PolicyViolationException;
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

  private static final int MOST_NAMED = 5;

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
    return createMissing(admin, _ -> partitions, replication, timeout);
  }

  /** The same with a number of partitions for each topic. */
  public static int createMissing(
      Admin admin, ToIntFunction<String> partitions, short replication, Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    List<NewTopic> wanted = describeAll(KafkaPrefix.NONE, partitions, replication);
    return createMissing(admin, wanted, Set.of(), timeout);
  }

  /**
   * Creates those of the topics that Kafka lacks.
   *
   * @param wanted by their names in Kafka
   * @param optional the names of those that may stay missing if Kafka rejects them
   * @throws WrongSetting if Kafka rejects any other, or hides it for lack of an ACL
   */
  public static int createMissing(
      Admin admin, List<NewTopic> wanted, Set<String> optional, Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    int millis = (int) timeout.toMillis();
    Set<String> existing = admin.listTopics().names().get(millis, TimeUnit.MILLISECONDS);
    List<NewTopic> missing = wanted.stream().filter(one -> !existing.contains(one.name())).toList();
    Map<String, KafkaFuture<Void>> results = admin.createTopics(missing).values();
    List<String> denied = new ArrayList<>();
    int created = 0;
    for (NewTopic topic : missing) {
      try {
        created += awaitOne(results.get(topic.name()), millis) ? 1 : 0;
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof AuthorizationException) && !isRejectedSetting(e.getCause())) {
          throw e;
        }
        if (optional.contains(topic.name())) {
          continue;
        }
        if (isRejectedSetting(e.getCause())) {
          throw explainRejection(topic, e.getCause());
        }
        denied.add(topic.name());
      }
    }
    if (!denied.isEmpty()) {
      throw explainDenial(admin, denied, millis);
    }
    return created;
  }

  /**
   * Asks whether Kafka would create a topic.
   *
   * @throws WrongSetting if it would not
   */
  public static void validate(Admin admin, NewTopic topic, Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    int millis = (int) timeout.toMillis();
    CreateTopicsOptions options = new CreateTopicsOptions().validateOnly(true);
    try {
      awaitOne(admin.createTopics(List.of(topic), options).all(), millis);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof AuthorizationException) {
        throw explainDenial(admin, List.of(topic.name()), millis);
      }
      if (isRejectedSetting(e.getCause())) {
        throw explainRejection(topic, e.getCause());
      }
      throw e;
    }
  }

  /**
   * All topics of the project, by their names in Kafka.
   *
   * @param partitions for a name without the prefix
   */
  public static List<NewTopic> describeAll(
      KafkaPrefix prefix, ToIntFunction<String> partitions, short replication) {
    List<NewTopic> topics = new ArrayList<>();
    settingsByTopic()
        .forEach((name, settings) -> {
          int count = name.equals(Topics.SCHEMAS) ? 1 : partitions.applyAsInt(name);
          topics.add(new NewTopic(prefix.add(name), count, replication).configs(settings));
        });
    return topics;
  }

  /**
   * The topics that a process can do without: the commands of providers, which need not be
   * installed, and their dead letters.
   *
   * @param needed the exceptions, such as a provider's own topic
   */
  public static Set<String> optionalTopics(Collection<Topic> needed) {
    return Topics.ALL.stream()
        .filter(topic -> topic.name().startsWith("capi.provisioning.") && !needed.contains(topic))
        .flatMap(topic -> Stream.of(topic.name(), topic.deadLetters()))
        .collect(Collectors.toSet());
  }

  /** Whether Kafka or its policy rejects a topic's settings. The subtypes mean other things. */
  public static boolean isRejectedSetting(Throwable failure) {
    return failure instanceof PolicyViolationException
        || failure instanceof InvalidPartitionsException
        || (failure != null && failure.getClass() == InvalidConfigurationException.class);
  }

  private static WrongSetting explainRejection(NewTopic topic, Throwable cause) {
    return new WrongSetting(
        ("Kafka rejects the settings of the topic %s (%d partitions, %s): %s."
                + " Change capi.kafka.partitions, capi.kafka.replication or the broker's policy, or create"
                + " the topics yourself with settings that the broker accepts. To list the topics: capi topics")
            .formatted(
                topic.name(),
                topic.numPartitions(),
                new TreeMap<>(topic.configs()),
                String.valueOf(cause.getMessage()).replaceAll("\\.$", "")),
        cause);
  }

  /** Kafka leaves a topic without an ACL out of its list, as if it did not exist. */
  private static WrongSetting explainDenial(Admin admin, List<String> denied, int millis)
      throws TimeoutException, InterruptedException {
    Map<String, KafkaFuture<TopicDescription>> found =
        admin.describeTopics(denied).topicNameValues();
    List<String> hidden = new ArrayList<>();
    List<String> absent = new ArrayList<>();
    for (String name : denied) {
      try {
        found.get(name).get(millis, TimeUnit.MILLISECONDS);
      } catch (ExecutionException e) {
        (e.getCause() instanceof AuthorizationException ? hidden : absent).add(name);
      }
    }
    if (!hidden.isEmpty()) {
      return new WrongSetting(
          "An ACL is missing: Kafka does not let this service describe %s. Check capi.kafka.prefix, and grant the ACLs that this command lists: capi topics"
              .formatted(abbreviate(hidden)));
    }
    if (absent.isEmpty()) {
      throw new TimeoutException(
          "the Kafka topics or their ACLs changed while they were being checked");
    }
    return new WrongSetting(
        ("Kafka does not let this service create topics, and these are missing: %s."
                + " Grant the Create permission to the service's Kafka user, or create the topics with the"
                + " settings that this command lists: capi topics")
            .formatted(abbreviate(absent)));
  }

  private static String abbreviate(List<String> names) {
    return names.size() <= MOST_NAMED
        ? String.join(", ", names)
        : "%s and %d more"
            .formatted(String.join(", ", names.subList(0, MOST_NAMED)), names.size() - MOST_NAMED);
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
  private static boolean awaitOne(KafkaFuture<Void> creation, int millis)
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

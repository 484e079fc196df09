package io.clusterapi.embedded.broker;

import io.clusterapi.certificates.PrivateFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Pattern;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/**
 * A Kafka broker and its controller in a JVM of their own: formats the data folder when it is new,
 * serves until it is asked to stop.
 *
 * <p>Formatting and serving are one process, where Kafka's own scripts start a JVM for each: the
 * second one would cost a new data folder another second.
 */
public final class BrokerProcess implements CreateTopicPolicy {
  private static final Pattern PROJECT_TOPIC =
      Pattern.compile(
          "capi\\.(mirror\\.)?((\\w+\\.)+(desired|observed|changed|commands)|manifests(\\.results)?|audit|history|schemas)\\.v1(\\.dlq)?");

  /** Begins the keys of users that are written into a new data folder; the value is a password. */
  private static final String SCRAM_USER = "format.scram.";

  /** The brokers of one cluster format their folders with the same id. */
  private static final String CLUSTER_ID = "format.cluster.id";

  private int defaultPartitions;

  @Override
  public void configure(Map<String, ?> settings) {
    defaultPartitions = Integer.parseInt(Objects.toString(settings.get("num.partitions"), "1"));
  }

  /**
   * Keeps a client's first record from creating one of the project's topics with the broker's
   * defaults. Other topics are still created that way.
   */
  @Override
  public void validate(RequestMetadata request) {
    boolean defaults =
        request.configs().isEmpty()
            && (request.numPartitions() == null || request.numPartitions() == defaultPartitions);
    if (defaults && PROJECT_TOPIC.matcher(request.topic()).matches()) {
      throw new PolicyViolationException(
          ("Topic %s cannot be created with default settings, because it needs a cleanup.policy."
                  + " Let the management plane's services create the topic.")
              .formatted(request.topic()));
    }
  }

  @Override
  public void close() {}

  /**
   * @param arguments the broker's properties file, and a file to create once the broker serves;
   *     with none the variables {@code KAFKA_*} are the properties, as in a container
   */
  public static void main(String[] arguments) throws Exception {
    Properties properties = new Properties();
    if (arguments.length == 0) {
      variables(properties);
    } else {
      try (Reader reader = Files.newBufferedReader(Path.of(arguments[0]))) {
        properties.load(reader);
      }
    }
    format(properties);
    if (properties.containsKey("super.users")) {
      LibrdkafkaScramServer.register();
    }
    // Kafka fetches keys of tokens only from where a system property allows it to.
    String tokenKeys =
        properties.getProperty(
            "listener.name.clients.oauthbearer.sasl.oauthbearer.jwks.endpoint.url");
    if (tokenKeys != null) {
      System.setProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls", tokenKeys);
    }
    KafkaRaftServer server = new KafkaRaftServer(new KafkaConfig(properties, false), Time.SYSTEM);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  server.shutdown();
                  server.awaitShutdown();
                },
                "stop-broker"));
    server.startup();
    if (arguments.length > 1) {
      Files.writeString(Path.of(arguments[1]), Long.toString(ProcessHandle.current().pid()));
    }
    server.awaitShutdown();
  }

  /** {@code KAFKA_LOG_DIRS} is {@code log.dirs}; two underscores are one, three a hyphen. */
  private static void variables(Properties properties) {
    for (Map.Entry<String, String> variable : System.getenv().entrySet()) {
      String name = variable.getKey();
      if (name.startsWith("KAFKA_") && !name.endsWith("_OPTS")) {
        String key = name.substring(6).toLowerCase(Locale.ROOT);
        properties.setProperty(
            key.replace("___", "-").replace("__", "\0").replace('_', '.').replace('\0', '_'),
            variable.getValue());
      }
    }
  }

  /** As Kafka's own storage tool takes them, once for each mechanism. */
  private static List<String> scramUsers(Properties properties) {
    List<String> users = new ArrayList<>();
    for (String key : properties.stringPropertyNames()) {
      if (key.startsWith(SCRAM_USER)) {
        String user =
            "[name=%s,password=%s]"
                .formatted(key.substring(SCRAM_USER.length()), properties.getProperty(key));
        users.add("SCRAM-SHA-256=" + user);
        users.add("SCRAM-SHA-512=" + user);
      }
    }
    return users;
  }

  private static void format(Properties properties) throws Exception {
    String folder = properties.getProperty("log.dirs");
    if (Files.exists(Path.of(folder, "meta.properties"))) {
      return;
    }
    Files.createDirectories(Path.of(folder));
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    try (PrintStream print = new PrintStream(said, true, StandardCharsets.UTF_8)) {
      new Formatter()
          .setClusterId(properties.getProperty(CLUSTER_ID, Uuid.randomUuid().toString()))
          .setNodeId(Integer.parseInt(properties.getProperty("node.id")))
          .setControllerListenerName(properties.getProperty("controller.listener.names"))
          .setMetadataLogDirectory(folder)
          .addDirectory(folder)
          .setScramArguments(scramUsers(properties))
          // A run that was killed while formatting leaves some of the files; they are written anew.
          .setIgnoreFormatted(true)
          .setPrintStream(print)
          .run();
      // Kafka does not flush bootstrap.checkpoint, and cannot start with an empty one.
      PrivateFiles.sync(Path.of(folder));
    } catch (IOException e) {
      throw new IOException(
          "Cannot format " + folder + ": " + said.toString(StandardCharsets.UTF_8), e);
    }
  }
}

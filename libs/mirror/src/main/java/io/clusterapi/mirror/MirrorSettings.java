package io.clusterapi.mirror;

import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.WrongSetting;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The settings {@code capi.mirror.*}.
 *
 * @param registry address of the Confluent REST API, without a slash at its end
 * @param topics the topics to copy
 */
public record MirrorSettings(
    String registry,
    Optional<String> username,
    Optional<Path> passwordFile,
    Optional<Path> caFile,
    List<Topic> topics) {
  /** The setting that switches the mirror on. */
  public static final String REGISTRY = "capi.mirror.registry.url";

  static final String PASSWORD_FILE = "capi.mirror.registry.password-file";
  static final String CA_FILE = "capi.mirror.registry.ca-file";
  private static final String USERNAME = "capi.mirror.registry.username";
  private static final String TOPICS = "capi.mirror.topics";

  /**
   * @throws WrongSetting with the key and what to do
   */
  public static MirrorSettings read(Function<String, Optional<String>> settings) {
    String registry = settings.apply(REGISTRY).orElse("").replaceFirst("/+$", "");
    if (!isAddress(registry)) {
      // The value is not shown: it may hold a password.
      throw new WrongSetting(
          REGISTRY
              + ": expected http://HOST:PORT/PATH or https://HOST:PORT/PATH, without a"
              + " user name or query");
    }
    Optional<String> username = settings.apply(USERNAME);
    Optional<Path> password = settings.apply(PASSWORD_FILE).map(Path::of);
    if (username.isPresent() != password.isPresent()) {
      throw new WrongSetting("Set both %s and %s, or neither".formatted(USERNAME, PASSWORD_FILE));
    }
    List<Topic> topics =
        settings
            .apply(TOPICS)
            .map(names ->
                Arrays.stream(names.split(","))
                    .map(String::strip)
                    .distinct()
                    .map(MirrorSettings::findTopic)
                    .toList())
            .orElseGet(MirrorSettings::publicTopics);
    return new MirrorSettings(
        registry, username, password, settings.apply(CA_FILE).map(Path::of), topics);
  }

  private static boolean isAddress(String text) {
    try {
      URI uri = URI.create(text);
      return text.matches("https?://[^@?#]+") && uri.getHost() != null;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** All topics but the requests to services. Each has one type of record, as a subject needs. */
  static List<Topic> publicTopics() {
    return Topics.ALL.stream()
        .filter(topic -> topic.kind() != Topic.Kind.COMMAND && topic.records().size() == 1)
        .filter(topic -> !topic.equals(Topics.MANIFESTS))
        .toList();
  }

  private static Topic findTopic(String name) {
    return publicTopics().stream()
        .filter(topic -> topic.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new WrongSetting(
                "%s: %s is not a public topic: choose from %s"
                    .formatted(TOPICS, name, publicTopics().stream().map(Topic::name).toList())));
  }

  /** The name of a topic's copy. */
  static String copyOf(String topic) {
    return topic.replaceFirst("^capi\\.", "capi.mirror.");
  }
}

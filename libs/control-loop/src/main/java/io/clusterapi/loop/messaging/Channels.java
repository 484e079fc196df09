package io.clusterapi.loop.messaging;

import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.schemas.Topic;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Topics and consumer groups of the incoming channels, from the service's definition. The connector
 * looks for them under the channel's name; what {@code mp.messaging.incoming.*} says goes first.
 */
@Singleton
class Channels {
  /** States of other services' objects. */
  static final String STATES = "states";

  static final String COMMANDS = "commands";

  /** The service that keeps the history configures this channel itself. */
  static final String HISTORY = "history";

  private final ServiceDefinition definition;
  private final Config config;

  Channels(ServiceDefinition definition, Config config) {
    this.definition = definition;
    this.config = config;
  }

  @Produces
  @Singleton
  @Identifier(STATES)
  Map<String, Object> states() {
    return channel(definition.subscriptions(), definition.name());
  }

  @Produces
  @Singleton
  @Identifier(COMMANDS)
  Map<String, Object> commands() {
    if (definition.commandTopics().isEmpty()) {
      throw new IllegalStateException(
          "%s takes no commands; say so in its application.properties: mp.messaging.incoming.commands.enabled=false"
              .formatted(definition.name()));
    }
    return channel(definition.commandTopics(), definition.name() + "-commands");
  }

  /** The consumer groups of this service. */
  List<String> groups() {
    return Stream.of(
            group(STATES, definition.name()),
            group(COMMANDS, definition.name() + "-commands"),
            group(HISTORY, ""))
        .filter(group -> !group.isEmpty())
        .toList();
  }

  /** The topics of each consumer group that planners depend on. */
  Map<String, Set<Topic>> topics() {
    List<String> groups = groups();
    Map<String, Set<Topic>> topics = new HashMap<>();
    topics
        .computeIfAbsent(groups.get(0), group -> new HashSet<>())
        .addAll(definition.subscriptions());
    topics
        .computeIfAbsent(groups.get(1), group -> new HashSet<>())
        .addAll(definition.commandTopics());
    topics.values().removeIf(Set::isEmpty);
    return topics;
  }

  private String group(String channel, String standard) {
    return config
        .getOptionalValue("mp.messaging.incoming." + channel + ".group.id", String.class)
        .orElse(standard);
  }

  private static Map<String, Object> channel(Collection<Topic> topics, String group) {
    return Map.of(
        "topics",
        topics.stream().map(Topic::name).sorted().collect(Collectors.joining(",")),
        "group.id",
        group);
  }
}

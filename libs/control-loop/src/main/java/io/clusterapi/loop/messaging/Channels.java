package io.clusterapi.loop.messaging;

import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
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
import org.eclipse.microprofile.config.Config;

/**
 * Topics and consumer groups of the incoming channels, from the service's definition. The connector
 * looks for them under the channel's name; what {@code mp.messaging.incoming.*} says goes first.
 */
@Singleton
public class Channels {
  /** States of other services' objects. */
  static final String STATES = "states";

  static final String COMMANDS = "commands";

  /** The service that keeps the history configures this channel itself. */
  static final String HISTORY = "history";

  /** An idle channel asks this seldom. A record ends the wait. It is half the request timeout. */
  private static final String FETCH_WAIT_MILLIS = "2000";

  /**
   * After the loss of a broker, three requests in a row each wait behind a fetch: for the new
   * leader, for its offsets, and for its records.
   */
  private static final String FAILOVER_FETCH_WAIT_MILLIS = "500";

  private final ServiceDefinition definition;
  private final Config config;
  private final Ownership ownership;

  Channels(ServiceDefinition definition, Config config, Ownership ownership) {
    this.definition = definition;
    this.config = config;
    this.ownership = ownership;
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
          ("%s handles no commands; add this to its application.properties:"
                  + " mp.messaging.incoming.commands.enabled=false")
              .formatted(definition.name()));
    }
    return channel(definition.commandTopics(), definition.name() + "-commands");
  }

  /** The channels that only the leader reads. Active replicas divide states and commands. */
  List<String> ofLeader() {
    return ownership.isDivided() ? List.of(HISTORY) : List.of(STATES, COMMANDS, HISTORY);
  }

  /** The consumer groups in which the leader is the only member. */
  List<String> groups() {
    Map<String, String> groups =
        Map.of(STATES, statesGroup(), COMMANDS, commandsGroup(), HISTORY, group(HISTORY, ""));
    return ofLeader().stream().map(groups::get).filter(group -> !group.isEmpty()).toList();
  }

  String statesGroup() {
    return group(STATES, definition.name());
  }

  String commandsGroup() {
    return group(COMMANDS, definition.name() + "-commands");
  }

  /** Whether a consumer of this service reads a topic. */
  public boolean consumes(String topic) {
    return topic.equals(Topics.HISTORY.name())
        ? !group(HISTORY, "").isEmpty()
        : topics().values().stream().flatMap(Set::stream).anyMatch(one -> one.name().equals(topic));
  }

  /** The topics of each consumer group that planners depend on. */
  Map<String, Set<Topic>> topics() {
    Map<String, Set<Topic>> topics = new HashMap<>();
    topics.computeIfAbsent(statesGroup(), _ -> new HashSet<>()).addAll(definition.subscriptions());
    topics
        .computeIfAbsent(commandsGroup(), _ -> new HashSet<>())
        .addAll(definition.commandTopics());
    topics.values().removeIf(Set::isEmpty);
    return topics;
  }

  private String group(String channel, String standard) {
    return config
        .getOptionalValue("mp.messaging.incoming." + channel + ".group.id", String.class)
        .orElse(standard);
  }

  private Map<String, Object> channel(Collection<Topic> topics, String group) {
    return Map.of(
        "topics",
        topics.stream()
            .map(Topic::name)
            .map(prefix()::add)
            .sorted()
            .collect(Collectors.joining(",")),
        "group.id",
        group,
        "fetch.max.wait.ms",
        hasSeveralBrokers() ? FAILOVER_FETCH_WAIT_MILLIS : FETCH_WAIT_MILLIS);
  }

  /** The connector subscribes by the names in Kafka. */
  KafkaPrefix prefix() {
    return KafkaPrefix.read(key -> config.getOptionalValue(key, String.class));
  }

  /** The topics of this service's commands. */
  Set<Topic> commandTopics() {
    return definition.commandTopics();
  }

  private boolean hasSeveralBrokers() {
    return config.getOptionalValue("capi.kafka.replication", Integer.class).orElse(-1) > 1
        || config.getValue("capi.kafka.bootstrap-servers", String.class).contains(",");
  }
}

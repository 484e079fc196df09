package io.clusterapi.local.access;

import io.clusterapi.mirror.CopyTopics;
import io.clusterapi.mirror.MirrorSettings;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.ConsumerGroups;
import io.clusterapi.schemas.kafka.RecordLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * What a Kafka must have for a management plane that may not create topics. Pure.
 *
 * @param topics by their names in Kafka; -1 replicas stand for the broker's default
 */
public record KafkaRequirements(List<NewTopic> topics, List<Acl> acls) {
  private static final String SIZE = "max.message.bytes";

  /** Operations to allow the services' user, in the words of {@code kafka-acls.sh}. */
  public record Acl(
      String resourceType, String patternType, String name, List<String> operations) {}

  /**
   * @param providers the installed ones, such as {@code aws}
   * @param bridge whether bridge-svc is installed
   * @param settings returns the value of a key; empty when it is not set
   * @throws WrongSetting if a setting is invalid
   */
  public static KafkaRequirements of(
      Collection<String> providers, boolean bridge, Function<String, Optional<String>> settings) {
    KafkaPrefix prefix = KafkaPrefix.read(settings);
    int partitions = number(settings, "capi.kafka.partitions", 6, Integer.MAX_VALUE);
    short replicas = (short) number(settings, "capi.kafka.replication", -1, Short.MAX_VALUE);
    Set<String> unused =
        TopicCreation.optionalTopics(providers.stream().map(Topics::provisioning).toList());
    List<NewTopic> topics =
        new ArrayList<>(TopicCreation.describeAll(prefix, _ -> partitions, replicas));
    topics.removeIf(topic -> unused.contains(prefix.remove(topic.name())));
    RecordLimits.forManifests(number(settings, "capi.http.max-body", 0, Integer.MAX_VALUE))
        .forEach((name, bytes) -> raiseLimit(topics, prefix.add(name), bytes));

    List<Acl> acls = new ArrayList<>();
    acls.add(
        new Acl(
            "topic",
            "prefixed",
            prefix.add("capi."),
            List.of("Describe", "DescribeConfigs", "Read", "Write")));
    List<String> groups = new ArrayList<>(ConsumerGroups.ofChannels(services(providers, bridge)));
    groups.add(ConsumerGroups.DEAD_LETTERS);
    if (settings.apply(MirrorSettings.REGISTRY).isPresent()) {
      MirrorSettings.read(settings)
          .topics()
          .forEach(one -> topics.add(CopyTopics.describeCopy(one, prefix, partitions, replicas)));
      groups.add(ConsumerGroups.MIRROR);
      acls.add(
          new Acl(
              "transactional-id",
              "prefixed",
              prefix.add(ConsumerGroups.MIRROR + "-"),
              List.of("Describe", "Write")));
    }
    groups.stream()
        .sorted()
        .map(name -> new Acl("group", "literal", prefix.add(name), List.of("Describe", "Read")))
        .forEach(acls::add);
    topics.sort(Comparator.comparing(NewTopic::name));
    return new KafkaRequirements(List.copyOf(topics), List.copyOf(acls));
  }

  private static List<String> services(Collection<String> providers, boolean bridge) {
    List<Owner> owners = new ArrayList<>(List.of(Owner.CLUSTER, Owner.MACHINE, Owner.CONTROLPLANE));
    providers.forEach(name -> owners.add(ProviderCatalog.named(name).orElseThrow().owner()));
    if (bridge) {
      owners.add(Owner.BRIDGE);
    }
    return owners.stream().distinct().map(Owner::service).toList();
  }

  private static void raiseLimit(List<NewTopic> topics, String name, long bytes) {
    for (NewTopic topic : topics) {
      if (topic.name().equals(name) && Long.parseLong(topic.configs().get(SIZE)) < bytes) {
        Map<String, String> raised = new TreeMap<>(topic.configs());
        raised.put(SIZE, Long.toString(bytes));
        topic.configs(raised);
      }
    }
  }

  private static int number(
      Function<String, Optional<String>> settings, String key, int standard, int most) {
    String text = settings.apply(key).orElse(Integer.toString(standard)).strip();
    if (text.equals(Integer.toString(standard))) {
      return standard;
    }
    if (!text.matches("[1-9]\\d{0,9}") || Long.parseLong(text) > most) {
      throw new WrongSetting(
          "%s is '%s'. Set it to a whole number from 1 to %d.".formatted(key, text, most));
    }
    return Integer.parseInt(text);
  }
}

package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.rollout.StageMember;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds an object's references that may lead outside its namespace. Pure. */
final class References {
  private References() {}

  /** Whether objects of this kind have such references. */
  static boolean existIn(MoveEntry entry) {
    return Set.of("Cluster", "ClusterClass").contains(entry.kind()) || !readers(entry).isEmpty();
  }

  /** The key that stands for all objects of a cluster-scoped kind. */
  static String every(String kind) {
    return key(UsedObject.every(kind));
  }

  /** The keys of the objects that an object uses. They need not exist. */
  static Set<String> of(MoveItem item, Map<Owner, String> identityNamespaces) {
    MoveEntry entry = item.entry();
    JsonNode spec =
        item.content().at(entry.kind().endsWith("Template") ? "/spec/template/spec" : "/spec");
    String secrets = identityNamespaces.getOrDefault(entry.service(), "");
    return switch (entry.kind()) {
      case "Cluster" ->
          Stream.concat(
                  Stream.of(named("ClusterClass", spec.at("/topology/classRef"), entry)),
                  policiesOf(item.content()).stream())
              .collect(Collectors.toSet());
      case "ClusterClass" ->
          spec.findValues("templateRef").stream()
              .map(template -> named(template.path("kind").asText(), template, entry))
              .collect(Collectors.toSet());
      default ->
          readers(entry).stream()
              .flatMap(reader -> reader.read(spec, entry.namespace(), secrets).stream())
              .map(References::key)
              .collect(Collectors.toSet());
    };
  }

  /**
   * The keys of the policies that govern a Cluster. Without them, its held change would start or
   * never end.
   */
  static List<String> policiesOf(JsonNode cluster) {
    return Optional.ofNullable(cluster.get("metadata"))
        .flatMap(metadata -> StageMember.of(Mapper.value(metadata, ObjectMeta.class)))
        .stream()
        .flatMap(member -> member.stages.keySet().stream())
        .map(path -> "RolloutPolicy " + path)
        .toList();
  }

  private static List<UsedObject.Reader> readers(MoveEntry entry) {
    return ProviderCatalog.of(entry.service()).stream()
        .flatMap(provider -> Stream.of(provider.usedSecrets(), provider.usedObjects()))
        .map(byKind -> byKind.get(entry.kind()))
        .filter(Objects::nonNull)
        .toList();
  }

  private static String key(UsedObject used) {
    return MoveEntry.key(used.kind(), used.namespace(), used.name());
  }

  private static String named(String kind, JsonNode reference, MoveEntry user) {
    String namespace = reference.path("namespace").asText();
    return MoveEntry.key(
        kind, namespace.isEmpty() ? user.namespace() : namespace, reference.path("name").asText());
  }
}

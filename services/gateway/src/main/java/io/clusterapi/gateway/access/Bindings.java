package io.clusterapi.gateway.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The accounts, Roles and RoleBindings of one moment, by their holders. An object that is being
 * deleted counts as gone, so no finalizer keeps a right alive.
 */
final class Bindings implements Grants {
  static final Bindings NONE = new Bindings(List.of());

  private record Name(String namespace, String name) {}

  private record Holder(boolean group, String name) {}

  private final Map<Name, String> accounts = new HashMap<>();
  private final Map<Name, List<Rule>> roles = new HashMap<>();
  private final Map<String, Long> sizes = new HashMap<>();

  /** For each holder and namespace, the roleRefs of the bindings. */
  private final Map<Holder, Map<String, Set<JsonNode>>> bound = new HashMap<>();

  Bindings(Collection<JsonNode> objects) {
    for (JsonNode object : objects) {
      JsonNode metadata = object.path("metadata");
      Name name = new Name(metadata.path("namespace").asText(), metadata.path("name").asText());
      sizes.merge(name.namespace(), sizeOf(object), Long::sum);
      if (metadata.has("deletionTimestamp") || name.namespace().isEmpty()) {
        continue;
      }
      switch (object.path("kind").asText()) {
        case "ServiceAccount" -> accounts.put(name, metadata.path("uid").asText());
        case "Role" -> roles.put(name, Rule.readAll(object));
        default -> addBinding(name.namespace(), object);
      }
    }
  }

  private void addBinding(String namespace, JsonNode binding) {
    for (JsonNode subject : binding.path("subjects")) {
      String kind = subject.path("kind").asText();
      String name = subject.path("name").asText();
      if (kind.equals("ServiceAccount")) {
        String home = subject.path("namespace").asText();
        name = User.ofAccount(home.isEmpty() ? namespace : home, name, "").name();
      }
      bound
          .computeIfAbsent(new Holder(kind.equals("Group"), name), _ -> new HashMap<>())
          .computeIfAbsent(namespace, _ -> new LinkedHashSet<>())
          .add(binding.path("roleRef"));
    }
  }

  @Override
  public List<Rule> rules(User user, String namespace) {
    return boundTo(user)
        .flatMap(byNamespace -> byNamespace.getOrDefault(namespace, Set.of()).stream())
        .distinct()
        .flatMap(role -> findRole(namespace, role).orElse(List.of()).stream())
        .toList();
  }

  @Override
  public Set<String> namespaces(User user) {
    return boundTo(user)
        .flatMap(byNamespace -> byNamespace.keySet().stream())
        .collect(Collectors.toSet());
  }

  Optional<List<Rule>> findRole(String namespace, JsonNode roleRef) {
    String name = roleRef.path("name").asText();
    return roleRef.path("kind").asText().equals("ClusterRole")
        ? Roles.findClusterRole(name)
        : Optional.ofNullable(roles.get(new Name(namespace, name)));
  }

  Optional<User> findAccount(String namespace, String name) {
    return Optional.ofNullable(accounts.get(new Name(namespace, name)))
        .map(uid -> User.ofAccount(namespace, name, uid));
  }

  long sizeOf(String namespace) {
    return sizes.getOrDefault(namespace, 0L);
  }

  /** Counts an object, each of its subjects, and each word of its rules. */
  static long sizeOf(JsonNode object) {
    return 1
        + object.path("subjects").size()
        + object
            .path("rules")
            .valueStream()
            .flatMap(JsonNode::valueStream)
            .mapToLong(JsonNode::size)
            .sum();
  }

  private Stream<Map<String, Set<JsonNode>>> boundTo(User user) {
    return Stream.concat(
            Stream.of(new Holder(false, user.name())),
            user.groups().stream().map(group -> new Holder(true, group)))
        .map(holder -> bound.getOrDefault(holder, Map.of()));
  }
}

package io.clusterapi.clusterctl;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.GroupVersionForDiscovery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Finds and remembers the kinds that an API serves. A missing group is asked for again. */
final class Discovery {
  private static final String ALL_GROUPS =
      "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json";

  private final Connection connection;
  private final Map<String, Map<String, ResourceType>> kinds = new ConcurrentHashMap<>();
  private final Map<String, List<String>> versions = new ConcurrentHashMap<>();
  private final Set<String> stale = ConcurrentHashMap.newKeySet();
  private boolean askedForAll;

  Discovery(Connection connection) {
    this.connection = connection;
  }

  Optional<ResourceType> type(String apiVersion, String kind) {
    if (apiVersion.contains("/")) {
      readAllGroups();
    }
    if (!kinds.containsKey(apiVersion)) {
      remember(apiVersion, readKinds(apiVersion));
    }
    return Optional.ofNullable(kinds.getOrDefault(apiVersion, Map.of()).get(kind));
  }

  Optional<ResourceType> typeInGroup(String group, String kind) {
    if (group.isEmpty()) {
      return type("v1", kind);
    }
    readAllGroups();
    return Stream.ofNullable(versions.computeIfAbsent(group, this::readVersions))
        .flatMap(List::stream)
        .map(version -> type(version, kind))
        .flatMap(Optional::stream)
        .findFirst();
  }

  boolean isStale(String apiVersion) {
    readAllGroups();
    return stale.contains(apiVersion);
  }

  synchronized void forget() {
    stale.clear();
    kinds.clear();
    versions.clear();
    askedForAll = false;
  }

  /** Reads all groups in one request, if the API supports that (Kubernetes 1.26 and later). */
  private synchronized void readAllGroups() {
    if (askedForAll) {
      return;
    }
    JsonNode answer = connection.getJson("/apis", ALL_GROUPS);
    askedForAll = true;
    if (!answer.path("kind").asText().equals("APIGroupDiscoveryList")) {
      return;
    }
    for (JsonNode group : answer.path("items")) {
      String name = group.at("/metadata/name").asText();
      List<String> served = new ArrayList<>();
      for (JsonNode version : group.path("versions")) {
        String apiVersion = name + "/" + version.path("version").asText();
        served.add(apiVersion);
        if (version.path("freshness").asText().equals("Stale")) {
          stale.add(apiVersion);
        }
        remember(
            apiVersion,
            version
                .path("resources")
                .valueStream()
                .map(resource ->
                    new ResourceType(
                        apiVersion,
                        resource.at("/responseKind/kind").asText(),
                        resource.path("resource").asText(),
                        resource.path("scope").asText().equals("Namespaced")))
                .toList());
      }
      versions.put(name, List.copyOf(served));
    }
  }

  /** The preferred version comes first. Null when the group is missing. */
  private List<String> readVersions(String name) {
    APIGroup group =
        connection.call(
            "read the versions of " + name,
            client -> client.getApiGroup(ResourceType.encode(name)));
    return group == null
        ? null
        : Stream.concat(Stream.of(group.getPreferredVersion()), group.getVersions().stream())
            .filter(Objects::nonNull)
            .map(GroupVersionForDiscovery::getGroupVersion)
            .distinct()
            .toList();
  }

  private List<ResourceType> readKinds(String apiVersion) {
    if (!apiVersion.matches("v1|[\\w.-]+/\\w+")) {
      return List.of();
    }
    APIResourceList list =
        connection.call(
            "read the kinds of " + apiVersion, client -> client.getApiResources(apiVersion));
    return Stream.ofNullable(list)
        .flatMap(found -> found.getResources().stream())
        .filter(resource -> !resource.getName().contains("/"))
        .map(resource ->
            new ResourceType(
                apiVersion,
                resource.getKind(),
                resource.getName(),
                Boolean.TRUE.equals(resource.getNamespaced())))
        .toList();
  }

  private void remember(String apiVersion, List<ResourceType> types) {
    if (!types.isEmpty()) {
      Map<String, ResourceType> byKind = new HashMap<>();
      types.forEach(type -> byKind.put(type.kind(), type));
      kinds.put(apiVersion, byKind);
    }
  }
}

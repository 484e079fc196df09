package io.clusterapi.clusterctl.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Watch;
import io.clusterapi.clusterctl.WatchEvent;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.rollout.Standing;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The Clusters, policies and windows that a command looks at. Watches may change it at any time.
 */
public final class Fleet {
  static final Kind CLUSTER = Kinds.of(Cluster.class);
  static final Kind CLASS = Kinds.of(ClusterClass.class);
  static final Kind POLICY = Kinds.of(RolloutPolicy.class);
  static final Kind WINDOW = Kinds.of(MaintenanceWindow.class);

  /** By kind, then by {@code NAMESPACE/NAME}. */
  private final Map<String, Map<String, ObjectNode>> objects = new HashMap<>();

  /** Empty for all namespaces. */
  private final String scope;

  Fleet(String scope) {
    this.scope = scope;
  }

  /**
   * Reads Clusters and policies. If a policy crosses the namespace's border, it reads all
   * namespaces.
   *
   * @param namespace empty for all
   */
  public static Fleet read(ApiClient api, String namespace, Consumer<String> warnings) {
    Fleet own = new Fleet(namespace).load(api, POLICY, CLUSTER);
    return !namespace.isEmpty() && own.crossesBorder() ? own.widen(api, warnings) : own;
  }

  /** The fleet of all namespaces, if the user may read it. */
  Fleet widen(ApiClient api, Consumer<String> warnings) {
    try {
      return scope.isEmpty() ? this : new Fleet("").load(api, POLICY, CLUSTER);
    } catch (ApiFailure refused) {
      if (refused.code() != 403) {
        throw refused;
      }
      warnings.accept(
          "you lack permission to list all namespaces, so this shows only the Clusters and"
              + " policies of "
              + scope
              + ".");
      return this;
    }
  }

  Fleet load(ApiClient api, Kind... kinds) {
    for (Kind kind : kinds) {
      replace(kind, api.list(kind.apiVersion(), kind.kind(), scope).items());
    }
    return this;
  }

  /** Keeps Clusters and policies current until the watches are closed. */
  public List<Watch> follow(ApiClient api) {
    return Stream.of(POLICY, CLUSTER)
        .map(kind ->
            api.watch(
                kind.apiVersion(),
                kind.kind(),
                scope,
                "",
                () -> load(api, kind),
                event -> take(kind, event)))
        .toList();
  }

  /** In one step, since a fleet that is half read would look complete. */
  private synchronized void replace(Kind kind, List<ObjectNode> listed) {
    byKey(kind).clear();
    listed.forEach(object -> put(kind, object));
  }

  private synchronized void take(Kind kind, WatchEvent event) {
    if (event.type().equals("DELETED")) {
      byKey(kind).remove(key(event.object()));
    } else {
      put(kind, event.object());
    }
  }

  synchronized void put(Kind kind, ObjectNode object) {
    object.withObject("/metadata").remove("managedFields");
    byKey(kind).put(key(object), object);
  }

  synchronized Optional<ObjectNode> find(Kind kind, String key) {
    return Optional.ofNullable(byKey(kind).get(key));
  }

  synchronized List<ObjectNode> all(Kind kind) {
    return List.copyOf(byKey(kind).values());
  }

  private Map<String, ObjectNode> byKey(Kind kind) {
    return objects.computeIfAbsent(kind.kind(), _ -> new TreeMap<>());
  }

  String scope() {
    return scope;
  }

  /** A Cluster that is being deleted takes no change. */
  List<ObjectNode> clusters() {
    return all(CLUSTER).stream()
        .filter(one -> !one.path("metadata").has("deletionTimestamp"))
        .toList();
  }

  Map<String, RolloutPolicy> policies() {
    Map<String, RolloutPolicy> policies = new TreeMap<>();
    all(POLICY).forEach(one -> policies.put(key(one), Mapper.fromTree(one, RolloutPolicy.class)));
    return policies;
  }

  private boolean crossesBorder() {
    return all(POLICY).stream()
            .anyMatch(one -> one.at("/metadata/annotations").has(Rollouts.ALLOWED_NAMESPACES))
        || clusters().stream()
            .map(one -> Standing.of(one).policy())
            .anyMatch(policy -> !policy.isEmpty() && !policy.startsWith(scope + "/"));
  }

  static List<RolloutPolicyStatus.Stage> stages(RolloutPolicy policy) {
    return policy.getStatus() == null || policy.getStatus().stages == null
        ? List.of()
        : policy.getStatus().stages;
  }

  static Optional<RolloutPolicyStatus.Stage> findStage(RolloutPolicy policy, String name) {
    return stages(policy).stream().filter(stage -> stage.name.equals(name)).findFirst();
  }

  static String key(JsonNode object) {
    return object.at("/metadata/namespace").asText() + "/" + object.at("/metadata/name").asText();
  }

  static ObjectMeta metadata(JsonNode object) {
    return Mapper.value(object.path("metadata"), ObjectMeta.class);
  }
}

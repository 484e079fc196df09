package io.clusterapi.cluster.planning.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.CollectionRequest;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.model.rollout.Rollouts;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A policy's request to observe its Clusters.
 *
 * @param everywhere whether Clusters of other namespaces may name it
 * @param gates the wanted status by type of condition
 */
public record FleetRequest(
    String namespace, String name, boolean everywhere, Map<String, String> gates)
    implements CollectionRequest<FleetCluster> {

  /** The observation that answers a request. A Cluster's state in it never goes back in time. */
  public record Answer(FleetRequest request, List<FleetCluster> clusters) {
    public static final Answer NONE = new Answer(null, List.of());
  }

  static FleetRequest of(RolloutPolicy policy) {
    ObjectMeta own = policy.getMetadata();
    return new FleetRequest(
        own.getNamespace(),
        own.getName(),
        own.getAnnotations() != null
            && own.getAnnotations().containsKey(Rollouts.ALLOWED_NAMESPACES),
        Rollouts.gates(policy.getSpec()));
  }

  @Override
  public Kind kind() {
    return Kinds.of(Cluster.class);
  }

  @Override
  public Optional<String> scope() {
    return everywhere ? Optional.empty() : Optional.of(namespace);
  }

  @Override
  public Optional<FleetCluster> read(JsonNode cluster) {
    return mayReach(cluster) ? FleetCluster.read(cluster, this) : Optional.empty();
  }

  @Override
  public Answer answer(List<FleetCluster> clusters) {
    return new Answer(this, clusters);
  }

  @Override
  public Answer noAnswer() {
    return Answer.NONE;
  }

  /** A cheap test before a Cluster is read: most of other namespaces do not name this policy. */
  private boolean mayReach(JsonNode cluster) {
    JsonNode own = cluster.path("metadata");
    return own.path("namespace").asText().equals(namespace)
        || own.path("annotations").path(RolloutAnnotations.STAGE).asText().contains(policy());
  }

  /** The same before its JSON text is parsed. Both kinds of members have the namespace in it. */
  @Override
  public boolean mayConcern(String cluster) {
    return cluster.contains('"' + namespace + '"') || cluster.contains(policy());
  }

  String policy() {
    return namespace + "/" + name;
  }
}

package io.clusterapi.loop.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.usage.Need;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.model.usage.UsingCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers for planning code what the protection of the snapshot's Cluster forbids (ADR 0094). */
public final class DeletionProtection {
  private DeletionProtection() {}

  /**
   * Why a deletion that has waited must not take its first irreversible step. The Cluster may have
   * got its protection after the API accepted the deletion.
   *
   * @param deleted an object of the snapshot's cluster
   */
  public static Optional<String> findHold(HasMetadata deleted, ClusterSnapshot snapshot) {
    Map<String, String> annotations = deleted.getMetadata().getAnnotations();
    if (annotations == null || !annotations.containsKey(UsageMarks.USED_BY)) {
      return Optional.empty();
    }
    JsonNode object = Mapper.toTree(deleted);
    // The Cluster's own spec has dropped a pool of its topology.
    boolean allowed = Usage.isDeletionAllowed(object) || Usage.isOfTopology(object);
    return findNeed(Kinds.of(deleted.getClass()), object, snapshot.cluster(), snapshot)
        .flatMap(need -> need.findMissingStep(allowed))
        .map(step ->
            ("The deletion of this object is blocked, because the protected Cluster %s needs it."
                    + " To cancel the deletion, apply the object again. To continue the deletion, %s")
                .formatted(snapshot.cluster(), step));
  }

  /**
   * What an object is to the snapshot's Cluster. Empty unless that Cluster is protected, is not
   * being deleted, and uses the object directly.
   *
   * @param member the Cluster that the object belongs to; empty for none
   */
  public static Optional<Need> findNeed(
      Kind kind, JsonNode object, String member, ClusterSnapshot snapshot) {
    return findProtected(snapshot)
        .flatMap(cluster ->
            Usage.of(kind, object, member)
                .filter(usage -> !usage.findUsers(List.of(cluster)).isEmpty())
                .map(Usage::need));
  }

  /** cluster-svc has the Cluster itself, and the other services have its record. */
  private static Optional<UsingCluster> findProtected(ClusterSnapshot snapshot) {
    Optional<Cluster> own = snapshot.named(Cluster.class, snapshot.cluster());
    return own.isPresent()
        ? own.filter(cluster -> Protection.isOn(cluster.getMetadata().getAnnotations()))
            .map(cluster -> UsingCluster.of(Mapper.toTree(cluster)))
        : snapshot
            .view(ClusterDesired.class)
            .filter(cluster -> Protection.isOn(cluster.getMeta().getAnnotations()))
            .map(DeletionProtection::toCluster);
  }

  public static UsingCluster toCluster(ClusterDesired cluster) {
    Meta meta = cluster.getMeta();
    return new UsingCluster(
        meta.getNamespace(),
        meta.getName(),
        meta.getLabels(),
        Protection.isOn(meta.getAnnotations()),
        meta.getDeletedAt() != null,
        Stream.of(cluster.getControlPlaneRef(), cluster.getInfrastructureRef())
            .flatMap(Stream::ofNullable)
            .map(named -> new UsedObject(named.getKind(), meta.getNamespace(), named.getName()))
            .toList());
  }
}

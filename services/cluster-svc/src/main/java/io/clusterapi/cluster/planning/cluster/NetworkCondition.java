package io.clusterapi.cluster.planning.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.state.ClusterSummary;
import io.clusterapi.cluster.planning.workload.KubeadmObservation;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.core.RunningNetwork;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Reconciling;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterStatus;
import java.util.ArrayList;
import java.util.List;

/** Records the network that a cluster uses, and reports where its spec differs (ADR 0093). */
final class NetworkCondition {
  private NetworkCondition() {}

  static void update(Cluster cluster, ClusterSummary summary, ClusterSnapshot snapshot) {
    ClusterStatus status = cluster.getStatus();
    var controlPlane = cluster.getSpec().controlPlaneRef;
    // Other control planes choose their own settings, and may move their endpoint.
    if (controlPlane == null || controlPlane.kind.equals("KubeadmControlPlane")) {
      snapshot
          .observation(KubeadmObservation.class, cluster.getMetadata().getUid())
          .ifPresent(seen -> status.kubeadm = seen.toStatus());
    }
    List<String> differences = new ArrayList<>();
    if (status.kubeadm != null) {
      ObjectNode declared = Mapper.json().createObjectNode();
      ObjectNode spec = declared.putObject("spec");
      spec.set("clusterNetwork", Mapper.json().valueToTree(cluster.getSpec().clusterNetwork));
      spec.set(
          "controlPlaneEndpoint",
          Mapper.json().valueToTree(cluster.getSpec().controlPlaneEndpoint));
      differences.addAll(
          new RunningNetwork(Mapper.valueToTree(status.kubeadm)).differences(declared));
    }
    summary
        .infrastructure()
        .ifPresent(
            infra ->
                ClusterConditions.find(infra.getConditions(), Reconciling.NETWORK)
                    .map(found -> infra.getMeta().getKind() + " " + found.getMessage())
                    .ifPresent(differences::add));
    status.conditions =
        differences.isEmpty()
            ? Conditions.remove(status.conditions, Reconciling.NETWORK)
            : Conditions.set(
                status.conditions,
                Conditions.of(
                    Reconciling.NETWORK,
                    false,
                    Reconciling.DIFFERS,
                    String.join("; ", differences)),
                cluster.getMetadata().getGeneration(),
                summary.now());
  }
}

package io.clusterapi.controlplane.planning.machines;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.MachineCheck;
import io.clusterapi.model.controlplane.KubeadmControlPlane;

/** The question whether the cloud could start a Machine of a control plane. */
public final class NewMachineQuestion {
  private NewMachineQuestion() {}

  /** Leaves out kubeadm's configuration, whose files may hold secrets. */
  public static ObjectNode of(KnownCluster cluster, KubeadmControlPlane controlPlane) {
    ObjectNode group = Mapper.json().createObjectNode().put("kind", controlPlane.getKind());
    group.putObject("metadata").put("name", Metadata.name(controlPlane));
    group
        .putObject("spec")
        .put("version", controlPlane.getSpec().version)
        .put("replicas", 0)
        .withObject("/machineTemplate/spec")
        .set(
            "infrastructureRef",
            Mapper.valueToTree(controlPlane.getSpec().machineTemplate.spec.infrastructureRef));
    return Mapper.valueToTree(new MachineCheck(cluster.namespace(), cluster.name(), group));
  }
}

package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.events.MachineTaint;
import io.clusterapi.events.MachineTemplate;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;
import io.clusterapi.model.core.MachineReadinessGate;
import io.clusterapi.model.core.MachineSpec;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Converts a control plane's machineTemplate to the records of machine-svc. */
public final class MachineTemplates {
  private static final Set<String> OWNER_LABELS =
      Set.of(Labels.CLUSTER, Labels.CONTROL_PLANE, Labels.CONTROL_PLANE_NAME);

  private MachineTemplates() {}

  /** The fields that existing Machines follow without being replaced (upstream's syncMachines). */
  public static MachineTemplate inPlaceFields(KubeadmControlPlane controlPlane) {
    KubeadmControlPlaneSpec.MachineTemplateSpec spec = controlPlane.getSpec().machineTemplate.spec;
    Map<String, String> labels = MachineConfigs.labels(controlPlane, "");
    labels.keySet().removeAll(OWNER_LABELS);
    return MachineTemplate.newBuilder()
        .setLabels(labels)
        .setAnnotations(MachineConfigs.annotations(controlPlane))
        .setDeletionTimeouts(timeouts(spec.deletion))
        .setReadinessGates(readinessGates(controlPlane))
        .setNegativeReadinessGates(negativeReadinessGates(controlPlane))
        .setTaints(taints(spec.taints))
        .build();
  }

  /** The conditions the control plane reports of a Machine, then those its user adds. */
  static List<String> readinessGates(KubeadmControlPlane controlPlane) {
    LinkedHashSet<String> types =
        new LinkedHashSet<>(MachineHealth.types(!ControlPlaneSpecs.externalEtcd(controlPlane)));
    List<MachineReadinessGate> gates = controlPlane.getSpec().machineTemplate.spec.readinessGates;
    if (gates != null) {
      gates.forEach(gate -> types.add(gate.conditionType));
    }
    return List.copyOf(types);
  }

  static List<String> negativeReadinessGates(KubeadmControlPlane controlPlane) {
    List<MachineReadinessGate> gates = controlPlane.getSpec().machineTemplate.spec.readinessGates;
    return gates == null
        ? List.of()
        : gates.stream()
            .filter(gate -> "Negative".equals(gate.polarity))
            .map(gate -> gate.conditionType)
            .toList();
  }

  static List<MachineTaint> taints(List<io.clusterapi.model.core.MachineTaint> declared) {
    return declared == null
        ? List.of()
        : declared.stream()
            .map(taint ->
                MachineTaint.newBuilder()
                    .setKey(taint.key)
                    .setValue(taint.value == null ? "" : taint.value)
                    .setEffect(taint.effect)
                    .setPropagation(taint.propagation)
                    .build())
            .toList();
  }

  static Map<String, Integer> timeouts(MachineSpec.Deletion deletion) {
    Map<String, Integer> timeouts = new HashMap<>();
    if (deletion != null) {
      put(timeouts, "nodeDrainTimeoutSeconds", deletion.nodeDrainTimeoutSeconds);
      put(timeouts, "nodeVolumeDetachTimeoutSeconds", deletion.nodeVolumeDetachTimeoutSeconds);
      put(timeouts, "nodeDeletionTimeoutSeconds", deletion.nodeDeletionTimeoutSeconds);
    }
    return timeouts;
  }

  private static void put(Map<String, Integer> timeouts, String key, Integer value) {
    if (value != null) {
      timeouts.put(key, value);
    }
  }
}

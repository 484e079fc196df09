package io.clusterapi.controlplane.planning.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;

/**
 * The spec that a control plane runs (ADR 0066). It outlives the Machines. While an edit is held,
 * every new Machine is built from it.
 *
 * @param template the name of the machine template
 * @param config the kubeadmConfigSpec; null stands for the declared one
 */
public record RunningSpec(
    String version, String template, @JsonInclude(JsonInclude.Include.NON_NULL) JsonNode config) {

  /** The declared spec, without a copy of its configuration. */
  public static RunningSpec asDeclared(KubeadmControlPlane controlPlane) {
    KubeadmControlPlaneSpec spec = controlPlane.getSpec();
    return new RunningSpec(spec.version, spec.machineTemplate.spec.infrastructureRef.name, null);
  }

  /** A spec with its configuration, so that no later edit changes it. */
  public static RunningSpec copyOf(KubeadmControlPlane controlPlane) {
    KubeadmControlPlaneSpec spec = controlPlane.getSpec();
    return new RunningSpec(
        spec.version,
        spec.machineTemplate.spec.infrastructureRef.name,
        Mapper.valueToTree(
            spec.kubeadmConfigSpec == null ? new KubeadmConfigSpec() : spec.kubeadmConfigSpec));
  }

  /** A copy of the control plane with this spec. */
  public KubeadmControlPlane applyTo(KubeadmControlPlane controlPlane) {
    KubeadmControlPlane copy = Mapper.copy(controlPlane, KubeadmControlPlane.class);
    copy.getSpec().version = version;
    copy.getSpec().machineTemplate.spec.infrastructureRef.name = template;
    if (config != null) {
      copy.getSpec().kubeadmConfigSpec = Mapper.value(config, KubeadmConfigSpec.class);
    }
    return copy;
  }
}

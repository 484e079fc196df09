package io.clusterapi.controlplane.planning.cluster;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.JoinConfiguration;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.TemplateMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The KubeadmConfigs of a control plane's Machines. */
public final class MachineConfigs {
  private MachineConfigs() {}

  /** True unless the spec was written only for joining. */
  public static boolean canInitialize(KubeadmConfigSpec spec) {
    return spec == null || spec.initConfiguration != null || spec.joinConfiguration == null;
  }

  /** The control plane's spec as the first Machine gets it. */
  public static KubeadmConfigSpec initSpec(KubeadmControlPlane controlPlane) {
    KubeadmConfigSpec spec = copy(controlPlane.getSpec().kubeadmConfigSpec);
    spec.joinConfiguration = null;
    return spec;
  }

  /**
   * The control plane's spec as a joining Machine gets it. clusterConfiguration stays, because it
   * says where certificates go and whether etcd is external.
   */
  public static KubeadmConfigSpec joinSpec(KubeadmControlPlane controlPlane) {
    return joinSpec(controlPlane.getSpec().kubeadmConfigSpec);
  }

  public static KubeadmConfigSpec joinSpec(KubeadmConfigSpec declared) {
    KubeadmConfigSpec spec = copy(declared);
    spec.initConfiguration = null;
    if (spec.joinConfiguration == null) {
      spec.joinConfiguration = new JoinConfiguration();
    }
    if (spec.joinConfiguration.controlPlane == null) {
      spec.joinConfiguration.controlPlane = new JoinConfiguration.JoinControlPlane();
    }
    return spec;
  }

  /**
   * The KubeadmConfig of a requested Machine. The control plane owns it until the Machine exists.
   */
  public static KubeadmConfig config(
      KubeadmControlPlane controlPlane, String cluster, String name, boolean init) {
    KubeadmConfig config = new KubeadmConfig();
    Map<String, String> annotations = annotations(controlPlane);
    annotations.put(Labels.KUBERNETES_VERSION, controlPlane.getSpec().version);
    String replaced = Metadata.annotations(controlPlane).get(Labels.REMEDIATION_IN_PROGRESS);
    if (replaced != null) {
      annotations.put(Labels.REMEDIATION_FOR, replaced);
    }
    config.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .withNamespace(controlPlane.getMetadata().getNamespace())
            .withLabels(labels(controlPlane, cluster))
            .withAnnotations(annotations)
            .withOwnerReferences(
                new ArrayList<>(List.of(Metadata.controllerReference(controlPlane))))
            .build());
    config.setSpec(init ? initSpec(controlPlane) : joinSpec(controlPlane));
    return config;
  }

  /** Labels of a control plane's Machines and their configurations. */
  public static Map<String, String> labels(KubeadmControlPlane controlPlane, String cluster) {
    Map<String, String> labels = new HashMap<>();
    TemplateMetadata metadata = controlPlane.getSpec().machineTemplate.metadata;
    if (metadata != null && metadata.labels != null) {
      labels.putAll(metadata.labels);
    }
    labels.put(Labels.CLUSTER, cluster);
    labels.put(Labels.CONTROL_PLANE, "");
    labels.put(Labels.CONTROL_PLANE_NAME, Metadata.labelValue(Metadata.name(controlPlane)));
    return labels;
  }

  public static Map<String, String> annotations(KubeadmControlPlane controlPlane) {
    TemplateMetadata metadata = controlPlane.getSpec().machineTemplate.metadata;
    return metadata == null || metadata.annotations == null
        ? new HashMap<>()
        : new HashMap<>(metadata.annotations);
  }

  public static boolean hasData(KubeadmConfig config) {
    return config.getStatus() != null
        && config.getStatus().initialization != null
        && Boolean.TRUE.equals(config.getStatus().initialization.dataSecretCreated);
  }

  public static KubeadmConfigSpec copy(KubeadmConfigSpec spec) {
    return spec == null
        ? new KubeadmConfigSpec()
        : Mapper.value(Mapper.valueToTree(spec), KubeadmConfigSpec.class);
  }
}

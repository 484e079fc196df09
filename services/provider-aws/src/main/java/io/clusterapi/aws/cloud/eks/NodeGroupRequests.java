package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.planning.NodeGroupParams;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.services.eks.model.CapacityTypes;
import software.amazon.awssdk.services.eks.model.CreateNodegroupRequest;
import software.amazon.awssdk.services.eks.model.LaunchTemplateSpecification;
import software.amazon.awssdk.services.eks.model.Nodegroup;
import software.amazon.awssdk.services.eks.model.NodegroupScalingConfig;
import software.amazon.awssdk.services.eks.model.NodegroupUpdateConfig;
import software.amazon.awssdk.services.eks.model.Taint;
import software.amazon.awssdk.services.eks.model.UpdateNodegroupConfigRequest;
import software.amazon.awssdk.services.eks.model.UpdateNodegroupVersionRequest;

/** Builds the requests that create a node group, and those that bring it to its declaration. */
final class NodeGroupRequests {
  private NodeGroupRequests() {}

  static CreateNodegroupRequest creation(NodeGroupParams wanted, String role) {
    NodeGroupParams.Fixed fixed = wanted.fixed();
    NodeGroupParams.Config config = wanted.config();
    CreateNodegroupRequest.Builder request =
        CreateNodegroupRequest.builder()
            .clusterName(wanted.cluster())
            .nodegroupName(wanted.name())
            .nodeRole(role)
            .subnets(fixed.subnets())
            .amiType(fixed.amiType())
            .diskSize(fixed.diskSize())
            .capacityType(fixed.spot() ? CapacityTypes.SPOT : CapacityTypes.ON_DEMAND)
            .scalingConfig(sizes(config, config.capacity()))
            .labels(config.labels())
            .taints(taints(config))
            .updateConfig(pace(config))
            .version(wanted.release().version())
            .releaseVersion(wanted.release().image())
            .launchTemplate(template(wanted.release()))
            .tags(wanted.tags());
    if (config.repair()) {
      request.nodeRepairConfig(repair -> repair.enabled(true));
    }
    if (fixed.instanceType() != null) {
      request.instanceTypes(fixed.instanceType());
    }
    if (fixed.ssh() != null) {
      List<String> sources = fixed.ssh().sources();
      request.remoteAccess(ssh ->
          ssh.ec2SshKey(fixed.ssh().key())
              .sourceSecurityGroups(sources.isEmpty() ? null : sources));
    }
    return request.build();
  }

  static boolean hasCapacity(Nodegroup found, NodeGroupParams.Config wanted) {
    return wanted.autoscaled() || found.scalingConfig().desiredSize() == wanted.capacity();
  }

  /** Holds only the settings that differ; empty if none does. */
  static Optional<UpdateNodegroupConfigRequest> configUpdate(
      Nodegroup found, NodeGroupParams wanted) {
    NodeGroupParams.Config config = wanted.config();
    UpdateNodegroupConfigRequest.Builder request =
        UpdateNodegroupConfigRequest.builder()
            .clusterName(wanted.cluster())
            .nodegroupName(wanted.name());
    UpdateNodegroupConfigRequest nothing = request.build();
    int present = found.scalingConfig().desiredSize();
    NodegroupScalingConfig sizes =
        sizes(
            config,
            config.autoscaled()
                ? Math.max(config.minSize(), Math.min(config.maxSize(), present))
                : config.capacity());
    if (!sizes.equals(found.scalingConfig())) {
      // An autoscaler may change the size at any moment, so its own is not sent back.
      request.scalingConfig(
          config.autoscaled() && sizes.desiredSize() == present ? sizes(config, null) : sizes);
    }
    if (!found.labels().equals(config.labels())) {
      List<String> gone =
          found.labels().keySet().stream()
              .filter(key -> !config.labels().containsKey(key))
              .toList();
      request.labels(labels ->
          labels
              .addOrUpdateLabels(config.labels().isEmpty() ? null : config.labels())
              .removeLabels(gone.isEmpty() ? null : gone));
    }
    List<Taint> taints = taints(config);
    List<Taint> added =
        taints.stream()
            .filter(taint ->
                found.taints().stream()
                    .noneMatch(old ->
                        isSamePlace(old, taint)
                            && Objects.toString(old.value(), "")
                                .equals(Objects.toString(taint.value(), ""))))
            .toList();
    List<Taint> removed =
        found.taints().stream()
            .filter(old -> taints.stream().noneMatch(taint -> isSamePlace(old, taint)))
            .toList();
    if (!added.isEmpty() || !removed.isEmpty()) {
      request.taints(change ->
          change
              .addOrUpdateTaints(added.isEmpty() ? null : added)
              .removeTaints(removed.isEmpty() ? null : removed));
    }
    NodegroupUpdateConfig pace = found.updateConfig();
    if (pace == null
        || !pace.toBuilder().updateStrategy((String) null).build().equals(pace(config))) {
      request.updateConfig(pace(config));
    }
    if (config.repair()
        != (found.nodeRepairConfig() != null
            && Boolean.TRUE.equals(found.nodeRepairConfig().enabled()))) {
      request.nodeRepairConfig(repair -> repair.enabled(config.repair()));
    }
    return Optional.of(request.build()).filter(built -> !built.equals(nothing));
  }

  /**
   * Changes version, image and launch template in one rollout; empty if none differs. It names the
   * present version if the pool has none, or EKS would take the nodes to that of the cluster.
   */
  static Optional<UpdateNodegroupVersionRequest> versionUpdate(
      Nodegroup found, NodeGroupParams wanted) {
    NodeGroupParams.Release release = wanted.release();
    boolean same =
        fits(release.version(), found.version())
            && fits(release.image(), found.releaseVersion())
            && fits(
                release.templateVersion(),
                found.launchTemplate() == null ? null : found.launchTemplate().version());
    String version =
        release.version() != null || "CUSTOM".equals(found.amiTypeAsString())
            ? release.version()
            : found.version();
    return same
        ? Optional.empty()
        : Optional.of(
            UpdateNodegroupVersionRequest.builder()
                .clusterName(wanted.cluster())
                .nodegroupName(wanted.name())
                .version(version)
                .releaseVersion(release.image())
                .launchTemplate(template(release))
                .build());
  }

  private static boolean isSamePlace(Taint one, Taint other) {
    return one.key().equals(other.key()) && one.effect() == other.effect();
  }

  private static boolean fits(String wanted, String found) {
    return wanted == null || wanted.equals(found);
  }

  private static NodegroupScalingConfig sizes(NodeGroupParams.Config config, Integer capacity) {
    return NodegroupScalingConfig.builder()
        .minSize(config.minSize())
        .maxSize(config.maxSize())
        .desiredSize(capacity)
        .build();
  }

  private static NodegroupUpdateConfig pace(NodeGroupParams.Config config) {
    return NodegroupUpdateConfig.builder()
        .maxUnavailable(config.maxUnavailable())
        .maxUnavailablePercentage(config.maxUnavailablePercent())
        .build();
  }

  private static List<Taint> taints(NodeGroupParams.Config config) {
    return config.taints().stream()
        .map(taint ->
            Taint.builder()
                .key(taint.key())
                .value(taint.value().isEmpty() ? null : taint.value())
                .effect(taint.effect())
                .build())
        .toList();
  }

  private static LaunchTemplateSpecification template(NodeGroupParams.Release release) {
    return release.template() == null
        ? null
        : LaunchTemplateSpecification.builder()
            .id(release.template())
            .version(release.templateVersion())
            .build();
  }
}

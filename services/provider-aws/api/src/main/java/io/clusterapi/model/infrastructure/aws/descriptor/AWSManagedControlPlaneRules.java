package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.NotCreated;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.infrastructure.aws.EksVersion;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Upstream's webhook for AWSManagedControlPlane. */
final class AWSManagedControlPlaneRules implements Rules {
  private static final String NAME = "spec.eksClusterName";
  private static final String MODE = "spec.accessConfig.authenticationMode";
  private static final String CNI_RULES = "spec.network.cni.cniIngressRules";
  private static final int LONGEST_NAME = 99;
  private static final List<String> MODES = List.of("config_map", "api_and_config_map", "api");

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    AWSManagedControlPlaneSpecRules.applyDefaults(object, "spec");
    if (Trees.text(object, NAME).isEmpty()) {
      Trees.put(
          object,
          NAME,
          existing
              .map(old -> Trees.text(old, NAME))
              .filter(name -> !name.isEmpty())
              .orElseGet(() -> defaultName(object)));
    }
  }

  private static String defaultName(ObjectNode object) {
    String name =
        (Trees.text(object, "metadata.namespace") + "_" + Trees.text(object, "metadata.name"))
            .replace('.', '_');
    return name.length() <= LONGEST_NAME
        ? name
        : "capa_" + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    AWSManagedControlPlaneSpecRules.check(object.path("spec"), "spec", problems);
    ChosenValues.warnOfEndpoint(object, existing, "spec", problems);
    AWSClusterLimits.check(object, existing, true, problems);
    if (!Trees.text(object, "spec.secondaryCidrBlock").isEmpty()
        && !Trees.at(object, "spec.vpcCni.disable").asBoolean()) {
      problems.warn(
          "spec.secondaryCidrBlock: Pods get addresses from this range only if you enable custom"
              + " networking in the VPC CNI and create an ENIConfig for each zone; the provider does not"
              + " create the ENIConfigs");
    }
    existing.ifPresent(old -> checkUpdate(object, old, problems));
  }

  private static void checkUpdate(ObjectNode object, ObjectNode old, Problems problems) {
    if (NotCreated.mayHaveAny(old)) {
      List.of(NAME, "spec.region")
          .forEach(field -> ChangedPaths.refuse(object, old, field, problems));
      keepOnceSet(object, old, "spec.network.vpc.id", problems);
    }
    if (NotCreated.mayHaveMain(old)) {
      List.of("spec.bootstrapSelfManagedAddons", "spec.restrictPrivateSubnets")
          .forEach(field -> ChangedPaths.refuse(object, old, field, problems));
      keepOnceSet(object, old, "spec.encryptionConfig.provider", problems);
    }
    EksMemberRules.keepRole(object, old, problems);
    if (Trees.at(old, "spec.network.vpc").has("ipv6")
        != Trees.at(object, "spec.network.vpc").has("ipv6")) {
      problems.forbidden(
          "spec.network.vpc.ipv6",
          "the IP family of an EKS cluster cannot change: create another cluster");
    }
    if (Trees.at(old, "status.ready").asBoolean()) {
      keepSettings(object, old, problems);
      keepDisabled(object, old, "spec.vpcCni.disable", "vpc-cni", problems);
      keepDisabled(object, old, "spec.kubeProxy.disable", "kube-proxy", problems);
    }
    keepUsersOfNodes(object, old, problems);
    if (!Trees.at(object, CNI_RULES).equals(Trees.at(old, CNI_RULES))) {
      problems.warn(
          CNI_RULES + " has no effect: the EKS security group allows all traffic between nodes");
    }
    EksMemberRules.refuseFirstPolicy(object, old, problems);
    if (modeRank(object) < modeRank(old)) {
      problems.invalid(
          MODE,
          Trees.at(object, MODE),
          "the authentication mode is already "
              + Trees.text(old, MODE)
              + ", and EKS allows changes only in the order config_map, api_and_config_map, api");
    }
    Optional<EksVersion> before = EksVersion.parse(Trees.text(old, "spec.version"));
    Optional<EksVersion> after = EksVersion.parse(Trees.text(object, "spec.version"));
    // A version that EKS has not reached may be taken back, so that a wrong one can be corrected.
    Optional<EksVersion> running = EksVersion.parse(Trees.text(old, "status.version"));
    if (after.isPresent()
        && !after.equals(before)
        && running.filter(floor -> after.get().isBefore(floor)).isPresent()) {
      problems.invalid(
          "spec.version",
          Trees.at(object, "spec.version"),
          "EKS does not support a downgrade from " + running.get());
    }
  }

  /** EKS reads the creator's rights once, and keeps a setting that is no longer declared. */
  private static void keepSettings(ObjectNode object, ObjectNode old, Problems problems) {
    String admin = "spec.accessConfig.bootstrapClusterCreatorAdminPermissions";
    if (Trees.at(old, admin).asBoolean(true) != Trees.at(object, admin).asBoolean(true)) {
      ChangedPaths.refuse(
          object,
          old,
          admin,
          "EKS reads this field only when it creates the cluster; to change permissions now, use accessEntries",
          problems);
    }
    if (Trees.at(old, "spec.logging").valueStream().anyMatch(log -> log.asBoolean())
        && !object.path("spec").has("logging")) {
      problems.forbidden(
          "spec.logging",
          "removing this field would not disable the logs in EKS: set each log type to false and"
              + " apply, then remove the field");
    }
    if (Trees.text(old, "spec.upgradePolicy").equals("standard")
        && !object.path("spec").has("upgradePolicy")) {
      problems.forbidden(
          "spec.upgradePolicy",
          "removing this field would not reset the upgrade policy in EKS, which would remain"
              + " standard: set the field to extended and apply, then remove it");
    }
  }

  /** Only an add-on brings a deleted DaemonSet back. */
  private static void keepDisabled(
      ObjectNode object, ObjectNode old, String path, String addon, Problems problems) {
    if (Trees.at(old, path).asBoolean()
        && !Trees.at(object, path).asBoolean()
        && !Trees.at(object, "spec.addons").findValuesAsText("name").contains(addon)) {
      problems.forbidden(
          path,
          ("the provider has already deleted this add-on's DaemonSet and cannot restore it: leave"
                  + " this field true, or list %s in spec.addons so that EKS installs it again")
              .formatted(addon));
    }
  }

  /** EKS updates the user of standard entries only. A value that it refused may still leave. */
  private static void keepUsersOfNodes(ObjectNode object, ObjectNode old, Problems problems) {
    JsonNode entries = Trees.at(object, "spec.accessEntries");
    for (int i = 0; i < entries.size(); i++) {
      JsonNode entry = entries.get(i);
      String type = entry.path("type").asText("standard");
      for (String field : List.of("username", "kubernetesGroups")) {
        if (!type.equals("standard")
            && entry.has(field)
            && Trees.at(old, "spec.accessEntries")
                .valueStream()
                .filter(before -> before.path("principalARN").equals(entry.path("principalARN")))
                .anyMatch(before ->
                    !before.path("type").equals(entry.path("type"))
                        || !before.path(field).equals(entry.path(field)))) {
          problems.forbidden(
              "spec.accessEntries[%d].%s".formatted(i, field),
              "EKS sets this field for access entries of type %s: remove it".formatted(type));
        }
      }
    }
  }

  private static int modeRank(ObjectNode object) {
    return MODES.indexOf(Trees.at(object, MODE).asText(MODES.getFirst()));
  }

  private static void keepOnceSet(
      ObjectNode object, ObjectNode old, String field, Problems problems) {
    if (!Trees.text(old, field).isEmpty()) {
      ChangedPaths.refuse(object, old, field, problems);
    }
  }
}

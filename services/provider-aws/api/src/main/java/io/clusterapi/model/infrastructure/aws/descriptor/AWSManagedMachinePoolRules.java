package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.NotCreated;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Upstream's webhook for AWSManagedMachinePool, and the fields that this provider does not support.
 */
final class AWSManagedMachinePoolRules implements Rules {
  private static final String NAME = "spec.eksNodegroupName";
  private static final String TEMPLATE = "spec.awsLaunchTemplate";
  private static final int LONGEST_NAME = 63;

  /** EKS cannot change them. */
  private static final List<String> IMMUTABLE =
      List.of(
          "eksNodegroupName",
          "subnetIDs",
          "availabilityZones",
          "availabilityZoneSubnetType",
          "diskSize",
          "amiType",
          "instanceType",
          "remoteAccess",
          "capacityType");

  @Override
  public void refuseUnsupported(ObjectNode object, Problems problems) {
    EksMemberRules.refuseRoleSettings(object, problems);
    if (Trees.text(object, "spec.amiType").startsWith("WINDOWS")) {
      problems.forbidden("spec.amiType", "Windows is not supported; choose a Linux AMI type");
    }
    EksMemberRules.refuse(
        object,
        Stream.concat(
                Stream.of("spec.lifecycleHooks"),
                inTemplate(
                    "versionNumber",
                    "marketType",
                    "capacityReservationId",
                    "capacityReservationPreference",
                    "enclaveOptions")
                    .stream())
            .toList(),
        "not supported in a node group; leave it out",
        problems);
    EksMemberRules.refuse(
        object,
        inTemplate("ami.eksLookupType", "imageLookupFormat", "imageLookupOrg", "imageLookupBaseOS"),
        "not supported in a node group; set amiType or ami.id",
        problems);
    EksMemberRules.refuse(
        object,
        inTemplate("iamInstanceProfile"),
        "not supported, because EKS creates the instance profile itself; specify the IAM role in"
            + " spec.roleName instead",
        problems);
    EksMemberRules.refuse(
        object,
        inTemplate("spotMarketOptions"),
        "not supported, because EKS requests spot instances itself; set spec.capacityType to spot instead",
        problems);
    AWSMachinePoolRules.refuseFilters(object, TEMPLATE + ".additionalSecurityGroups", problems);
  }

  private static List<String> inTemplate(String... fields) {
    return Stream.of(fields).map(field -> TEMPLATE + "." + field).toList();
  }

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    EksMemberRules.defaultName(object, existing, NAME, LONGEST_NAME);
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    JsonNode spec = object.path("spec");
    EksMemberRules.checkName(object, NAME, problems);
    AWSFieldRules.tags(spec.path("additionalTags"), "spec.additionalTags", problems);
    EksMemberRules.checkPolicies(
        spec.path("roleAdditionalPolicies"), "spec.roleAdditionalPolicies", problems);
    JsonNode scaling = spec.path("scaling");
    if (scaling.has("maxSize")
        && scaling.path("minSize").asInt() > scaling.path("maxSize").asInt()) {
      problems.invalid(
          "spec.scaling.minSize",
          scaling.path("minSize"),
          "must be at most maxSize, which is " + scaling.path("maxSize").asInt());
    }
    if (spec.has("updateConfig") && spec.path("updateConfig").size() != 1) {
      problems.invalid(
          "spec.updateConfig",
          spec.path("updateConfig"),
          "must have exactly one of maxUnavailable and maxUnavailablePercentage");
    }
    if (spec.at("/remoteAccess/public").asBoolean()
        && !spec.at("/remoteAccess/sourceSecurityGroups").isEmpty()) {
      problems.forbidden(
          "spec.remoteAccess.sourceSecurityGroups", "cannot be set while public is true");
    }
    if (spec.has("awsLaunchTemplate")) {
      EksMemberRules.refuse(
          object,
          List.of("spec.instanceType", "spec.diskSize", "spec.remoteAccess"),
          "cannot be set together with awsLaunchTemplate; configure the instances in awsLaunchTemplate instead",
          problems);
      AWSMachineSpecRules.check(Trees.at(object, TEMPLATE), TEMPLATE, problems);
      AWSMachineSpecRules.refuseMetadataTags(object, existing, TEMPLATE, problems);
    }
    if (hasOwnImage(object)) {
      EksMemberRules.refuse(
          object,
          List.of("spec.amiVersion"),
          "cannot be set with awsLaunchTemplate.ami.id",
          problems);
    } else if (Trees.text(object, "spec.amiType").equals("CUSTOM")) {
      problems.required(TEMPLATE + ".ami.id", "must be set when amiType is CUSTOM");
    }
    existing.ifPresent(old -> checkUpdate(object, old, problems));
  }

  private static void checkUpdate(ObjectNode object, ObjectNode old, Problems problems) {
    EksMemberRules.refuseFirstPolicy(object, old, problems);
    EksMemberRules.keepRole(object, old, problems);
    if (!NotCreated.mayHaveMain(old)) {
      return;
    }
    IMMUTABLE.forEach(field -> ChangedPaths.refuse(object, old, "spec." + field, problems));
    if (object.path("spec").has("awsLaunchTemplate") != old.path("spec").has("awsLaunchTemplate")) {
      problems.forbidden(
          TEMPLATE, "cannot be added to or removed from an existing pool; create another pool");
    } else if (hasOwnImage(object) != hasOwnImage(old)) {
      problems.forbidden(
          TEMPLATE + ".ami.id",
          "cannot be added to or removed from an existing pool; create another pool");
    }
  }

  private static boolean hasOwnImage(ObjectNode object) {
    return !Trees.text(object, TEMPLATE + ".ami.id").isEmpty();
  }
}

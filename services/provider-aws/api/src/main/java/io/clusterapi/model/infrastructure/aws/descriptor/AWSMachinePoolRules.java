package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.infrastructure.aws.AWSMachinePoolSpec;
import java.util.List;
import java.util.Optional;

/** Upstream's webhook for AWSMachinePool, and the fields that this provider does not support. */
final class AWSMachinePoolRules implements Rules {
  private static final String TEMPLATE = "spec.awsLaunchTemplate";
  private static final List<String> UNSUPPORTED =
      List.of(
          "spec.mixedInstancesPolicy",
          "spec.suspendProcesses",
          "spec.lifecycleHooks",
          "spec.ignition",
          TEMPLATE + ".versionNumber",
          TEMPLATE + ".marketType",
          TEMPLATE + ".capacityReservationId",
          TEMPLATE + ".capacityReservationPreference",
          TEMPLATE + ".enclaveOptions");

  @Override
  public void refuseUnsupported(ObjectNode object, Problems problems) {
    for (String path : UNSUPPORTED) {
      if (!Trees.at(object, path).isMissingNode() && !Trees.at(object, path).isNull()) {
        problems.forbidden(path, "not supported in a pool; leave it out");
      }
    }
    if (Trees.text(object, TEMPLATE + ".ami.eksLookupType").matches("AmazonLinux(GPU)?")) {
      problems.forbidden(
          TEMPLATE + ".ami.eksLookupType", "Amazon Linux 2 is not supported; use AmazonLinux2023");
    }
    if (object.at("/spec/capacityRebalance").asBoolean()) {
      problems.forbidden(
          "spec.capacityRebalance",
          "not supported, because AWS would end instances without a drain; leave it out");
    }
    refuseFilters(object, "spec.subnets", problems);
    refuseFilters(object, TEMPLATE + ".additionalSecurityGroups", problems);
  }

  static void refuseFilters(ObjectNode object, String path, Problems problems) {
    JsonNode references = Trees.at(object, path);
    for (int i = 0; references.isArray() && i < references.size(); i++) {
      if (references.get(i).path("id").asText("").isEmpty()
          || !references.get(i).path("filters").isEmpty()) {
        problems.forbidden(
            path + "[" + i + "]", "filters are not supported in a pool; set only id");
      }
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    JsonNode spec = object.path("spec");
    if (spec.path("minSize").asInt() > spec.path("maxSize").asInt()) {
      problems.invalid(
          "spec.minSize",
          spec.path("minSize"),
          "must be at most spec.maxSize, which is " + spec.path("maxSize").asInt());
    }
    AWSFieldRules.tags(spec.path("additionalTags"), "spec.additionalTags", problems);
    AWSMachineSpecRules.check(Trees.at(object, TEMPLATE), TEMPLATE, problems);
    AWSMachineSpecRules.refuseMetadataTags(object, existing, TEMPLATE, problems);
    for (String field : List.of("defaultCoolDown", "defaultInstanceWarmup")) {
      if (spec.has(field) && AWSMachinePoolSpec.seconds(spec.path(field).asText()).isEmpty()) {
        problems.invalid(
            "spec." + field,
            spec.path(field),
            "must be a duration of whole hours, minutes and seconds, such as 5m or 1m30s");
      }
    }
  }
}

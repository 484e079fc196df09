package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.infrastructure.aws.AWSMachinePoolSpec;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.GoDuration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Upstream's webhook for AWSMachinePool, and the fields that this provider does not support. */
final class AWSMachinePoolRules implements Rules {
  private static final String TEMPLATE = "spec.awsLaunchTemplate";
  private static final int SHORTEST_HEARTBEAT = 30;
  private static final int LONGEST_HEARTBEAT = 7200;
  private static final List<String> UNSUPPORTED =
      List.of(
          "spec.suspendProcesses",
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
          "not supported, because AWS would terminate instances without draining their"
              + " Nodes; leave it out");
    }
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

  /** Charts write an entry with empty filters when their user gives none. It selects nothing. */
  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    if (Trees.at(object, "spec.subnets") instanceof ArrayNode subnets) {
      for (int i = subnets.size() - 1; i >= 0; i--) {
        if (subnets.get(i).isObject()
            && subnets.get(i).valueStream().allMatch(AWSMachinePoolRules::isUnset)) {
          subnets.remove(i);
        }
      }
      if (subnets.isEmpty()) {
        object.withObject("/spec").remove("subnets");
      }
    }
  }

  private static boolean isUnset(JsonNode value) {
    return value.isNull() || "".equals(value.textValue()) || (value.isArray() && value.isEmpty());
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
    AWSIgnitionRules.machine(spec, "spec", problems);
    checkSubnets(spec.path("subnets"), problems);
    checkMixedInstances(spec, problems);
    checkHooks(spec.path("lifecycleHooks"), problems);
    for (String field : List.of("defaultCoolDown", "defaultInstanceWarmup")) {
      if (isDuration(spec.path(field).asText())
          && AWSMachinePoolSpec.seconds(spec.path(field).asText()).isEmpty()) {
        problems.invalid(
            "spec." + field,
            spec.path(field),
            "must be a duration of whole hours, minutes and seconds, such as 5m or 1m30s");
      }
    }
  }

  /** The schema refuses any other text. */
  static boolean isDuration(String text) {
    return GoDuration.problem(text).isEmpty();
  }

  private static void checkSubnets(JsonNode subnets, Problems problems) {
    for (int i = 0; i < subnets.size(); i++) {
      if (!Trees.text(subnets.get(i), "id").isEmpty()
          && !subnets.get(i).path("filters").isEmpty()) {
        problems.forbidden("spec.subnets[" + i + "]", "only one of id and filters may be set");
      }
    }
  }

  private static void checkMixedInstances(JsonNode spec, Problems problems) {
    if (spec.has("mixedInstancesPolicy")
        && spec.path("awsLaunchTemplate").has("spotMarketOptions")) {
      problems.forbidden(
          TEMPLATE + ".spotMarketOptions",
          "cannot be set together with mixedInstancesPolicy; request spot instances in"
              + " mixedInstancesPolicy.instancesDistribution instead");
    }
    refuseDuplicates(
        spec.at("/mixedInstancesPolicy/overrides"),
        "spec.mixedInstancesPolicy.overrides",
        "instanceType",
        problems);
  }

  private static void checkHooks(JsonNode hooks, Problems problems) {
    refuseDuplicates(hooks, "spec.lifecycleHooks", "name", problems);
    for (int i = 0; i < hooks.size(); i++) {
      JsonNode hook = hooks.get(i);
      String at = "spec.lifecycleHooks[" + i + "].";
      boolean target = !Trees.text(hook, "notificationTargetARN").isEmpty();
      if (target == Trees.text(hook, "roleARN").isEmpty()) {
        problems.required(
            at + (target ? "roleARN" : "notificationTargetARN"),
            "notificationTargetARN and roleARN must be set together");
      }
      String timeout = Trees.text(hook, "heartbeatTimeout");
      if (isDuration(timeout)
          && Durations.parse(timeout)
              .filter(seconds -> seconds >= SHORTEST_HEARTBEAT && seconds <= LONGEST_HEARTBEAT)
              .isEmpty()) {
        problems.invalid(at + "heartbeatTimeout", timeout, "must be a duration from 30s to 2h");
      }
    }
  }

  private static void refuseDuplicates(JsonNode list, String path, String key, Problems problems) {
    Set<JsonNode> seen = new HashSet<>();
    for (int i = 0; i < list.size(); i++) {
      JsonNode value = list.get(i).path(key);
      if (!value.isMissingNode() && !seen.add(value)) {
        problems.add(FieldError.duplicate(path + "[" + i + "]." + key, value));
      }
    }
  }
}

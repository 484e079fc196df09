package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Optional;

/** Finds the values of an AWSMachine that the provider does not support. */
public final class AWSMachineLimits {
  private static final String REMEDY = "leave it out in a new template";
  private static final String UNSUPPORTED = "not supported: " + REMEDY;

  private AWSMachineLimits() {}

  static void check(
      ObjectNode object, Optional<ObjectNode> existing, String path, Problems problems) {
    UnsupportedValue.refuseNew(object, existing, path, one -> find(Trees.at(one, path)), problems);
  }

  public static List<UnsupportedValue> find(JsonNode spec) {
    Findings found = new Findings(spec);
    found.refuseObjects(UNSUPPORTED, "elasticIpPool", "dynamicHostAllocation");
    found.refuse(UNSUPPORTED, "networkInterfaces", "securityGroupOverrides");
    found.refuseValue("networkInterfaceType", "efa", REMEDY);
    // The SDK has no parameter for it, and "disabled" is the default.
    found.refuseValue("cpuOptions.nestedVirtualization", "enabled", REMEDY);
    if (!found.text("ami.eksLookupType").contains("2023")) {
      found.refuse(
          "Amazon Linux 2 is not supported: use AmazonLinux2023 in a new template",
          "ami.eksLookupType");
    }
    // AWS would ignore one of two such fields, or refuse the instance after all else was made.
    boolean group = found.isFilled("placementGroupName");
    if (!group && found.at("placementGroupPartition").asLong() != 0) {
      found.add(
          "placementGroupPartition",
          "this field requires a placement group: also set placementGroupName in a new template");
    }
    if (group && found.isFilled("hostID")) {
      found.add(
          "placementGroupName",
          "a dedicated host (hostID) cannot be in a placement group: leave one of the two out in a new template");
    }
    return found.list();
  }
}

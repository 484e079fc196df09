package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Warns of edits of a ready AWSCluster that existing instances and cloud resources do not get. */
record AWSLateEdits(JsonNode object, JsonNode old, Problems problems) {
  private static final List<String> MACHINE_DEFAULTS =
      List.of(
          "spec.imageLookupBaseOS",
          "spec.imageLookupFormat",
          "spec.imageLookupOrg",
          "spec.sshKeyName");

  private static final List<String> RULE_LISTS =
      List.of(
          "spec.controlPlaneLoadBalancer.ingressRules",
          "spec.secondaryControlPlaneLoadBalancer.ingressRules",
          "spec.network.additionalControlPlaneIngressRules",
          "spec.network.additionalNodeIngressRules",
          "spec.network.cni.cniIngressRules");

  private static final String SUBNETS = "spec.network.subnets";

  void warn() {
    if (!Trees.at(old, "status.ready").asBoolean()) {
      return;
    }
    MACHINE_DEFAULTS.stream()
        .filter(path -> !Trees.at(object, path).equals(Trees.at(old, path)))
        .forEach(path -> problems.warn(path + ": this change does not apply to existing Machines"));
    RULE_LISTS.forEach(this::warnOfDescriptions);
    warnOfSubnetNames();
  }

  private void warnOfDescriptions(String path) {
    Set<JsonNode> stored = Trees.at(old, path).valueStream().collect(Collectors.toSet());
    Set<JsonNode> traffic = stored.stream().map(AWSLateEdits::traffic).collect(Collectors.toSet());
    if (Trees.at(object, path)
        .valueStream()
        .anyMatch(rule -> !stored.contains(rule) && traffic.contains(traffic(rule)))) {
      problems.warn(
          path
              + ": you changed only the description of an existing rule; the provider does not apply"
              + " such a change in AWS");
    }
  }

  private static JsonNode traffic(JsonNode rule) {
    return rule instanceof ObjectNode fields ? fields.deepCopy().without("description") : rule;
  }

  /** The provider copies an entry's id into its tag Name, which then overrides the id. */
  private void warnOfSubnetNames() {
    Set<JsonNode> named =
        Trees.at(old, SUBNETS)
            .valueStream()
            .filter(AWSLateEdits::isNamedByItsId)
            .map(subnet -> subnet.path("id"))
            .collect(Collectors.toSet());
    if (Trees.at(object, SUBNETS)
        .valueStream()
        .anyMatch(subnet -> !isNamedByItsId(subnet) && named.contains(subnet.at("/tags/Name")))) {
      problems.warn(
          SUBNETS
              + ": you changed a subnet's id but not its tags.Name, so the subnet keeps its old name in AWS."
              + " To rename the subnet, also change its tags.Name");
    }
  }

  private static boolean isNamedByItsId(JsonNode subnet) {
    return subnet.has("id") && subnet.get("id").equals(subnet.at("/tags/Name"));
  }
}

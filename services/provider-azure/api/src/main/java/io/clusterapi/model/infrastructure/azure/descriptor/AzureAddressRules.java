package io.clusterapi.model.infrastructure.azure.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.schema.FieldError;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Rules for the public addresses and NAT gateways of an AzureCluster. Azure cannot change their
 * zones and IP tags, and machines and certificates depend on their names.
 */
final class AzureAddressRules {
  private static final String API = "spec.networkSpec.apiServerLB";
  private static final String BASTION = "spec.bastionSpec.azureBastion";
  private static final String SUBNETS = "spec.networkSpec.subnets";

  private AzureAddressRules() {}

  /** Finds the addresses that have no valid name, or serve another resource already. */
  static List<FieldError> findUnusable(ObjectNode object) {
    Map<String, JsonNode> addresses = new LinkedHashMap<>();
    for (String balancer : AzureBalancerRules.ALL) {
      String path = "spec.networkSpec." + balancer + ".frontendIPs";
      for (JsonNode frontend : Trees.at(object, path)) {
        addresses.put(
            "%s[%s].publicIP.name".formatted(path, Trees.text(frontend, "name")),
            frontend.path("publicIP"));
      }
    }
    addresses.put(BASTION + ".publicIP.name", Trees.at(object, BASTION + ".publicIP"));
    Set<String> gateways = new HashSet<>(Set.of(""));
    for (JsonNode subnet : Trees.at(object, SUBNETS)) {
      if (gateways.add(Trees.text(subnet, "natGateway.name"))) {
        addresses.put(
            "%s[%s].natGateway.ip.name".formatted(SUBNETS, Trees.text(subnet, "name")),
            subnet.at("/natGateway/ip"));
      }
    }
    Problems found = new Problems();
    Map<String, String> users = new HashMap<>();
    addresses.forEach((path, address) -> {
      String name = address.path("name").asText("");
      String other = users.putIfAbsent(name.toLowerCase(Locale.ROOT), path);
      if (name.contains("/")) {
        found.invalid(path, name, "must be a name without a slash");
      } else if (!name.isEmpty() && other != null) {
        found.invalid(
            path,
            name,
            ("a public IP address can belong to only one resource, and %s already uses the public IP"
                    + " address with this name: choose another name")
                .formatted(other));
      }
    });
    return found.errors();
  }

  static void update(ObjectNode object, ObjectNode old, Problems problems) {
    String inUse =
        "the API server depends on this setting; to use another value, create another cluster";
    ChangedPaths.refuse(object, old, API + ".backendPool", inUse, problems);
    JsonNode frontends = Trees.at(object, API + ".frontendIPs");
    for (JsonNode before : Trees.at(old, API + ".frontendIPs")) {
      if (before.path("privateIP").asText().isEmpty()
          && frontends.valueStream().noneMatch(before::equals)) {
        problems.forbidden(
            API + ".frontendIPs",
            "the entry %s cannot be removed or changed: %s"
                .formatted(before.path("name").asText(), inUse));
      }
    }
    if (Trees.at(old, BASTION).isObject() && Trees.at(object, BASTION).isObject()) {
      for (String field : List.of(".publicIP.dnsName", ".publicIP.ipTags")) {
        ChangedPaths.refuse(
            object,
            old,
            BASTION + field,
            "to change this value, remove the bastion and add it again",
            problems);
      }
    }
    JsonNode subnets = Trees.at(object, SUBNETS);
    for (int i = 0; i < subnets.size(); i++) {
      String path = "%s[%d].natGateway".formatted(SUBNETS, i);
      JsonNode after = subnets.get(i).path("natGateway");
      for (JsonNode subnet : Trees.at(old, SUBNETS)) {
        JsonNode before = subnet.path("natGateway");
        if (subnet.path("name").equals(subnets.get(i).path("name"))) {
          keep(before, after, path, "zones", problems);
          keep(before.path("ip"), after.path("ip"), path + ".ip", "ipTags", problems);
          keep(before.path("ip"), after.path("ip"), path + ".ip", "dnsName", problems);
          refuseHeld(before, after, path, "ip.name", problems);
          refuseHeld(before.path("ip"), after.path("ip"), path + ".ip", "dnsName", problems);
        }
      }
    }
  }

  /** A resource with another name is a new one, and may differ. */
  private static void keep(
      JsonNode before, JsonNode after, String path, String field, Problems problems) {
    String name = before.path("name").asText();
    if (!name.isEmpty()
        && name.equals(after.path("name").asText())
        && !before.path(field).equals(after.path(field))) {
      problems.invalid(
          path + "." + field,
          after.path(field),
          ("field is immutable on the existing resource %s: to change the value, also change the"
                  + " resource's name, so that the provider replaces the resource")
              .formatted(name));
    }
  }

  /** A resource stays until its replacement works, and Azure gives this value to only one. */
  private static void refuseHeld(
      JsonNode before, JsonNode after, String path, String field, Problems problems) {
    String holder = before.path("name").asText();
    String name = after.path("name").asText();
    String value = Trees.text(after, field);
    if (!holder.isEmpty()
        && !name.isEmpty()
        && !name.equals(holder)
        && !value.isEmpty()
        && value.equals(Trees.text(before, field))) {
      problems.invalid(
          path + "." + field,
          value,
          ("changing the name to %s creates a second Azure resource, and the old resource %s still"
                  + " uses this field's value, which the two cannot share: change this field too, or restore the old name")
              .formatted(name, holder));
    }
  }
}

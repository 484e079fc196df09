package io.clusterapi.model.infrastructure.azure.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Cidrs;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Rules for the load balancers of an AzureCluster. */
final class AzureBalancerRules {
  static final int MOST_FRONTENDS = 16;

  private static final Pattern BALANCER = Pattern.compile("[-\\w._]{1,80}");
  private static final Pattern ZONE = Pattern.compile("[1-3]");
  static final List<String> ALL =
      List.of("apiServerLB", "nodeOutboundLB", "controlPlaneOutboundLB");

  private AzureBalancerRules() {}

  static void check(JsonNode network, String path, boolean edgeZone, Problems problems) {
    Set<String> names = new HashSet<>();
    for (String field : ALL) {
      JsonNode balancer = network.path(field);
      String at = path + "." + field;
      if (!balancer.isObject()) {
        continue;
      }
      balancer(balancer, at, problems);
      if (balancer.has("name")
          && !names.add(balancer.path("name").asText().toLowerCase(Locale.ROOT))) {
        problems.invalid(
            at + ".name", balancer.path("name"), "another load balancer has this name");
      }
      if (edgeZone && !balancer.path("availabilityZones").isEmpty()) {
        problems.forbidden(
            at + ".availabilityZones",
            "cannot be set for a cluster in an edge zone, which has no availability zones");
      }
      if (field.equals("apiServerLB")) {
        apiServer(balancer, at, problems);
      } else {
        outbound(balancer, at, problems);
      }
    }
    if (network.has("controlPlaneOutboundLB")
        && Trees.text(network, "apiServerLB.type").equals("Public")) {
      problems.forbidden(
          path + ".controlPlaneOutboundLB",
          "can only be set when apiServerLB.type is Internal: a public API server load balancer"
              + " already handles the control plane's outbound traffic");
    }
  }

  static void checkNesting(JsonNode network, String path, Problems problems) {
    JsonNode ranges = controlPlaneRanges(network);
    JsonNode frontends = Trees.at(network, "apiServerLB.frontendIPs");
    for (int i = 0; i < frontends.size(); i++) {
      String address = frontends.get(i).path("privateIP").asText();
      if (Cidrs.valid(address + "/32")
          && AzureClusterSpecRules.isOutside(address + "/32", ranges)) {
        problems.invalid(
            path + ".apiServerLB.frontendIPs[" + i + "].privateIP",
            address,
            "must be within the control plane's subnet, " + ranges);
      }
    }
  }

  static JsonNode controlPlaneRanges(JsonNode network) {
    return network
        .path("subnets")
        .valueStream()
        .filter(
            one -> Set.of("control-plane", "cluster", "all").contains(one.path("role").asText()))
        .findFirst()
        .orElse(MissingNode.getInstance())
        .path("cidrBlocks");
  }

  private static void apiServer(JsonNode balancer, String path, Problems problems) {
    boolean internal = balancer.path("type").asText().equals("Internal");
    JsonNode frontends = balancer.path("frontendIPs");
    int privates = 0;
    for (int i = 0; i < frontends.size(); i++) {
      String at = path + ".frontendIPs[" + i + "]";
      String address = frontends.get(i).path("privateIP").asText();
      if (frontends.get(i).has("publicIP") && (internal || !address.isEmpty())) {
        problems.forbidden(
            at + ".publicIP",
            internal
                ? "an internal load balancer cannot have a public IP address"
                : "an entry of frontendIPs cannot have both a publicIP and a privateIP: move the privateIP"
                    + " to a separate entry");
      }
      if (address.isEmpty()) {
        continue;
      }
      privates++;
      if (address.contains(":") || !Cidrs.valid(address + "/32")) {
        problems.invalid(at + ".privateIP", address, "must be an IPv4 address");
      }
    }
    int publics = frontends.size() - privates;
    if (frontends.isArray()
        && (internal ? privates != 1 || publics != 0 : publics != 1 || privates > 1)) {
      problems.invalid(
          path + ".frontendIPs",
          frontends,
          internal
              ? "an internal API server load balancer must have exactly one entry, which must set privateIP"
              : "a public API server load balancer must have exactly one entry with a public IP address,"
                  + " and at most one entry with a privateIP");
    }
  }

  private static void outbound(JsonNode balancer, String path, Problems problems) {
    JsonNode count = balancer.path("frontendIPsCount");
    JsonNode frontends = balancer.path("frontendIPs");
    if (count.asInt(1) < 1 || count.asInt(1) > MOST_FRONTENDS) {
      problems.invalid(
          path + ".frontendIPsCount", count, "must be between 1 and " + MOST_FRONTENDS);
    } else if (frontends.size() > count.asInt(MOST_FRONTENDS)) {
      problems.invalid(
          path + ".frontendIPsCount",
          count,
          "must not be lower than the number of frontendIPs, " + frontends.size());
    }
    for (int i = 0; i < frontends.size(); i++) {
      String at = path + ".frontendIPs[" + i + "]";
      if (Trees.text(frontends.get(i), "publicIP.name").isEmpty()) {
        problems.required(
            at + ".publicIP.name", "an outbound load balancer requires a public IP address");
      }
      if (!frontends.get(i).path("privateIP").asText().isEmpty()) {
        problems.forbidden(
            at + ".privateIP", "a public load balancer cannot have a private IP address");
      }
    }
    if (balancer.path("type").asText().equals("Internal")) {
      problems.invalid(path + ".type", "Internal", "an outbound load balancer must be Public");
    }
  }

  private static void balancer(JsonNode balancer, String path, Problems problems) {
    AzureClusterSpecRules.name(balancer.path("name"), BALANCER, path + ".name", problems);
    if (!balancer.path("sku").asText("Standard").equals("Standard")) {
      problems.invalid(path + ".sku", balancer.path("sku"), "only Standard is supported");
    }
    if (!Set.of("Public", "Internal").contains(balancer.path("type").asText("Public"))) {
      problems.invalid(path + ".type", balancer.path("type"), "must be Public or Internal");
    }
    JsonNode idle = balancer.path("idleTimeoutInMinutes");
    if (idle.isInt() && (idle.asInt() < 4 || idle.asInt() > 30)) {
      problems.invalid(path + ".idleTimeoutInMinutes", idle, "must be between 4 and 30");
    }
    JsonNode zones = balancer.path("availabilityZones");
    Set<String> distinct = new HashSet<>();
    for (int i = 0; i < zones.size(); i++) {
      String zone = zones.get(i).asText();
      if (!ZONE.matcher(zone).matches() || !distinct.add(zone)) {
        problems.invalid(
            path + ".availabilityZones[" + i + "]", zone, "must be 1, 2 or 3, without duplicates");
      }
    }
  }

  /** Load balancers and their addresses may be added. Machines and rules use those that exist. */
  static void update(ObjectNode object, ObjectNode old, Problems problems) {
    for (String field : ALL) {
      String path = "spec.networkSpec." + field;
      if (Trees.at(old, path).isMissingNode()) {
        continue;
      }
      if (Trees.at(object, path).isMissingNode()) {
        problems.forbidden(path, "cannot be removed: machines use this load balancer");
        continue;
      }
      for (String fixed :
          List.of("name", "sku", "type", "availabilityZones", "idleTimeoutInMinutes")) {
        ChangedPaths.refuse(object, old, path + "." + fixed, problems);
      }
      boolean api = field.equals("apiServerLB");
      if (!api) {
        ChangedPaths.refuse(object, old, path + ".backendPool", problems);
      }
      // The user may correct an address that Azure has refused.
      if (api
          && !Trees.at(old, "status.ready").asBoolean()
          && AzureClusterRules.hasFailed(old, "load-balancer-apiserver")) {
        continue;
      }
      JsonNode after = Trees.at(object, path + ".frontendIPs");
      for (JsonNode before : Trees.at(old, path + ".frontendIPs")) {
        boolean fixed = !api || !before.path("privateIP").asText().isEmpty();
        if (fixed && after.valueStream().noneMatch(before::equals)) {
          problems.forbidden(
              path + ".frontendIPs",
              "the entry %s cannot be removed or changed".formatted(before.path("name").asText()));
        }
      }
    }
  }
}

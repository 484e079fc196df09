package io.clusterapi.model.infrastructure.aws.descriptor;

import static io.clusterapi.model.infrastructure.aws.descriptor.AWSClusterLimits.BALANCER;
import static io.clusterapi.model.infrastructure.aws.descriptor.AWSClusterLimits.VPC;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import java.util.List;

/** Rules for the subnets and the additional listeners of a load balancer. */
final class AWSBalancerPlacementRules {

  /** AWS takes 50 listeners, and the API has one of them. */
  private static final int MOST_LISTENERS = 49;

  private static final int MOST_SUBNETS = 20;

  private final String balancer;
  private final String listenersField;
  private final String subnetsField;

  /**
   * @param balancer its path within the spec, with a final dot
   */
  AWSBalancerPlacementRules(String balancer) {
    this.balancer = balancer;
    this.listenersField = balancer + "additionalListeners";
    this.subnetsField = balancer + "subnets";
  }

  void find(Findings found) {
    if (!found.text(balancer + "loadBalancerType").equals("nlb")) {
      found.refuse(
          "needs loadBalancerType nlb: set that type, or remove this field", listenersField);
    }
    if (found.at(listenersField).size() > MOST_LISTENERS
        || found.at(subnetsField).size() > MOST_SUBNETS) {
      found.add(
          balancer.substring(0, balancer.length() - 1),
          "may have at most %d additional listeners and %d subnets"
              .formatted(MOST_LISTENERS, MOST_SUBNETS));
      return;
    }
    found.at(listenersField).forEach(listener -> listener(found, listener));
    if (found.isFilled(VPC + "id") || !found.isFilled("network.subnets")) {
      return;
    }
    List<JsonNode> declared = found.at("network.subnets").findValues("id");
    found
        .at(subnetsField)
        .valueStream()
        .filter(id -> !declared.contains(id))
        .forEach(id ->
            found.add(
                subnetsField,
                id,
                "subnet %s is not among the subnets declared for the new VPC: use an id from spec.network.subnets"
                    .formatted(id.asText())));
  }

  private void listener(Findings found, JsonNode listener) {
    int port = listener.path("port").asInt();
    String field = listenersField + "[" + port + "].";
    int endpoint = found.at("controlPlaneEndpoint.port").asInt();
    // Without an endpoint, the Cluster has the port, and only the provider can compare.
    if (endpoint != 0 && port == endpoint) {
      found.add(
          field + "port",
          listener.path("port"),
          "the Kubernetes API already uses this port: choose another");
    }
    JsonNode checked = Trees.at(listener, "healthCheck.port");
    if (!checked.asText("").matches("|traffic-port|[1-9][0-9]{0,4}")) {
      found.add(
          field + "healthCheck.port",
          checked,
          "expected a port or traffic-port, found " + checked.asText());
    }
    if (!Trees.text(listener, "healthCheck.path").isEmpty()
        && !Trees.text(listener, "healthCheck.protocol").startsWith("HTTP")) {
      found.add(
          field + "healthCheck.path",
          Trees.at(listener, "healthCheck.path"),
          "a health check path requires the protocol HTTP or HTTPS: set the health check protocol"
              + " to one of these, or remove the path");
    }
    if (listener.path("targetGroupIPType").asText().equals("ipv6")
        && !found.at(VPC + "ipv6").isObject()) {
      found.add(
          field + "targetGroupIPType",
          listener.path("targetGroupIPType"),
          "the value ipv6 requires spec.network.vpc.ipv6: remove targetGroupIPType");
    }
  }

  /** Refuses the changes that an existing load balancer cannot follow. */
  void checkUpdate(JsonNode object, JsonNode old, Problems problems) {
    String status = balancer.equals(BALANCER) ? "apiServerElb" : "secondaryAPIServerELB";
    List<JsonNode> used =
        Trees.at(old, "status.networkStatus." + status + ".subnetIds").valueStream().toList();
    JsonNode subnets = Trees.at(object, "spec." + subnetsField);
    JsonNode before = Trees.at(old, "spec." + subnetsField);
    boolean changed = !subnets.equals(before) && !(subnets.isEmpty() && before.isEmpty());
    if (changed
        && !subnets.valueStream().map(id -> identifier(old, id)).toList().containsAll(used)) {
      problems.forbidden(
          "spec." + subnetsField,
          ("the load balancer already uses the subnets %s: keep them in this list, and add only"
                  + " subnets that are in other zones")
              .formatted(used));
    }
    for (JsonNode earlier : Trees.at(old, "spec." + listenersField)) {
      Trees.at(object, "spec." + listenersField)
          .valueStream()
          .filter(one -> one.path("port").asInt() == earlier.path("port").asInt())
          .filter(one -> !used.isEmpty() && isIpv4(one, object) != isIpv4(earlier, old))
          .forEach(one ->
              problems.forbidden(
                  "spec.%s[%s].targetGroupIPType".formatted(listenersField, one.path("port")),
                  "cannot be changed on an existing listener: remove the listener and apply, then add it"
                      + " again with the new value"));
    }
  }

  private static boolean isIpv4(JsonNode listener, JsonNode cluster) {
    return listener.path("targetGroupIPType").asText().equals("ipv4")
        || !Trees.at(cluster, "spec." + VPC + "ipv6").isObject();
  }

  /** A subnet of the provider's own VPC may be named by the {@code id} of its entry. */
  private static JsonNode identifier(JsonNode cluster, JsonNode id) {
    return Trees.at(cluster, "spec.network.subnets")
        .valueStream()
        .filter(subnet -> subnet.path("id").equals(id) && subnet.has("resourceID"))
        .map(subnet -> subnet.path("resourceID"))
        .findFirst()
        .orElse(id);
  }
}

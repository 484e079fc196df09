package io.clusterapi.simulator.azure;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.cloud.Strictness;
import io.clusterapi.simulator.http.CloudRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;

/** The actions that a call needs: one by its method and path, and one for each linked resource. */
final class RoleActions {
  private static final String GROUPS = "Microsoft.Resources/subscriptions/resourceGroups";
  private static final String ASSIGNMENTS = "Microsoft.Authorization/roleAssignments";

  /** By the last step of a linked resource's type, the verb that the link needs. */
  private static final Map<String, String> LINKS =
      Map.ofEntries(
          Map.entry("subnets", "join/action"),
          Map.entry("virtualnetworks", "join/action"),
          Map.entry("networksecuritygroups", "join/action"),
          Map.entry("routetables", "join/action"),
          Map.entry("natgateways", "join/action"),
          Map.entry("publicipaddresses", "join/action"),
          Map.entry("publicipprefixes", "join/action"),
          Map.entry("userassignedidentities", "assign/action"),
          Map.entry("proximityplacementgroups", "write"),
          Map.entry("networkinterfaces", "join/action"),
          Map.entry("backendaddresspools", "join/action"),
          Map.entry("frontendipconfigurations", "join/action"),
          Map.entry("inboundnatrules", "join/action"),
          Map.entry("availabilitysets", "write"),
          Map.entry("disks", "write"),
          Map.entry("diskencryptionsets", "read"),
          Map.entry("images", "read"),
          Map.entry("versions", "read"),
          Map.entry("capacityreservationgroups", "deploy/action"));

  /** AKS names other resources in these fields. */
  private static final List<String> ID_FIELDS =
      List.of(
          "vnetSubnetID",
          "podSubnetID",
          "nodePublicIPPrefixID",
          "diskEncryptionSetID",
          "proximityPlacementGroupID",
          "capacityReservationGroupID",
          "resourceId");

  private RoleActions() {}

  /** Refuses a call that the caller's role does not allow. */
  static void check(Strictness role, CloudRequest request, JsonNode body) {
    role.inspect(
        new Strictness.Request(request.method(), request.path(), request.query(), request.body()));
    String own = action(request);
    if (!role.allows(own)) {
      throw new ArmError(
          403,
          "AuthorizationFailed",
          "The client '%s' does not have authorization to perform action '%s' over scope '%s' or the scope is invalid."
              .formatted(AzureInventory.CLIENT, own, request.path()));
    }
    for (String linked : linked(request, body)) {
      if (!role.allows(linked)) {
        throw new ArmError(
            403,
            "LinkedAuthorizationFailed",
            "The client '%s' has permission to perform action '%s' on scope '%s'; however, it does not have permission to perform action(s) '%s' on the linked scope(s)."
                .formatted(AzureInventory.CLIENT, own, request.path(), linked));
      }
    }
  }

  private static String action(CloudRequest request) {
    String path = request.path();
    Matcher service = Registrations.PATH.matcher(path);
    if (service.matches()) {
      return service.group(3) == null
          ? "Microsoft.Resources/subscriptions/providers/read"
          : service.group(2) + "/register/action";
    }
    if (path.matches("/subscriptions/[^/]+/resourceGroups/[^/]+/resources")) {
      return GROUPS + "/resources/read";
    }
    String verb =
        switch (request.method()) {
          case "GET" -> "/read";
          case "DELETE" -> "/delete";
          case "POST" -> "/action";
          default -> "/write";
        };
    if (path.endsWith(ResourceTags.PATH)) {
      return "Microsoft.Resources/tags" + verb;
    }
    if (path.endsWith("/Microsoft.Authorization/permissions")) {
      return "Microsoft.Authorization/permissions" + verb;
    }
    if (path.contains("/providers/" + ASSIGNMENTS + "/")) {
      return ASSIGNMENTS + verb;
    }
    // The name of a POST's action stands where the type of a nested list would.
    return ArmId.parse(path).type().replace(ArmId.GROUPS, GROUPS) + verb;
  }

  private static List<String> linked(CloudRequest request, JsonNode body) {
    List<String> all = new ArrayList<>();
    List<String> ids = new ArrayList<>(References.in(body.path("properties"), request.path()));
    ID_FIELDS.forEach(field -> ids.addAll(body.findValuesAsText(field)));
    // AKS reports these addresses, and ignores them in a request.
    body.findValues("effectiveOutboundIPs")
        .forEach(list -> list.findValuesAsText("id").forEach(ids::remove));
    for (String id : ids) {
      String type = typeOf(id);
      String verb = LINKS.get(type.substring(type.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT));
      if (verb != null) {
        boolean peers = body.path("properties").has("remoteVirtualNetwork");
        all.add(type + "/" + (peers ? "peer/action" : verb));
      }
    }
    if (!body.at("/identity/userAssignedIdentities").isEmpty()) {
      all.add("Microsoft.ManagedIdentity/userAssignedIdentities/assign/action");
    }
    return all;
  }

  /** Empty for a malformed identifier, which the call itself refuses. */
  private static String typeOf(String id) {
    try {
      return ArmId.parse(id).type();
    } catch (ArmError _) {
      return "";
    }
  }
}

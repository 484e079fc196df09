package io.clusterapi.simulator.azure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;
import java.util.Optional;
import java.util.Set;

/** Azure's rules for resources in an edge zone: what works together is in the same one. */
final class EdgeZones {
  private static final String FIELD = "extendedLocation";

  /** Types whose subnets, addresses and interfaces have to be where they are. */
  private static final Set<AzureType> USERS =
      Set.of(AzureType.INTERFACE, AzureType.LOAD_BALANCER, AzureType.MACHINE);

  private static final Set<AzureType> USED =
      Set.of(AzureType.SUBNET, AzureType.PUBLIC_IP, AzureType.INTERFACE);

  private EdgeZones() {}

  static void check(ArmCall call, AzureType type, ObjectNode document, Optional<Resource> before) {
    String zone = zone(document);
    if (document.has(FIELD)) {
      String region = document.path("location").asText();
      if (!document.path(FIELD).path("type").asText().equals("EdgeZone")
          || !AzureInventory.isEdgeZone(zone, region)) {
        throw ArmError.invalid(
            "InvalidExtendedLocation",
            "The extended location '%s' is not available in location '%s'."
                .formatted(zone, region));
      }
      if (!document.path("zones").isEmpty() || document.path("properties").has("availabilitySet")) {
        throw ArmError.invalid(
            "InvalidParameter",
            "A resource in an extended location has neither zones nor an availability set.");
      }
    }
    if (before.filter(old -> !zone(old.shown()).equals(zone)).isPresent()) {
      throw new ArmError(
          409,
          "InvalidResourceLocation",
          "The resource '%s' already exists in another extended location."
              .formatted(call.id().name()));
    }
    if (USERS.contains(type)) {
      References.in(document.path("properties"), call.id().text())
          .forEach(id -> checkBeside(call, ArmId.parse(id), zone));
    }
  }

  private static void checkBeside(ArmCall call, ArmId used, String zone) {
    boolean elsewhere =
        AzureType.of(used.type())
            .filter(USED::contains)
            .flatMap(type -> call.find(type == AzureType.SUBNET ? used.parent() : used))
            .filter(found -> !zone(found.shown()).equals(zone))
            .isPresent();
    if (elsewhere) {
      throw ArmError.invalid(
          "ExtendedLocationMismatch",
          "Resource %s and %s are not in the same extended location."
              .formatted(call.id().name(), used.text()));
    }
  }

  private static String zone(JsonNode document) {
    return AzureInventory.region(document.path(FIELD).path("name").asText());
  }
}

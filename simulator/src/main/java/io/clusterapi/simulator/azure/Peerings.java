package io.clusterapi.simulator.azure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Peerings of virtual networks. Two that lead to each other's networks are connected. */
final class Peerings {
  private static final String STATE = "peeringState";
  private static final String DISCONNECTED = "Disconnected";

  private Peerings() {}

  static ObjectNode peering(ArmCall call, ObjectNode document, Optional<Resource> existing) {
    Resource local = call.parent();
    ObjectNode properties = NetworkShapes.properties(document);
    ArmId target = ArmId.parse(target(document));
    Resource remote = call.find(target).orElseThrow(() -> ArmError.notFound(target));
    if (properties.path("useRemoteGateways").asBoolean()) {
      throw ArmError.invalid(
          "RemoteVnetHasNoGateways",
          "Peering %s cannot use remote gateways, because %s has none."
              .formatted(call.id().name(), target.name()));
    }
    if (existing.isPresent()) {
      if (!target(existing.get().shown()).equals(target.key())) {
        throw ArmError.invalid(
            "ChangingRemoteVirtualNetworkNotAllowed",
            "The remote network of a peering cannot be changed.");
      }
      properties.put(STATE, state(existing.get()));
      return null;
    }
    if (ranges(local).anyMatch(one -> ranges(remote).anyMatch(one::overlaps))) {
      throw ArmError.invalid(
          "VnetAddressSpacesOverlap",
          "Virtual networks %s and %s cannot be peered because their address spaces overlap."
              .formatted(local.text("name"), target.name()));
    }
    if (between(call, call.id().parent(), target).isPresent()) {
      throw ArmError.invalid(
          "AnotherPeeringAlreadyReferencesRemoteVnet",
          "Another peering already references the remote network %s.".formatted(target.name()));
    }
    for (Resource sibling : call.children(call.id().parent(), AzureType.PEERING)) {
      boolean overlaps =
          call.find(ArmId.parse(target(sibling.shown()))).stream()
              .flatMap(Peerings::ranges)
              .anyMatch(one -> ranges(remote).anyMatch(one::overlaps));
      if (overlaps) {
        throw ArmError.invalid(
            "VnetAddressSpaceOverlapsWithAlreadyPeeredVnet",
            "The address space of %s overlaps with that of the network of peering %s."
                .formatted(target.name(), sibling.text("name")));
      }
    }
    Optional<Resource> counterpart = between(call, target, call.id().parent());
    if (counterpart.filter(other -> state(other).equals(DISCONNECTED)).isPresent()) {
      throw ArmError.invalid(
          "RemotePeeringIsDisconnected",
          "The remote peering %s is disconnected. Delete it and create it again."
              .formatted(counterpart.get().text("id")));
    }
    properties.put(STATE, counterpart.isPresent() ? "Connected" : "Initiated");
    counterpart.ifPresent(other -> setState(call, other, "Connected"));
    return null;
  }

  /** A network takes its peerings with it, and each peering leaves its counterpart disconnected. */
  static void removed(ArmCall call, Resource resource) {
    ArmId id = ArmId.parse(resource.text("id"));
    if (id.is(AzureType.NETWORK.arm())) {
      for (Resource peering : call.children(id, AzureType.PEERING)) {
        Records.delete(call, peering);
        removed(call, peering);
      }
    } else if (id.is(AzureType.PEERING.arm())) {
      between(call, ArmId.parse(target(resource.shown())), id.parent())
          .ifPresent(other -> setState(call, other, DISCONNECTED));
    }
  }

  private static Optional<Resource> between(ArmCall call, ArmId from, ArmId to) {
    return call.children(from, AzureType.PEERING).stream()
        .filter(one -> target(one.shown()).equals(to.key()))
        .findFirst();
  }

  private static String target(JsonNode peering) {
    return peering.at("/properties/remoteVirtualNetwork/id").asText().toLowerCase(Locale.ROOT);
  }

  private static String state(Resource peering) {
    return peering.shown().path("properties").path(STATE).asText();
  }

  private static void setState(ArmCall call, Resource peering, String state) {
    call.transaction()
        .put(peering.with(shown -> NetworkShapes.properties(shown).put(STATE, state)));
  }

  private static Stream<Ranges> ranges(Resource network) {
    return Documents.items(network.shown().at("/properties/addressSpace/addressPrefixes"))
        .map(prefix -> Ranges.parse(prefix.asText()));
  }
}

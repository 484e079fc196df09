package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Uni;
import java.util.Map;

/**
 * Drives a peering. It has no tags: it belongs to the cluster if the cluster owns its network, and
 * the peering leads to the declared network.
 *
 * <p>In a user's network it is only looked up: two clusters would share it, and the first deletion
 * would cut off the other.
 */
final class PeeringDriver extends DocumentDriver {
  private static final String TARGET = "/properties/remoteVirtualNetwork/id";

  PeeringDriver(ArmCalls calls, Absences absences) {
    super(calls, ArmType.PEERING, absences);
  }

  @Override
  protected boolean ours(PartTry attempt, ObjectNode found) {
    return !attempt.request().adopted() && mayUse(attempt, found);
  }

  /** The cluster's network holds the forward peering, and is the target of the reverse one. */
  @Override
  protected Uni<Boolean> isOfSuccessor(PartTry attempt, String id, ObjectNode found) {
    boolean forward = attempt.request().inputs().containsKey(PartKeys.KEY_NETWORK);
    return ours(attempt, found)
        ? isAnothers(
            attempt,
            ArmType.NETWORK,
            forward ? attempt.input(PartKeys.KEY_NETWORK) : found.at(TARGET).asText())
        : Uni.createFrom().item(false);
  }

  // Networks of one name in two resource groups want the same name for their peerings in a hub.
  @Override
  protected boolean mayUse(PartTry attempt, ObjectNode found) {
    return found.at(TARGET).asText().equalsIgnoreCase(kept(attempt).at(TARGET).asText());
  }

  /**
   * Azure disconnects a peering for good when its counterpart is deleted. It has to be replaced.
   */
  @Override
  protected Sighting judged(
      PartWatchRequest part, ObjectNode found, Map<String, String> attributes, boolean compare) {
    return compare && found.at("/properties/peeringState").asText().equals("Disconnected")
        ? Sighting.broken(
            part.id(),
            "Disconnected",
            "Peering %s is disconnected, because the matching peering in the remote virtual network was deleted"
                .formatted(part.id()))
        : super.judged(part, found, attributes, compare);
  }
}

package io.clusterapi.azure.cloud.aks;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.azure.cloud.aks.FoundAgentPool.Step;
import io.clusterapi.azure.planning.ScaleSet;
import io.clusterapi.azure.planning.aks.AgentPool;
import io.clusterapi.azure.planning.aks.AgentPoolDocument;
import io.clusterapi.azure.planning.aks.AgentPoolState;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Judges an observation of an agent pool.
 *
 * @param operation the provider's last operation on the pool; empty if it is unknown
 */
record AgentPoolSighting(PartWatchRequest part, FoundAgentPool found, JsonNode operation) {
  /** The attribute with the address of the provider's operation, until its end was seen. */
  static final String OPERATION = "operation";

  /** The attribute with the digest of that operation's request. */
  static final String SENT = "sent";

  private static final int LONGEST_CAUSE = 600;

  Sighting judge() {
    if (part.phase() == PartPhase.TERMINATING) {
      return hasFailed()
          ? Sighting.broken(part.id(), "ProvisioningFailed", describeFailure())
          : Sighting.of(part.id(), isResting() ? Presence.READY : Presence.PENDING, Map.of());
    }
    Map<String, String> attributes = new HashMap<>();
    if (found.hasMachines()) {
      attributes.put(AgentPoolState.ATTRIBUTE, Mapper.valueToTree(state()).toString());
    }
    Optional<AgentPool> wanted = ScaleSet.read(part.parameters(), AgentPool.class);
    if (!isResting() || wanted.isEmpty()) {
      return Sighting.of(part.id(), Presence.PENDING, attributes);
    }
    Optional<Step> step = found.next(wanted.get(), List.of());
    attributes.put(OPERATION, "");
    attributes.put(SENT, "");
    attributes.put(AgentPoolState.PROBLEM, describeProblem(wanted.get(), step.isPresent()));
    // A call that had no effect is repeated by the next observation, an interval later.
    boolean due =
        step.filter(next -> !hasFailed() && !next.digest().equals(known(SENT))).isPresent();
    if (due && !found.takesWrites()) {
      return Sighting.of(part.id(), Presence.PENDING, attributes);
    }
    return new Sighting(part.id(), Presence.READY, attributes, due, null, null);
  }

  private String known(String attribute) {
    return part.attributes().getOrDefault(attribute, "");
  }

  private boolean isResting() {
    return FoundAgentPool.isAtRest(found.profile())
        && !operation.path("status").asText().equals("InProgress");
  }

  /** A successful operation may carry an error too. */
  private boolean hasFailed() {
    return Set.of("Failed", "Canceled").contains(operation.path("status").asText());
  }

  /**
   * AKS may show the new version from the start of an upgrade, and its count lags behind its
   * autoscaler.
   */
  private AgentPoolState state() {
    boolean succeeded = isResting() && found.state().equals("Succeeded");
    JsonNode profile = found.profile();
    boolean keepsSurplus = profile.path("scaleDownMode").asText().equals("Deallocate");
    return new AgentPoolState(
        succeeded && AgentPool.hasAutoscaler(profile) && !keepsSurplus
            ? found.members().size()
            : found.count(),
        AgentPoolState.of(part.attributes())
            .filter(_ -> !succeeded)
            .map(AgentPoolState::version)
            .orElse(AgentPoolDocument.runningVersion(profile)),
        found.state().startsWith("Upgrading"),
        profile.path("availabilityZones").valueStream().map(JsonNode::asText).sorted().toList(),
        AgentPool.isSystem(profile) ? found.systemPools() : List.of(),
        found.members());
  }

  /** A cause stays until the pool needs no further call. */
  private String describeProblem(AgentPool wanted, boolean unfinished) {
    String name = AgentPool.nameOf(part.id());
    if (found.staysStopped(wanted)) {
      return "Agent pool %s or its AKS cluster is stopped. Start the pool or the cluster in Azure"
          .formatted(name);
    }
    if (!unfinished) {
      return found.needsSpare(wanted) && AgentPool.hasAutoscaler(found.profile())
          ? ("AKS does not delete the last machine of System pool %s until the pool's autoscaler adds"
                  + " another machine. If this persists, raise the autoscaler's limits")
              .formatted(name)
          : "";
    }
    String before = known(AgentPoolState.PROBLEM);
    return hasFailed() || (before.isEmpty() && found.state().equals("Failed"))
        ? describeFailure()
        : before;
  }

  private String describeFailure() {
    JsonNode error = operation.path("error");
    String cause =
        hasFailed() && error.isObject()
            ? CloudFailure.withoutRequestIds(
                error.path("code").asText() + ": " + error.path("message").asText())
            : "See the Azure activity log for the cause";
    return "The last operation of agent pool %s has failed, and the provider will try again. %s"
        .formatted(
            AgentPool.nameOf(part.id()),
            cause.substring(0, Math.min(cause.length(), LONGEST_CAUSE)));
  }
}

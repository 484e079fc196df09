package io.clusterapi.azure.cloud.aks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.azure.planning.PoolParts;
import io.clusterapi.azure.planning.aks.AgentPool;
import io.clusterapi.azure.planning.aks.AgentPoolDocument;
import io.clusterapi.azure.planning.aks.AgentPoolState.Member;
import io.clusterapi.planning.ChildNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An agent pool as AKS shows it, and the next step towards the wanted pool.
 *
 * @param cluster the properties of its cluster
 * @param profile its entry in them
 */
public record FoundAgentPool(JsonNode cluster, ObjectNode profile, List<Member> members) {
  private static final Set<String> AT_REST = Set.of("Succeeded", "Failed", "Canceled");
  private static final Pattern INSTANCE =
      Pattern.compile(
          "(?i)/subscriptions/([^/]+)/resourceGroups/([^/]+)/.*/virtualMachineScaleSets/([^/]+)/virtualMachines/([^/]+)");

  /** One call: the deletion of some machines, or a write of the pool. */
  record Step(boolean deletesMachines, ObjectNode body) {
    String digest() {
      return ChildNames.token(body.toString());
    }
  }

  /** The pool in a cluster's document, without its machines. */
  public static Optional<FoundAgentPool> in(JsonNode cluster, String id) {
    return cluster
        .at("/properties/agentPoolProfiles")
        .valueStream()
        .filter(profile -> profile.path("name").asText().equalsIgnoreCase(AgentPool.nameOf(id)))
        .findFirst()
        .map(profile ->
            new FoundAgentPool(cluster.get("properties"), (ObjectNode) profile, List.of()));
  }

  /** With the entries of the pool's list of machines. */
  public FoundAgentPool with(List<ObjectNode> machines) {
    return new FoundAgentPool(
        cluster,
        profile,
        machines.stream()
            .flatMap(machine -> readMember(machine).stream())
            .sorted(Comparator.comparing(Member::providerId))
            .toList());
  }

  /** Spells the provider ID as the Node does. Empty while the machine has no instance. */
  private static Optional<Member> readMember(ObjectNode machine) {
    return Optional.of(INSTANCE.matcher(machine.at("/properties/resourceId").asText()))
        .filter(Matcher::matches)
        .map(id ->
            new Member(
                machine.path("name").asText(),
                PoolParts.providerId(
                    ArmType.SCALE_SET.id(id.group(1), id.group(2), id.group(3)), id.group(4)),
                machine.at("/properties/network/ipAddresses").findValuesAsText("ip").stream()
                    .limit(2)
                    .toList()));
  }

  boolean belongsTo(String mark) {
    return mark.equals(profile.path("tags").path(AzureTags.OWNER_UID).asText());
  }

  String state() {
    return stateOf(profile);
  }

  int count() {
    return profile.path("count").asInt();
  }

  private static String stateOf(JsonNode properties) {
    return properties.path("provisioningState").asText();
  }

  static boolean isAtRest(JsonNode properties) {
    return AT_REST.contains(stateOf(properties));
  }

  private static boolean isStopped(JsonNode properties) {
    return properties.at("/powerState/code").asText().equals("Stopped");
  }

  /** A stopped pool shows the count 0, which is no reason to scale it. */
  boolean staysStopped(AgentPool wanted) {
    return isStopped(cluster)
        || (isStopped(profile) && !wanted.body().path("properties").has("powerState"));
  }

  boolean takesWrites() {
    return isAtRest(cluster) && isAtRest(profile);
  }

  /** A pool that AKS still creates may yet fail, so its machines do not count. */
  boolean hasMachines() {
    return !state().equals("Creating") && !state().equals("Deleting");
  }

  /** The System pools that can run the cluster's own Pods. */
  List<String> systemPools() {
    return cluster
        .path("agentPoolProfiles")
        .valueStream()
        .filter(AgentPool::isSystem)
        .filter(pool ->
            pool == profile || !Set.of("Creating", "Deleting", "Failed").contains(stateOf(pool)))
        .map(pool -> pool.path("name").asText())
        .sorted()
        .toList();
  }

  private List<String> releasedNames(AgentPool wanted) {
    Set<String> released = Set.copyOf(wanted.released());
    return members.stream()
        .filter(member -> released.contains(member.providerId()))
        .map(Member::name)
        .toList();
  }

  /** Whether the release would empty a System pool, which AKS refuses. */
  boolean needsSpare(AgentPool wanted) {
    return AgentPool.isSystem(profile)
        && !members.isEmpty()
        && releasedNames(wanted).size() == members.size();
  }

  /**
   * Releases come first, so a write that AKS refuses holds none back. A write repairs a failed
   * pool.
   */
  Optional<Step> next(AgentPool wanted, List<String> removed) {
    if (staysStopped(wanted)) {
      return Optional.empty();
    }
    if (!releasedNames(wanted).isEmpty() && !needsSpare(wanted)) {
      ObjectNode body = profile.objectNode();
      releasedNames(wanted).forEach(body.putArray("machineNames")::add);
      return Optional.of(new Step(true, body));
    }
    AgentPoolDocument document = document(wanted);
    return document.differs() || state().equals("Failed") || stillHas(wanted, removed)
        ? Optional.of(new Step(false, document.next(removed)))
        : Optional.empty();
  }

  /** Whether only these paths tell that a value must go. */
  boolean stillHas(AgentPool wanted, List<String> removed) {
    return !removed.isEmpty()
        && !document(wanted).next(removed).equals(document(wanted).next(List.of()));
  }

  private AgentPoolDocument document(AgentPool wanted) {
    return new AgentPoolDocument(profile, wanted, target(wanted));
  }

  private int target(AgentPool wanted) {
    if (needsSpare(wanted)) {
      return Math.max(count(), members.size() + 1);
    }
    // Azure may give a free number to a new instance, which would then count as released.
    return wanted.autoscaled() || !wanted.released().isEmpty() ? count() : wanted.count();
  }
}

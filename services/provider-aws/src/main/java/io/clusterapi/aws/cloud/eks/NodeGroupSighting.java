package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.instance.ScalingGroupDriver;
import io.clusterapi.aws.planning.NodeGroupParams;
import io.clusterapi.aws.planning.NodeGroupParams.Node;
import io.clusterapi.aws.planning.NodeGroupParams.State;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.autoscaling.model.LaunchTemplateSpecification;
import software.amazon.awssdk.services.eks.model.Nodegroup;
import software.amazon.awssdk.services.eks.model.NodegroupStatus;
import software.amazon.awssdk.services.eks.model.Update;
import software.amazon.awssdk.services.eks.model.UpdateStatus;

/**
 * Judges what AWS says of a node group.
 *
 * @param groups its Auto Scaling groups
 * @param members their instances
 * @param update the last one that the provider began, if EKS tells of it
 */
record NodeGroupSighting(
    Nodegroup found,
    List<AutoScalingGroup> groups,
    List<PoolParams.Member> members,
    Optional<Update> update) {

  /** EKS takes an update only in these states. */
  static boolean isAtRest(Nodegroup group) {
    return group.status() == NodegroupStatus.ACTIVE || group.status() == NodegroupStatus.DEGRADED;
  }

  static boolean hasFailed(Nodegroup group) {
    return group.status() == NodegroupStatus.CREATE_FAILED
        || group.status() == NodegroupStatus.DELETE_FAILED;
  }

  static String describeHealth(Nodegroup group) {
    return "Node group %s is %s".formatted(group.nodegroupName(), group.statusAsString())
        + Stream.ofNullable(group.health())
            .flatMap(health -> health.issues().stream())
            .map(issue -> ": %s (%s)".formatted(issue.message(), issue.codeAsString()))
            .limit(3)
            .collect(Collectors.joining());
  }

  static Optional<State> findLastState(PartWatchRequest part) {
    return PoolParams.read(part.attributes().getOrDefault(NodeGroupParams.STATE, ""), State.class);
  }

  Sighting judge(PartWatchRequest part, NodeGroupParams wanted) {
    Optional<State> before = findLastState(part);
    // The group stays ACTIVE for a moment after an update has begun.
    boolean resting =
        isAtRest(found)
            && update.filter(last -> last.status() == UpdateStatus.IN_PROGRESS).isEmpty();
    boolean differs =
        NodeGroupRequests.configUpdate(found, wanted).isPresent()
            || NodeGroupRequests.versionUpdate(found, wanted).isPresent();
    Optional<Update> failed =
        update.filter(last ->
            differs
                && (last.status() == UpdateStatus.FAILED
                    || last.status() == UpdateStatus.CANCELLED));
    // A failure is shown first. The next observation, an interval later, tries again.
    boolean freshFailure =
        failed.isPresent() && !failed.map(Update::id).equals(before.map(State::failedUpdate));
    boolean releasing =
        NodeGroupRequests.hasCapacity(found, wanted.config())
            && groups.stream()
                .anyMatch(
                    group -> !ScalingGroupDriver.released(group, wanted.released()).isEmpty());
    boolean untagged =
        groups.stream().anyMatch(group -> !NodeGroupTags.findMissing(group, wanted).isEmpty());
    boolean drifted =
        (resting && differs && !freshFailure)
            || ((releasing || untagged) && found.status() != NodegroupStatus.DELETING);
    int capacity = found.scalingConfig().desiredSize();
    boolean steady =
        resting
            && members.size() == capacity
            && members.stream()
                .allMatch(member -> member.state().equals("running") && !member.terminating());
    String problem =
        found.status() == NodegroupStatus.DEGRADED
            ? describeHealth(found)
            : failed.map(this::describeFailure).orElse(null);
    State state =
        new State(
            found.statusAsString(),
            capacity,
            nodes(before, wanted, resting),
            problem,
            failed.map(Update::id).orElse(null));
    // The observer passes on the drift of ready parts only.
    return new Sighting(
        part.id(),
        steady || drifted || (resting && problem != null) ? Presence.READY : Presence.PENDING,
        Map.of(NodeGroupParams.STATE, Mapper.valueToTree(state).toString()),
        drifted,
        null,
        null);
  }

  private String describeFailure(Update failed) {
    return "The update %s of node group %s has failed, and will be tried again"
            .formatted(failed.id(), found.nodegroupName())
        + failed.errors().stream()
            .map(error -> ": %s (%s)".formatted(error.errorMessage(), error.errorCodeAsString()))
            .limit(3)
            .collect(Collectors.joining());
  }

  /** EKS names only the group's version. In a rollout, new instances have the requested one. */
  private List<Node> nodes(Optional<State> before, NodeGroupParams wanted, boolean resting) {
    Map<String, String> versions = new HashMap<>();
    before.ifPresent(
        state -> state.nodes().forEach(node -> versions.put(node.member().id(), node.version())));
    Set<String> outdated =
        groups.stream().flatMap(NodeGroupSighting::outdated).collect(Collectors.toSet());
    String coming = Objects.requireNonNullElse(wanted.release().version(), found.version());
    return members.stream()
        .map(member -> {
          boolean old = outdated.contains(member.id());
          return new Node(
              member,
              resting && outdated.isEmpty()
                  ? found.version()
                  : versions.getOrDefault(member.id(), old ? found.version() : coming),
              old);
        })
        .toList();
  }

  private static Stream<String> outdated(AutoScalingGroup group) {
    LaunchTemplateSpecification current =
        group.mixedInstancesPolicy() == null
            ? group.launchTemplate()
            : group.mixedInstancesPolicy().launchTemplate().launchTemplateSpecification();
    return group.instances().stream()
        .filter(instance ->
            current != null
                && instance.launchTemplate() != null
                && !current.version().equals(instance.launchTemplate().version()))
        .map(instance -> instance.instanceId());
  }
}

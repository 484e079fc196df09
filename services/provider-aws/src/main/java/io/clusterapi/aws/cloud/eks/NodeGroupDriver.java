package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.instance.ScalingGroupDriver;
import io.clusterapi.aws.cloud.instance.ScalingGroupStates;
import io.clusterapi.aws.planning.NodeGroupParams;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.CloudResource;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.eks.model.Nodegroup;
import software.amazon.awssdk.services.eks.model.NodegroupStatus;
import software.amazon.awssdk.services.eks.model.Update;

/**
 * Keeps an EKS node group. EKS takes one update at a time: the driver begins the next one, and the
 * observer reports a drift when that has ended and more is to do. The identifier is the ARN.
 */
final class NodeGroupDriver extends EksDriver {
  private final ScalingGroupDriver scaling;
  private final ScalingGroupStates states;

  NodeGroupDriver(AwsCalls calls) {
    super(calls);
    this.scaling = new ScalingGroupDriver(calls);
    this.states = new ScalingGroupStates(calls);
  }

  @Override
  public String kind() {
    return NodeGroupParams.KIND;
  }

  /** The health of Machines depends on it. */
  @Override
  public int intervalsPerObservation() {
    return 1;
  }

  private Uni<Nodegroup> describe(Account account, NodeGroupParams group) {
    return calls
        .eks(
            account,
            AwsCalls.READ,
            "DescribeNodegroup " + group.name(),
            eks ->
                eks.describeNodegroup(
                    r -> r.clusterName(group.cluster()).nodegroupName(group.name())))
        .map(answer -> answer.nodegroup());
  }

  /** Fails as for an unknown group if another one has taken the name. */
  private Uni<Nodegroup> describe(Account account, NodeGroupParams group, String arn) {
    return describe(account, group)
        .invoke(found -> {
          if (!found.nodegroupArn().equals(arn)) {
            throw AwsFailures.exception(
                Category.NOT_FOUND, "Node group " + arn + " was not found in AWS");
          }
        });
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return LimitedCalls.absentIfUnknown(
            describe(attempt.account(), attempt.parameters(NodeGroupParams.class)))
        .map(found ->
            Optional.ofNullable(found)
                .filter(group -> isMine(group.tags(), attempt))
                .map(Nodegroup::nodegroupArn));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    NodeGroupParams wanted = attempt.parameters(NodeGroupParams.class);
    return calls
        .eks(
            attempt.account(),
            AwsCalls.CREATE,
            "CreateNodegroup " + wanted.name() + " (spec.eksNodegroupName)",
            eks ->
                eks.createNodegroup(
                    NodeGroupRequests.creation(wanted, attempt.input(wanted.role()))))
        .map(answer -> answer.nodegroup().nodegroupArn());
  }

  /** The capacity comes before a release, or AWS would replace an instance that leaves for good. */
  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    NodeGroupParams wanted = attempt.parameters(NodeGroupParams.class);
    Account account = attempt.account();
    return describe(account, wanted, id)
        .call(found -> tag(calls, attempt, id, found.tags(), wanted.tags()))
        .call(found -> release(account, found, wanted))
        .flatMap(found ->
            beginUpdate(account, found, wanted).call(() -> tagGroups(attempt, found, wanted)))
        .map(update ->
            PartOutcome.pending(
                id, update == null ? Map.of() : Map.of(NodeGroupParams.UPDATE, update.id())));
  }

  /** It comes last, so that a tag that Auto Scaling refuses holds no update back. */
  private Uni<?> tagGroups(PartTry attempt, Nodegroup found, NodeGroupParams wanted) {
    return groups(attempt.account(), found)
        .call(groups -> NodeGroupTags.apply(calls, attempt, groups, wanted));
  }

  private Uni<Void> release(Account account, Nodegroup found, NodeGroupParams wanted) {
    return wanted.released().isEmpty() || !NodeGroupRequests.hasCapacity(found, wanted.config())
        ? Uni.createFrom().voidItem()
        : groups(account, found)
            .flatMap(groups ->
                scaling.terminate(
                    account,
                    groups.stream()
                        .flatMap(
                            group -> ScalingGroupDriver.released(group, wanted.released()).stream())
                        .toList()));
  }

  /** The size goes first, since a rollout takes long. Null if no update was begun. */
  private Uni<Update> beginUpdate(Account account, Nodegroup found, NodeGroupParams wanted) {
    if (!NodeGroupSighting.isAtRest(found)) {
      return Uni.createFrom().nullItem();
    }
    return NodeGroupRequests.configUpdate(found, wanted)
        .map(request ->
            calls
                .eks(
                    account,
                    AwsCalls.CREATE,
                    "UpdateNodegroupConfig " + wanted.name(),
                    eks -> eks.updateNodegroupConfig(request))
                .map(answer -> answer.update()))
        .or(() ->
            NodeGroupRequests.versionUpdate(found, wanted)
                .map(request ->
                    calls
                        .eks(
                            account,
                            AwsCalls.CREATE,
                            "UpdateNodegroupVersion " + wanted.name(),
                            eks -> eks.updateNodegroupVersion(request))
                        .map(answer -> answer.update())))
        .orElseGet(() -> Uni.createFrom().nullItem());
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    NodeGroupParams group = attempt.parameters(NodeGroupParams.class);
    return describe(attempt.account(), group, id)
        .call(found ->
            found.status() == NodegroupStatus.DELETING
                ? Uni.createFrom().voidItem()
                : calls.eks(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "DeleteNodegroup " + group.name(),
                    eks ->
                        eks.deleteNodegroup(
                            r -> r.clusterName(group.cluster()).nodegroupName(group.name()))))
        .replaceWith(PartOutcome.going(id));
  }

  @Override
  protected Uni<Sighting> sight(Account account, PartWatchRequest part) {
    NodeGroupParams wanted = AwsCalls.applied(part, NodeGroupParams.class).orElseThrow();
    List<PoolParams.Member> known =
        NodeGroupSighting.findLastState(part).stream()
            .flatMap(state -> state.nodes().stream())
            .map(NodeGroupParams.Node::member)
            .toList();
    // The update is read first: the group is then at least as new as its state.
    return lastUpdate(account, part, wanted)
        .flatMap(update ->
            describe(account, wanted, part.id())
                .flatMap(found -> {
                  if (NodeGroupSighting.hasFailed(found)) {
                    return Uni.createFrom()
                        .item(
                            Sighting.broken(
                                part.id(),
                                "NodegroupFailed",
                                NodeGroupSighting.describeHealth(found)));
                  }
                  return groups(account, found)
                      .flatMap(groups ->
                          states
                              .read(account, groups, known)
                              .map(read ->
                                  new NodeGroupSighting(
                                          found,
                                          groups,
                                          new TreeMap<>(read)
                                              .values().stream()
                                                  .flatMap(state -> state.members().stream())
                                                  .toList(),
                                          update)
                                      .judge(part, wanted)));
                }));
  }

  /** Upstream's IAM policy does not allow this call, so its failure only leaves the update out. */
  private Uni<Optional<Update>> lastUpdate(
      Account account, PartWatchRequest part, NodeGroupParams group) {
    String id = part.attributes().get(NodeGroupParams.UPDATE);
    return id == null
        ? Uni.createFrom().item(Optional.empty())
        : calls
            .eks(
                account,
                AwsCalls.READ,
                "DescribeUpdate of " + group.name(),
                eks ->
                    eks.describeUpdate(
                        r -> r.name(group.cluster()).nodegroupName(group.name()).updateId(id)))
            .map(answer -> Optional.ofNullable(answer.update()))
            .onFailure(CloudException.class)
            .recoverWithItem(Optional.empty());
  }

  /** Without names, Auto Scaling would describe all groups of the account. */
  private Uni<List<AutoScalingGroup>> groups(Account account, Nodegroup found) {
    List<String> names = groupNames(found);
    return names.isEmpty() ? Uni.createFrom().item(List.of()) : scaling.describe(account, names);
  }

  private static List<String> groupNames(Nodegroup found) {
    return Stream.ofNullable(found.resources())
        .flatMap(resources -> resources.autoScalingGroups().stream())
        .map(group -> group.name())
        .toList();
  }

  /** EKS deletes the Auto Scaling groups that it has created. */
  @Override
  public Uni<Collateral> collateral(PartTry attempt, String id) {
    return describe(attempt.account(), attempt.parameters(NodeGroupParams.class), id)
        .map(found ->
            groupNames(found).stream()
                .map(name -> new CloudResource(PartKinds.SCALING_GROUP, name, ""))
                .toList())
        .map(groups -> Collateral.of(groups, List.of()));
  }
}

package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.AwsNames;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartDriver.Uniqueness;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.autoscaling.model.Instance;
import software.amazon.awssdk.services.autoscaling.model.LaunchTemplateOverrides;
import software.amazon.awssdk.services.autoscaling.model.LaunchTemplateSpecification;
import software.amazon.awssdk.services.autoscaling.model.MixedInstancesPolicy;
import software.amazon.awssdk.services.autoscaling.model.Tag;

/**
 * Keeps an Auto Scaling group. Its instances are protected from scale-in, so a lower capacity ends
 * none. A released instance is terminated without changing the capacity. So every call may be
 * repeated, and no Node ends before its drain.
 */
public final class ScalingGroupDriver implements PartDriver {
  /** It would add instances for the balance of the zones, and could not end the protected ones. */
  private static final String REBALANCING = "AZRebalance";

  private static final String LATEST = "$Latest";

  private final AwsCalls calls;
  private final ScalingGroupStates states;
  private final LifecycleHooks hooks;

  public ScalingGroupDriver(AwsCalls calls) {
    this.calls = calls;
    this.states = new ScalingGroupStates(calls);
    this.hooks = new LifecycleHooks(calls);
  }

  @Override
  public String kind() {
    return PartKinds.SCALING_GROUP;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  /** Only hooks are compared, so a group without them scales without a wait. */
  @Override
  public boolean comparesWithLateReads(PartTry attempt) {
    return attempt.parameters(PoolParams.ScalingGroup.class).hooks() != null;
  }

  /** One page of DescribeAutoScalingGroups. */
  @Override
  public int batch() {
    return 50;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return describe(
            attempt.account(), List.of(attempt.parameters(PoolParams.ScalingGroup.class).name()))
        .map(found ->
            found.stream()
                .filter(group -> attempt.owner().mark().equals(tags(group).get(AwsTags.OWNER_UID)))
                .map(AutoScalingGroup::autoScalingGroupName)
                .findFirst());
  }

  public Uni<List<AutoScalingGroup>> describe(Account account, List<String> names) {
    return calls
        .autoScaling(
            account,
            AwsCalls.READ,
            "DescribeAutoScalingGroups",
            client -> client.describeAutoScalingGroups(r -> r.autoScalingGroupNames(names)))
        .map(answer -> answer.autoScalingGroups());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    PoolParams.ScalingGroup wanted = attempt.parameters(PoolParams.ScalingGroup.class);
    if (wanted.subnets().isEmpty()) {
      throw AwsFailures.exception(
          Category.NOT_YET,
          "The cluster has no subnet for this pool: configure the pool to use only availability"
              + " zones in which the AWSCluster has subnets");
    }
    return calls
        .autoScaling(
            attempt.account(),
            AwsCalls.CREATE,
            "CreateAutoScalingGroup " + wanted.name(),
            client ->
                client.createAutoScalingGroup(r ->
                    r.autoScalingGroupName(wanted.name())
                        .launchTemplate(wanted.mixed() == null ? template(attempt) : null)
                        .mixedInstancesPolicy(policy(attempt, wanted.mixed()))
                        .minSize(wanted.minSize())
                        .maxSize(wanted.maxSize())
                        .desiredCapacity(wanted.capacity())
                        .vpcZoneIdentifier(String.join(",", wanted.subnets()))
                        .defaultCooldown(wanted.coolDown())
                        .defaultInstanceWarmup(wanted.warmup())
                        .newInstancesProtectedFromScaleIn(true)
                        .lifecycleHookSpecificationList(LifecycleHooks.specifications(wanted))
                        .tags(tags(wanted))))
        .replaceWith(wanted.name());
  }

  /**
   * The capacity comes first, or AWS would replace an instance that leaves for good. Hooks and tags
   * come last, so that a refusal of them holds back no instance. The observer lists the instances.
   */
  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String name) {
    PoolParams.ScalingGroup wanted = attempt.parameters(PoolParams.ScalingGroup.class);
    Account account = attempt.account();
    return describe(account, List.of(name))
        .map(found ->
            found.stream()
                .findFirst()
                .orElseThrow(() ->
                    AwsFailures.exception(
                        Category.NOT_FOUND,
                        "Auto Scaling group " + name + " was not found in AWS")))
        .flatMap(group ->
            update(attempt, wanted)
                .flatMap(_ -> suspendRebalancing(account, group))
                .flatMap(_ -> terminate(account, released(group, wanted.released())))
                .flatMap(_ -> hooks.apply(account, wanted))
                .flatMap(_ -> untag(account, name, attempt.removedTags()))
                .flatMap(_ -> tag(attempt, group, wanted)))
        .replaceWith(PartOutcome.pending(name, LifecycleHooks.attributes(wanted)));
  }

  private Uni<Void> update(PartTry attempt, PoolParams.ScalingGroup wanted) {
    return calls
        .autoScaling(
            attempt.account(),
            AwsCalls.WRITE,
            "UpdateAutoScalingGroup " + wanted.name(),
            client ->
                client.updateAutoScalingGroup(r ->
                    r.autoScalingGroupName(wanted.name())
                        .launchTemplate(wanted.mixed() == null ? template(attempt) : null)
                        .mixedInstancesPolicy(policy(attempt, wanted.mixed()))
                        .minSize(wanted.minSize())
                        .maxSize(wanted.maxSize())
                        .desiredCapacity(wanted.autoscaled() ? null : wanted.capacity())
                        .vpcZoneIdentifier(
                            wanted.subnets().isEmpty() ? null : String.join(",", wanted.subnets()))
                        .defaultCooldown(wanted.coolDown())
                        .defaultInstanceWarmup(wanted.warmup())
                        .newInstancesProtectedFromScaleIn(true)))
        .replaceWithVoid();
  }

  private Uni<Void> suspendRebalancing(Account account, AutoScalingGroup group) {
    String name = group.autoScalingGroupName();
    return group.suspendedProcesses().stream()
            .anyMatch(process -> process.processName().equals(REBALANCING))
        ? Uni.createFrom().voidItem()
        : calls
            .autoScaling(
                account,
                AwsCalls.WRITE,
                "SuspendProcesses of " + name,
                client ->
                    client.suspendProcesses(
                        r -> r.autoScalingGroupName(name).scalingProcesses(REBALANCING)))
            .replaceWithVoid();
  }

  private Uni<Void> untag(Account account, String group, List<String> keys) {
    List<Tag> tags = keys.stream().map(key -> tagOf(group, key).build()).toList();
    return tags.isEmpty()
        ? Uni.createFrom().voidItem()
        : calls
            .autoScaling(
                account,
                AwsCalls.WRITE,
                "DeleteTags of " + group,
                client -> client.deleteTags(r -> r.tags(tags)))
            .replaceWithVoid();
  }

  /** An update always writes: a late read may show a value that has changed since. */
  private Uni<Void> tag(PartTry attempt, AutoScalingGroup group, PoolParams.ScalingGroup wanted) {
    return attempt.request().verb() == Verb.ENSURE
            && tags(group).entrySet().containsAll(wanted.tags().entrySet())
        ? Uni.createFrom().voidItem()
        : calls
            .autoScaling(
                attempt.account(),
                AwsCalls.WRITE,
                "CreateOrUpdateTags of " + wanted.name(),
                client -> client.createOrUpdateTags(r -> r.tags(tags(wanted))))
            .replaceWithVoid();
  }

  /** Only members of this group: a user can write any providerID into a Machine. */
  public static List<String> released(AutoScalingGroup group, List<String> providerIds) {
    Set<String> released = Set.copyOf(providerIds);
    return group.instances().stream()
        .filter(member ->
            !ScalingGroupStates.isTerminating(member)
                && released.contains(
                    AwsNames.providerId(member.availabilityZone(), member.instanceId())))
        .map(Instance::instanceId)
        .toList();
  }

  public Uni<Void> terminate(Account account, List<String> ids) {
    return Multi.createFrom()
        .iterable(ids)
        .onItem()
        .transformToUniAndConcatenate(id ->
            calls
                .autoScaling(
                    account,
                    AwsCalls.WRITE,
                    "TerminateInstanceInAutoScalingGroup " + id,
                    client ->
                        client.terminateInstanceInAutoScalingGroup(
                            r -> r.instanceId(id).shouldDecrementDesiredCapacity(false)))
                .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
                .recoverWithNull())
        .onItem()
        .ignoreAsUni();
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String name) {
    return calls
        .autoScaling(
            attempt.account(),
            AwsCalls.WRITE,
            "DeleteAutoScalingGroup " + name,
            client ->
                client.deleteAutoScalingGroup(r -> r.autoScalingGroupName(name).forceDelete(true)))
        .map(_ -> PartOutcome.going(name));
  }

  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return describe(account, parts.stream().map(PartWatchRequest::id).toList())
        .flatMap(groups ->
            states
                .read(account, groups, findKnownMembers(parts))
                .map(found ->
                    parts.stream()
                        .map(part ->
                            groups.stream()
                                .filter(group -> group.autoScalingGroupName().equals(part.id()))
                                .findFirst()
                                .map(group -> sighting(part, group, found.get(part.id())))
                                .orElseGet(
                                    () -> Sighting.of(part.id(), Presence.UNKNOWN, Map.of())))
                        .toList()));
  }

  private static List<PoolParams.Member> findKnownMembers(List<PartWatchRequest> parts) {
    return parts.stream()
        .map(part -> part.attributes().getOrDefault(PoolParams.STATE, ""))
        .flatMap(json -> PoolParams.read(json, PoolParams.GroupState.class).stream())
        .flatMap(state -> state.members().stream())
        .toList();
  }

  /**
   * A group is pending, and is observed often, until it has as many running instances as it wants.
   */
  private static Sighting sighting(
      PartWatchRequest part, AutoScalingGroup group, PoolParams.GroupState state) {
    boolean deleting = group.status() != null;
    boolean steady =
        !deleting
            && state.members().size() == state.capacity()
            && state.members().stream()
                .allMatch(member -> member.state().equals("running") && !member.terminating());
    boolean drifted =
        !deleting
            && AwsCalls.applied(part, PoolParams.ScalingGroup.class)
                .filter(wanted -> differs(group, wanted))
                .isPresent();
    // The observer passes on the drift of ready parts only.
    return new Sighting(
        part.id(),
        steady || drifted ? Presence.READY : Presence.PENDING,
        Map.of(PoolParams.STATE, Mapper.valueToTree(state).toString()),
        drifted,
        null,
        null);
  }

  private static boolean differs(AutoScalingGroup group, PoolParams.ScalingGroup wanted) {
    return group.minSize() != wanted.minSize()
        || group.maxSize() != wanted.maxSize()
        || (!wanted.autoscaled() && group.desiredCapacity() != wanted.capacity())
        || !Boolean.TRUE.equals(group.newInstancesProtectedFromScaleIn())
        || !released(group, wanted.released()).isEmpty();
  }

  private static LaunchTemplateSpecification template(PartTry attempt) {
    return LaunchTemplateSpecification.builder()
        .launchTemplateId(attempt.input(PartKinds.KEY_LAUNCH_TEMPLATE))
        .version(LATEST)
        .build();
  }

  /** Null for none. An empty list of overrides removes the earlier ones. */
  private static MixedInstancesPolicy policy(PartTry attempt, PoolParams.MixedInstances mixed) {
    if (mixed == null) {
      return null;
    }
    List<LaunchTemplateOverrides> types =
        mixed.types().stream()
            .map(type -> LaunchTemplateOverrides.builder().instanceType(type).build())
            .toList();
    return MixedInstancesPolicy.builder()
        .launchTemplate(
            launch -> launch.launchTemplateSpecification(template(attempt)).overrides(types))
        .instancesDistribution(shares ->
            shares
                .onDemandAllocationStrategy(mixed.onDemandStrategy())
                .spotAllocationStrategy(mixed.spotStrategy())
                .onDemandBaseCapacity(mixed.onDemandBase())
                .onDemandPercentageAboveBaseCapacity(mixed.onDemandPercentage()))
        .build();
  }

  /** Instances have their tags from the launch template. */
  private static List<Tag> tags(PoolParams.ScalingGroup group) {
    return group.tags().entrySet().stream()
        .map(tag ->
            tagOf(group.name(), tag.getKey())
                .value(tag.getValue())
                .propagateAtLaunch(false)
                .build())
        .toList();
  }

  private static Tag.Builder tagOf(String group, String key) {
    return Tag.builder().resourceType("auto-scaling-group").resourceId(group).key(key);
  }

  private static Map<String, String> tags(AutoScalingGroup group) {
    Map<String, String> tags = new HashMap<>();
    group.tags().forEach(tag -> tags.put(tag.key(), tag.value()));
    return tags;
  }
}

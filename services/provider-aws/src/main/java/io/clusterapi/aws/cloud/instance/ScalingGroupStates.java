package io.clusterapi.aws.cloud.instance;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import software.amazon.awssdk.services.autoscaling.model.Activity;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.autoscaling.model.ScalingActivityStatusCode;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * Completes the descriptions of Auto Scaling groups with their instances from EC2, and with the
 * reason of a failed launch.
 */
public final class ScalingGroupStates {
  private static final String GROUP_TAG = "tag:aws:autoscaling:groupName";
  private static final int PAGE = 1_000;

  private final AwsCalls calls;

  public ScalingGroupStates(AwsCalls calls) {
    this.calls = calls;
  }

  /**
   * The states by the groups' names.
   *
   * @param known the members as they were last seen
   */
  public Uni<Map<String, PoolParams.GroupState>> read(
      Account account, List<AutoScalingGroup> groups, List<PoolParams.Member> known) {
    MemberReads reads = MemberReads.choose(groups, byId(known));
    Map<String, PoolParams.Member> kept = byId(reads.kept());
    Uni<Map<String, Instance>> details =
        Multi.createBy()
            .concatenating()
            .streams(
                instances(account, GROUP_TAG, reads.wholeGroups()),
                instances(account, "instance-id", reads.instances()))
            .collect()
            .asMap(Instance::instanceId);
    return details.flatMap(instances ->
        Multi.createFrom()
            .iterable(groups)
            .onItem()
            .transformToUniAndConcatenate(group ->
                problem(account, group)
                    .map(problem ->
                        Map.entry(
                            group.autoScalingGroupName(), state(group, instances, kept, problem))))
            .collect()
            .asMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static Map<String, PoolParams.Member> byId(List<PoolParams.Member> members) {
    Map<String, PoolParams.Member> byId = new HashMap<>();
    members.forEach(member -> byId.put(member.id(), member));
    return byId;
  }

  private Multi<Instance> instances(Account account, String filter, List<String> values) {
    if (values.isEmpty()) {
      return Multi.createFrom().empty();
    }
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeInstances of Auto Scaling groups",
            ec2 ->
                ec2.describeInstances(r ->
                    r.filters(AwsCalls.filter(filter, values.toArray(String[]::new)))
                        .maxResults(PAGE)))
        .onItem()
        .transformToMulti(answer ->
            Multi.createFrom()
                .items(
                    answer.reservations().stream()
                        .flatMap(reservation -> reservation.instances().stream())));
  }

  /**
   * The list of instances must not depend on this call, so its failure only leaves the reason out.
   */
  private Uni<Optional<String>> problem(Account account, AutoScalingGroup group) {
    if (group.instances().size() >= group.desiredCapacity()) {
      return Uni.createFrom().item(Optional.empty());
    }
    String name = group.autoScalingGroupName();
    return calls
        .autoScaling(
            account,
            AwsCalls.READ,
            "DescribeScalingActivities of " + name,
            client ->
                client.describeScalingActivities(r -> r.autoScalingGroupName(name).maxRecords(1)))
        .map(answer ->
            answer.activities().stream()
                .filter(activity -> activity.statusCode() == ScalingActivityStatusCode.FAILED)
                .findFirst()
                .map(Activity::statusMessage)
                .map(message ->
                    "Auto Scaling group %s has %d of %d instances: %s"
                        .formatted(
                            name, group.instances().size(), group.desiredCapacity(), message)))
        .onFailure(CloudException.class)
        .recoverWithItem(Optional.empty());
  }

  /** A member that EC2 does not show yet has no known revision, and is listed later. */
  private static PoolParams.GroupState state(
      AutoScalingGroup group,
      Map<String, Instance> instances,
      Map<String, PoolParams.Member> kept,
      Optional<String> problem) {
    List<PoolParams.Member> members =
        group.instances().stream()
            .map(member ->
                instances.containsKey(member.instanceId())
                    ? member(
                        instances.get(member.instanceId()),
                        member.availabilityZone(),
                        isTerminating(member))
                    : kept.get(member.instanceId()))
            .filter(Objects::nonNull)
            .sorted(Comparator.comparing(PoolParams.Member::id))
            .toList();
    return new PoolParams.GroupState(
        group.autoScalingGroupARN(), group.desiredCapacity(), members, problem.orElse(null));
  }

  static boolean isTerminating(software.amazon.awssdk.services.autoscaling.model.Instance member) {
    return member.lifecycleStateAsString().startsWith("Terminat");
  }

  private static PoolParams.Member member(Instance instance, String zone, boolean terminating) {
    Map<String, String> addresses = new TreeMap<>();
    addresses.put("InternalDNS", instance.privateDnsName());
    addresses.put("InternalIP", instance.privateIpAddress());
    addresses.put("ExternalDNS", instance.publicDnsName());
    addresses.put("ExternalIP", instance.publicIpAddress());
    addresses.values().removeIf(address -> address == null || address.isEmpty());
    String state = instance.state().nameAsString();
    return new PoolParams.Member(
        instance.instanceId(),
        zone,
        state,
        terminating || state.equals("shutting-down") || state.equals("terminated"),
        tag(instance, AwsTags.REVISION),
        tag(instance, AwsTags.VERSION),
        addresses,
        InstanceDriver.ipv6(instance),
        instance.imageId());
  }

  private static String tag(Instance instance, String key) {
    return instance.tags().stream()
        .filter(tag -> tag.key().equals(key))
        .map(Tag::value)
        .findFirst()
        .orElse("");
  }
}

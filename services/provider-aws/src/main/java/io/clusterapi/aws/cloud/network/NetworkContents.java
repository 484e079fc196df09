package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.network.NetworkResource.Type;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.GroupIdentifier;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.UserIdGroupPair;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.AvailabilityZone;

/** Lists what is in one VPC. */
final class NetworkContents {
  /** The most load balancers or target groups whose tags one call returns. */
  private static final int BATCH = 20;

  private final AwsCalls calls;
  private final Account account;
  private final String vpc;

  NetworkContents(AwsCalls calls, Account account, String vpc) {
    this.calls = calls;
    this.account = account;
    this.vpc = vpc;
  }

  Uni<List<NetworkResource>> list(Type... types) {
    return Multi.createFrom()
        .items(types)
        .onItem()
        .transformToUniAndConcatenate(this::ofType)
        .collect()
        .in(ArrayList<NetworkResource>::new, ArrayList::addAll)
        .map(found -> List.copyOf(found));
  }

  private Uni<List<NetworkResource>> ofType(Type type) {
    return switch (type) {
      case CLASSIC_BALANCER -> classic().flatMap(found -> tagged(found, this::classicTags));
      case BALANCER -> balancers().flatMap(found -> tagged(found, this::tags));
      case TARGET_GROUP -> targetGroups().flatMap(found -> tagged(found, this::tags));
      case INSTANCE -> instances();
      case INTERFACE -> interfaces();
      case SECURITY_GROUP -> groups();
      case SUBNET -> subnets();
    };
  }

  private Uni<List<NetworkResource>> classic() {
    return calls
        .classic(
            account,
            AwsCalls.READ,
            "DescribeLoadBalancers in " + vpc,
            elb -> elb.describeLoadBalancers())
        .map(answer ->
            answer.loadBalancerDescriptions().stream()
                .filter(one -> vpc.equals(one.vpcId()))
                .map(one ->
                    resource(
                        Type.CLASSIC_BALANCER,
                        one.loadBalancerName(),
                        List.of(),
                        Stream.concat(one.subnets().stream(), one.securityGroups().stream())))
                .toList());
  }

  private Uni<List<NetworkResource>> balancers() {
    return calls
        .elb(
            account,
            AwsCalls.READ,
            "DescribeLoadBalancers in " + vpc,
            elb -> elb.describeLoadBalancers())
        .map(answer ->
            answer.loadBalancers().stream()
                .filter(one -> vpc.equals(one.vpcId()))
                .map(one ->
                    resource(
                        Type.BALANCER,
                        one.loadBalancerArn(),
                        List.of(),
                        Stream.concat(
                            one.availabilityZones().stream().map(AvailabilityZone::subnetId),
                            one.securityGroups().stream())))
                .toList());
  }

  private Uni<List<NetworkResource>> targetGroups() {
    return calls
        .elb(
            account,
            AwsCalls.READ,
            "DescribeTargetGroups in " + vpc,
            elb -> elb.describeTargetGroups())
        .map(answer ->
            answer.targetGroups().stream()
                .filter(one -> vpc.equals(one.vpcId()))
                .map(one ->
                    resource(
                        Type.TARGET_GROUP,
                        one.targetGroupArn(),
                        List.of(),
                        one.loadBalancerArns().stream()))
                .toList());
  }

  private Uni<List<NetworkResource>> instances() {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeInstances in " + vpc,
            ec2 ->
                ec2.describeInstances(r ->
                    r.filters(
                        AwsCalls.filter("vpc-id", vpc),
                        AwsCalls.filter(
                            "instance-state-name", "pending", "running", "stopping", "stopped"))))
        .map(answer ->
            answer.reservations().stream()
                .flatMap(reservation -> reservation.instances().stream())
                .map(one ->
                    resource(
                        Type.INSTANCE,
                        one.instanceId(),
                        one.tags(),
                        links(one.subnetId(), one.securityGroups())))
                .toList());
  }

  /** Needs a permission of the feature {@code deletion-preview}. */
  private Uni<List<NetworkResource>> interfaces() {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeNetworkInterfaces of " + vpc,
            ec2 -> ec2.describeNetworkInterfaces(r -> r.filters(AwsCalls.filter("vpc-id", vpc))))
        .map(answer ->
            answer.networkInterfaces().stream()
                .map(one ->
                    new NetworkResource(
                        Type.INTERFACE,
                        one.networkInterfaceId(),
                        asMap(one.tagSet()),
                        links(one.subnetId(), one.groups()).toList(),
                        Objects.requireNonNullElse(one.description(), "")))
                .toList());
  }

  /** Without the default group, which goes with its VPC. The description is the group's name. */
  private Uni<List<NetworkResource>> groups() {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeSecurityGroups of " + vpc,
            ec2 -> ec2.describeSecurityGroups(r -> r.filters(AwsCalls.filter("vpc-id", vpc))))
        .map(answer ->
            answer.securityGroups().stream()
                .filter(one -> !one.groupName().equals("default"))
                .map(one ->
                    new NetworkResource(
                        Type.SECURITY_GROUP,
                        one.groupId(),
                        asMap(one.tags()),
                        Stream.concat(
                                one.ipPermissions().stream(), one.ipPermissionsEgress().stream())
                            .flatMap(rule -> rule.userIdGroupPairs().stream())
                            .map(UserIdGroupPair::groupId)
                            .filter(other -> !one.groupId().equals(other))
                            .toList(),
                        one.groupName()))
                .toList());
  }

  private Uni<List<NetworkResource>> subnets() {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeSubnets of " + vpc,
            ec2 -> ec2.describeSubnets(r -> r.filters(AwsCalls.filter("vpc-id", vpc))))
        .map(answer ->
            answer.subnets().stream()
                .map(one -> resource(Type.SUBNET, one.subnetId(), one.tags(), Stream.empty()))
                .toList());
  }

  private Uni<Map<String, Map<String, String>>> classicTags(List<String> names) {
    return calls
        .classic(
            account,
            AwsCalls.READ,
            "DescribeTags of load balancers",
            elb -> elb.describeTags(r -> r.loadBalancerNames(names)))
        .map(answer ->
            answer.tagDescriptions().stream()
                .collect(
                    Collectors.toMap(
                        one -> one.loadBalancerName(),
                        one -> asMap(one.tags(), tag -> tag.key(), tag -> tag.value()))));
  }

  private Uni<Map<String, Map<String, String>>> tags(List<String> arns) {
    return calls
        .elb(
            account,
            AwsCalls.READ,
            "DescribeTags of load balancers",
            elb -> elb.describeTags(r -> r.resourceArns(arns)))
        .map(answer ->
            answer.tagDescriptions().stream()
                .collect(
                    Collectors.toMap(
                        one -> one.resourceArn(),
                        one -> asMap(one.tags(), tag -> tag.key(), tag -> tag.value()))));
  }

  private static Uni<List<NetworkResource>> tagged(
      List<NetworkResource> all,
      Function<List<String>, Uni<Map<String, Map<String, String>>>> read) {
    return Multi.createFrom()
        .iterable(all)
        .map(NetworkResource::id)
        .group()
        .intoLists()
        .of(BATCH)
        .onItem()
        .transformToUniAndConcatenate(read::apply)
        .collect()
        .in(HashMap<String, Map<String, String>>::new, HashMap::putAll)
        .map(tags ->
            all.stream()
                .map(one ->
                    new NetworkResource(
                        one.type(),
                        one.id(),
                        tags.getOrDefault(one.id(), Map.of()),
                        one.links(),
                        ""))
                .toList());
  }

  private static NetworkResource resource(
      Type type, String id, List<Tag> tags, Stream<String> links) {
    return new NetworkResource(type, id, asMap(tags), links.toList(), "");
  }

  private static Stream<String> links(String subnet, List<GroupIdentifier> groups) {
    return Stream.concat(Stream.ofNullable(subnet), groups.stream().map(GroupIdentifier::groupId));
  }

  static Map<String, String> asMap(List<Tag> tags) {
    return asMap(tags, Tag::key, Tag::value);
  }

  private static <T> Map<String, String> asMap(
      List<T> tags, Function<T, String> key, Function<T, String> value) {
    return tags.stream()
        .collect(Collectors.toMap(key, tag -> Objects.requireNonNullElse(value.apply(tag), "")));
  }
}

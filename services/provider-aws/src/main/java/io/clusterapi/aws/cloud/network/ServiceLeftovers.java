package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetGroup;

/**
 * Removes the load balancers and security groups that the cloud controller manager made for
 * Services. Once the machines are gone nobody else would, and they keep the network from being
 * deleted. They are found by the tag with the cluster's name. The provider looks for them when part
 * of its own network is still in use, and when a cluster leaves an existing network.
 */
final class ServiceLeftovers {
  /** The most load balancers whose tags one call returns. */
  private static final int BATCH = 20;

  /** Prefix of the names that the cloud controller manager gives its security groups. */
  private static final String GROUP = "k8s-elb-";

  private final AwsCalls calls;

  ServiceLeftovers(AwsCalls calls) {
    this.calls = calls;
  }

  static boolean mayHold(Throwable refusal) {
    return CloudException.is(refusal, Category.IN_USE);
  }

  /** Removes everything from an existing network, where other groups may belong to a user. */
  Uni<Void> all(PartTry attempt, String vpc) {
    return balancers(attempt, vpc)
        .flatMap(done -> groups(attempt, vpc, group -> group.groupName().startsWith(GROUP)));
  }

  /** Removes the load balancers. Their addresses in the subnets disappear some time later. */
  Uni<Void> balancers(PartTry attempt, String vpc) {
    return classic(attempt, vpc)
        .flatMap(names -> left(names, batch -> classicTags(attempt, batch)))
        .flatMap(names -> each(names, name -> deleteClassic(attempt, name)))
        .flatMap(done -> others(attempt, vpc))
        .flatMap(arns -> left(arns, batch -> tags(attempt, batch)))
        .flatMap(arns -> each(arns, arn -> delete(attempt, arn)))
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .transform(failure -> changed(vpc));
  }

  // Subnets are deleted concurrently, so one deletion may remove load balancers that another has
  // just listed. Passed on as "not found", that failure would mean that the subnet is gone.
  private static CloudException changed(String vpc) {
    return AwsFailures.exception(
        Category.NOT_YET,
        "Load balancers in %s were deleted while the provider was listing them: it will retry"
            .formatted(vpc));
  }

  /** Removes the security groups of the load balancers. */
  Uni<Void> groups(PartTry attempt, String vpc) {
    return groups(attempt, vpc, group -> true);
  }

  private Uni<Void> groups(PartTry attempt, String vpc, Predicate<SecurityGroup> these) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeSecurityGroups of " + vpc,
            ec2 ->
                ec2.describeSecurityGroups(
                    r ->
                        r.filters(
                            AwsCalls.filter("vpc-id", vpc),
                            AwsCalls.filter("tag:" + tag(attempt), "owned"))))
        .flatMap(
            answer ->
                each(
                    answer.securityGroups().stream()
                        .filter(these)
                        .map(SecurityGroup::groupId)
                        .toList(),
                    id ->
                        LimitedCalls.unlessGone(
                            calls.ec2(
                                attempt.account(),
                                AwsCalls.WRITE,
                                "DeleteSecurityGroup " + id,
                                ec2 -> ec2.deleteSecurityGroup(r -> r.groupId(id))))));
  }

  private static String tag(PartTry attempt) {
    return new AwsTags(attempt.owner().cluster(), attempt.owner().mark(), null)
        .kubernetesCluster()
        .keySet()
        .iterator()
        .next();
  }

  private static <T> boolean isLeft(
      PartTry attempt, List<T> tags, Function<T, String> key, Function<T, String> value) {
    Map<String, String> all = tags.stream().collect(Collectors.toMap(key, value));
    return "owned".equals(all.get(tag(attempt))) && !all.containsKey(AwsTags.OWNER_UID);
  }

  // ---------------------------------------------------------------- classic

  private Uni<List<String>> classic(PartTry attempt, String vpc) {
    return calls
        .classic(
            attempt.account(),
            AwsCalls.READ,
            "DescribeLoadBalancers in " + vpc,
            elb -> elb.describeLoadBalancers())
        .map(
            answer ->
                answer.loadBalancerDescriptions().stream()
                    .filter(one -> vpc.equals(one.vpcId()))
                    .map(one -> one.loadBalancerName())
                    .toList());
  }

  private Uni<List<String>> classicTags(PartTry attempt, List<String> names) {
    return calls
        .classic(
            attempt.account(),
            AwsCalls.READ,
            "DescribeTags of load balancers",
            elb -> elb.describeTags(r -> r.loadBalancerNames(names)))
        .map(
            answer ->
                answer.tagDescriptions().stream()
                    .filter(
                        one -> isLeft(attempt, one.tags(), tag -> tag.key(), tag -> tag.value()))
                    .map(one -> one.loadBalancerName())
                    .toList());
  }

  private Uni<Void> deleteClassic(PartTry attempt, String name) {
    return calls
        .classic(
            attempt.account(),
            AwsCalls.WRITE,
            "DeleteLoadBalancer " + name,
            elb -> elb.deleteLoadBalancer(r -> r.loadBalancerName(name)))
        .replaceWithVoid();
  }

  // ---------------------------------------------------------------- network and application

  private Uni<List<String>> others(PartTry attempt, String vpc) {
    return calls
        .elb(
            attempt.account(),
            AwsCalls.READ,
            "DescribeLoadBalancers in " + vpc,
            elb -> elb.describeLoadBalancers())
        .map(
            answer ->
                answer.loadBalancers().stream()
                    .filter(one -> vpc.equals(one.vpcId()))
                    .map(one -> one.loadBalancerArn())
                    .toList());
  }

  private Uni<List<String>> tags(PartTry attempt, List<String> arns) {
    return calls
        .elb(
            attempt.account(),
            AwsCalls.READ,
            "DescribeTags of load balancers",
            elb -> elb.describeTags(r -> r.resourceArns(arns)))
        .map(
            answer ->
                answer.tagDescriptions().stream()
                    .filter(
                        one -> isLeft(attempt, one.tags(), tag -> tag.key(), tag -> tag.value()))
                    .map(one -> one.resourceArn())
                    .toList());
  }

  /** Deletes a load balancer and its target groups, which could not be found afterwards. */
  private Uni<Void> delete(PartTry attempt, String arn) {
    return calls
        .elb(
            attempt.account(),
            AwsCalls.READ,
            "DescribeTargetGroups of " + arn,
            elb -> elb.describeTargetGroups(r -> r.loadBalancerArn(arn)))
        .map(answer -> answer.targetGroups().stream().map(TargetGroup::targetGroupArn).toList())
        .call(
            targets ->
                calls.elb(
                    attempt.account(),
                    AwsCalls.WRITE,
                    "DeleteLoadBalancer " + arn,
                    elb -> elb.deleteLoadBalancer(r -> r.loadBalancerArn(arn))))
        .flatMap(
            targets ->
                each(
                    targets,
                    target ->
                        calls
                            .elb(
                                attempt.account(),
                                AwsCalls.WRITE,
                                "DeleteTargetGroup " + target,
                                elb -> elb.deleteTargetGroup(r -> r.targetGroupArn(target)))
                            .replaceWithVoid()));
  }

  // ---------------------------------------------------------------- common

  private static Uni<List<String>> left(
      List<String> all, Function<List<String>, Uni<List<String>>> ofThese) {
    List<List<String>> batches = new ArrayList<>();
    for (int from = 0; from < all.size(); from += BATCH) {
      batches.add(all.subList(from, Math.min(from + BATCH, all.size())));
    }
    return Multi.createFrom()
        .iterable(batches)
        .onItem()
        .transformToUniAndConcatenate(ofThese::apply)
        .collect()
        .asList()
        .map(found -> found.stream().flatMap(List::stream).toList());
  }

  private static Uni<Void> each(List<String> all, Function<String, Uni<Void>> act) {
    return Multi.createFrom()
        .iterable(all)
        .onItem()
        .transformToUniAndConcatenate(one -> act.apply(one).replaceWith(one))
        .collect()
        .asList()
        .replaceWithVoid();
  }
}

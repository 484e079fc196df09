package io.clusterapi.aws.cloud;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.provider.check.ResourceSearch;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;
import software.amazon.awssdk.services.ec2.model.Filter;

/**
 * Finds what has the cluster tag of the provider or of the cloud controller manager. It needs only
 * the base IAM policy, which cannot list volumes or secrets.
 */
record AwsSearches(AwsCalls calls, Account account, String cluster) {
  /** The most resources whose tags one call returns. */
  private static final int BATCH = 20;

  List<ResourceSearch> all() {
    Filter tagged = AwsCalls.filter("tag-key", tagKeys().toArray(String[]::new));
    return List.of(
        inEc2(
            "instances",
            "DescribeInstances",
            ec2 -> ec2.describeInstances(r -> r.filters(tagged)),
            answer ->
                answer.reservations().stream()
                    .flatMap(one -> one.instances().stream())
                    .filter(one -> !one.state().nameAsString().equals("terminated"))
                    .map(one -> one.instanceId())),
        inEc2(
            "VPCs",
            "DescribeVpcs",
            ec2 -> ec2.describeVpcs(r -> r.filters(tagged)),
            answer -> answer.vpcs().stream().map(one -> one.vpcId())),
        // Existing subnets may get the cloud controller manager's tag too.
        inEc2(
            "subnets",
            "DescribeSubnets",
            ec2 ->
                ec2.describeSubnets(
                    r -> r.filters(AwsCalls.filter("tag-key", AwsTags.ofCluster(cluster)))),
            answer -> answer.subnets().stream().map(one -> one.subnetId())),
        inEc2(
            "route tables",
            "DescribeRouteTables",
            ec2 -> ec2.describeRouteTables(r -> r.filters(tagged)),
            answer -> answer.routeTables().stream().map(one -> one.routeTableId())),
        inEc2(
            "security groups",
            "DescribeSecurityGroups",
            ec2 -> ec2.describeSecurityGroups(r -> r.filters(tagged)),
            answer -> answer.securityGroups().stream().map(one -> one.groupId())),
        inEc2(
            "internet gateways",
            "DescribeInternetGateways",
            ec2 -> ec2.describeInternetGateways(r -> r.filters(tagged)),
            answer -> answer.internetGateways().stream().map(one -> one.internetGatewayId())),
        inEc2(
            "NAT gateways",
            "DescribeNatGateways",
            ec2 -> ec2.describeNatGateways(r -> r.filter(tagged)),
            answer ->
                answer.natGateways().stream()
                    .filter(one -> !one.stateAsString().matches("deleted|failed"))
                    .map(one -> one.natGatewayId())),
        inEc2(
            "Elastic IPs",
            "DescribeAddresses",
            ec2 -> ec2.describeAddresses(r -> r.filters(tagged)),
            answer -> answer.addresses().stream().map(one -> one.allocationId())),
        new ResourceSearch("load balancers", this::findBalancers),
        new ResourceSearch("target groups", this::findTargetGroups),
        new ResourceSearch("classic load balancers", this::findClassicBalancers));
  }

  private List<String> tagKeys() {
    return List.of(AwsTags.ofCluster(cluster), "kubernetes.io/cluster/" + cluster);
  }

  private <R> ResourceSearch inEc2(
      String type,
      String action,
      Function<Ec2AsyncClient, CompletableFuture<R>> call,
      Function<R, Stream<String>> ids) {
    return new ResourceSearch(
        type, () -> calls.ec2(account, AwsCalls.READ, action, call).map(ids).map(Stream::toList));
  }

  private Uni<List<String>> findBalancers() {
    return calls
        .elb(account, AwsCalls.READ, "DescribeLoadBalancers", elb -> elb.describeLoadBalancers())
        .flatMap(answer ->
            inBatches(
                answer.loadBalancers().stream().map(one -> one.loadBalancerArn()),
                this::keepTagged));
  }

  private Uni<List<String>> findTargetGroups() {
    return calls
        .elb(account, AwsCalls.READ, "DescribeTargetGroups", elb -> elb.describeTargetGroups())
        .flatMap(answer ->
            inBatches(
                answer.targetGroups().stream().map(one -> one.targetGroupArn()), this::keepTagged));
  }

  private Uni<List<String>> findClassicBalancers() {
    return calls
        .classic(
            account, AwsCalls.READ, "DescribeLoadBalancers", elb -> elb.describeLoadBalancers())
        .flatMap(answer ->
            inBatches(
                answer.loadBalancerDescriptions().stream().map(one -> one.loadBalancerName()),
                this::keepTaggedClassic));
  }

  private Uni<List<String>> keepTagged(List<String> arns) {
    return calls
        .elb(
            account,
            AwsCalls.READ,
            "DescribeTags",
            elb -> elb.describeTags(r -> r.resourceArns(arns)))
        .map(answer ->
            answer.tagDescriptions().stream()
                .filter(one -> one.tags().stream().anyMatch(tag -> tagKeys().contains(tag.key())))
                .map(one -> one.resourceArn())
                .toList());
  }

  private Uni<List<String>> keepTaggedClassic(List<String> names) {
    return calls
        .classic(
            account,
            AwsCalls.READ,
            "DescribeTags",
            elb -> elb.describeTags(r -> r.loadBalancerNames(names)))
        .map(answer ->
            answer.tagDescriptions().stream()
                .filter(one -> one.tags().stream().anyMatch(tag -> tagKeys().contains(tag.key())))
                .map(one -> "classic load balancer " + one.loadBalancerName())
                .toList());
  }

  private static Uni<List<String>> inBatches(
      Stream<String> ids, Function<List<String>, Uni<List<String>>> filter) {
    return Multi.createFrom()
        .items(ids)
        .group()
        .intoLists()
        .of(BATCH)
        .onItem()
        .transformToUniAndConcatenate(filter::apply)
        .onItem()
        .<String>disjoint()
        .collect()
        .asList();
  }
}

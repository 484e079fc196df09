package io.clusterapi.aws.cloud;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.instance.InstanceTypes;
import io.clusterapi.aws.planning.check.AwsQuotas;
import io.clusterapi.aws.planning.check.CpuQuota;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesResponse;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.Reservation;

/** Reads a quota, and subtracts what the account uses of it. */
record QuotaReader(AwsCalls calls, Account account) {
  private static final int PAGE = 200;

  Uni<Long> addressesLeft() {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeAccountAttributes",
            ec2 -> ec2.describeAccountAttributes())
        .map(answer ->
            answer.accountAttributes().stream()
                .filter(one -> one.attributeName().equals("vpc-max-elastic-ips"))
                .map(one -> Long.parseLong(one.attributeValues().getFirst().attributeValue()))
                .findFirst()
                .orElseThrow(() ->
                    AwsFailures.exception(
                        CloudFailure.Category.UNKNOWN_OUTCOME,
                        "AWS did not report a quota for Elastic IPs")))
        .flatMap(limit ->
            calls
                .ec2(account, AwsCalls.READ, "DescribeAddresses", ec2 -> ec2.describeAddresses())
                // Addresses of the account's own ranges do not count, nor those that AWS
                // manages for a service.
                .map(answer ->
                    limit
                        - answer.addresses().stream()
                            .filter(one -> one.serviceManaged() == null)
                            .filter(one ->
                                one.publicIpv4Pool() == null
                                    || one.publicIpv4Pool().equals("amazon"))
                            .count()));
  }

  Uni<Long> vpcsLeft() {
    return calls
        .readQuota(account, "vpc", AwsQuotas.VPC_CODE)
        .flatMap(limit -> countVpcs().map(used -> limit - used));
  }

  /** A shared VPC counts for its owner. */
  private Uni<Integer> countVpcs() {
    return calls
        .accountId(account)
        .flatMap(owner ->
            calls.ec2(
                account,
                AwsCalls.READ,
                "DescribeVpcs",
                ec2 -> ec2.describeVpcs(r -> r.filters(AwsCalls.filter("owner-id", owner)))))
        .map(answer -> answer.vpcs().size());
  }

  Uni<AwsQuotas.Room> cpusLeft(AwsQuotas.CpusLeft wanted) {
    return calls
        .readQuota(account, "ec2", wanted.quota().code())
        .flatMap(limit ->
            listRunning(wanted.quota()).flatMap(running -> room(limit, running, wanted.types())));
  }

  private Uni<AwsQuotas.Room> room(long limit, List<String> running, Set<String> wanted) {
    return Multi.createFrom()
        .items(Stream.concat(running.stream(), wanted.stream()).distinct())
        .onItem()
        .transformToUni(type -> InstanceTypes.find(calls, account, type))
        .merge(4)
        .filter(Optional::isPresent)
        .map(Optional::orElseThrow)
        .collect()
        .asMap(type -> type.instanceTypeAsString(), type -> type.vCpuInfo().defaultVCpus())
        .map(cpus ->
            new AwsQuotas.Room(
                limit - running.stream().mapToLong(type -> cpus.getOrDefault(type, 0)).sum(),
                cpus));
  }

  /** The type of each instance that counts for the quota. */
  private Uni<List<String>> listRunning(CpuQuota quota) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeInstances",
            ec2 ->
                ec2.describeInstances(r ->
                        r.maxResults(PAGE)
                            .filters(AwsCalls.filter("instance-state-name", "pending", "running")))
                    .thenApply(page -> keepTypes(page, quota)))
        .map(answer -> instances(answer).map(Instance::instanceTypeAsString).toList());
  }

  /** The whole descriptions of a large account's instances would fill the provider's memory. */
  private static DescribeInstancesResponse keepTypes(
      DescribeInstancesResponse page, CpuQuota quota) {
    List<Instance> types =
        instances(page)
            .filter(one -> counts(one, quota))
            .map(one -> Instance.builder().instanceType(one.instanceTypeAsString()).build())
            .toList();
    return page.toBuilder().reservations(Reservation.builder().instances(types).build()).build();
  }

  private static boolean counts(Instance instance, CpuQuota quota) {
    String market = instance.instanceLifecycleAsString();
    return !"capacity-block".equals(market)
        && !"host".equals(instance.placement().tenancyAsString())
        && CpuQuota.of(instance.instanceTypeAsString(), "spot".equals(market))
            .equals(Optional.of(quota));
  }

  private static Stream<Instance> instances(DescribeInstancesResponse answer) {
    return answer.reservations().stream().flatMap(one -> one.instances().stream());
  }
}

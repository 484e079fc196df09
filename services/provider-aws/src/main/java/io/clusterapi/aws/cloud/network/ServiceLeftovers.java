package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.network.NetworkResource.Type;
import io.clusterapi.aws.planning.cleanup.ServiceCleanup;
import io.clusterapi.model.infrastructure.aws.CleanupAnnotations;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.CloudResource;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The load balancers, target groups and security groups that the cloud controller manager made for
 * Services. Once the machines are gone nobody else would remove them, and they keep the network
 * from being deleted. They are found by the tag with the cluster's name. The preview and the
 * deletion both get their list from {@link #removable}.
 */
final class ServiceLeftovers {
  /** Prefix of the names that the cloud controller manager gives its security groups. */
  private static final String GROUP = "k8s-elb-";

  private static final Type[] ALL = {
    Type.CLASSIC_BALANCER, Type.BALANCER, Type.TARGET_GROUP, Type.SECURITY_GROUP
  };

  private final AwsCalls calls;
  private final PartTry attempt;
  private final String vpc;
  private final boolean ownNetwork;
  private final List<String> tasks;

  /**
   * @param ownNetwork whether the VPC goes with the cluster. In any other, a resource with the
   *     cluster's tag may belong to a user
   */
  ServiceLeftovers(AwsCalls calls, PartTry attempt, String vpc, boolean ownNetwork) {
    this.calls = calls;
    this.attempt = attempt;
    this.vpc = vpc;
    this.ownNetwork = ownNetwork;
    this.tasks = ServiceCleanup.findTasks(attempt.request().parameters()).orElse(List.of());
  }

  static boolean mayHold(Throwable refusal) {
    return CloudException.is(refusal, Category.IN_USE);
  }

  Uni<Collateral> preview() {
    return new NetworkContents(calls, attempt.account(), vpc).list(ALL).map(this::divide);
  }

  private Collateral divide(List<NetworkResource> all) {
    List<NetworkResource> removed = removable(all);
    return Collateral.of(
        removed.stream().map(one -> describe(one, "")).toList(),
        all.stream()
            .filter(one -> !removed.contains(one) && !one.isPart() && !isOfEks(one))
            .filter(one -> ownNetwork || one.hasTagOf(attempt))
            .map(one ->
                describe(
                    one,
                    ownNetwork && one.type() != Type.TARGET_GROUP
                        ? "this resource blocks the deletion of the VPC"
                        : ""))
            .toList());
  }

  private static CloudResource describe(NetworkResource one, String remark) {
    return new CloudResource(
        one.type().kind,
        one.id(),
        Stream.concat(one.service().map(name -> "of Service " + name).stream(), Stream.of(remark))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; ")));
  }

  Uni<Void> removeAll() {
    return remove(ALL);
  }

  /** Their addresses in the subnets disappear some time later. */
  Uni<Void> removeBalancers() {
    return remove(Type.CLASSIC_BALANCER, Type.BALANCER, Type.TARGET_GROUP);
  }

  /** For a VPC without subnets, which has no load balancers either. */
  Uni<Void> removeGroups() {
    return remove(Type.TARGET_GROUP, Type.SECURITY_GROUP);
  }

  private Uni<Void> remove(Type... types) {
    if (tasks.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    return new NetworkContents(calls, attempt.account(), vpc)
        .list(types)
        .onItem()
        .transformToMulti(all -> Multi.createFrom().iterable(removable(all)))
        .onItem()
        .transformToUniAndConcatenate(one -> LimitedCalls.unlessGone(delete(one)))
        .onItem()
        .ignoreAsUni()
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .transform(_ -> changed());
  }

  // Subnets are deleted concurrently, so one deletion may remove load balancers that another has
  // just listed. Passed on as "not found", that failure would mean that the subnet is gone.
  private CloudException changed() {
    return AwsFailures.exception(
        Category.NOT_YET,
        ("Load balancers in %s were deleted while the provider was listing them; the provider"
                + " will list them again")
            .formatted(vpc));
  }

  /**
   * Those of the VPC's resources that go with the cluster. A kept load balancer keeps what it uses.
   */
  List<NetworkResource> removable(List<NetworkResource> all) {
    List<NetworkResource> kept =
        all.stream().filter(one -> one.isBalancer() && !isRemovable(one)).toList();
    Set<String> removed =
        all.stream()
            .filter(one -> one.isBalancer() && isRemovable(one))
            .map(NetworkResource::id)
            .collect(Collectors.toSet());
    return all.stream()
        .filter(one ->
            switch (one.type()) {
              case CLASSIC_BALANCER, BALANCER -> removed.contains(one.id());
              case TARGET_GROUP ->
                  tasks.contains(CleanupAnnotations.TARGET_GROUP)
                      && (isOfService(one)
                          || (!one.isPart()
                              && !one.links().isEmpty()
                              && removed.containsAll(one.links())))
                      && kept.stream().noneMatch(balancer -> one.links().contains(balancer.id()));
              case SECURITY_GROUP ->
                  tasks.contains(CleanupAnnotations.SECURITY_GROUP)
                      && one.hasTagOf(attempt)
                      && (ownNetwork || one.description().startsWith(GROUP))
                      && kept.stream().noneMatch(balancer -> balancer.links().contains(one.id()));
              default -> false;
            })
        .toList();
  }

  private boolean isRemovable(NetworkResource balancer) {
    return tasks.contains(CleanupAnnotations.LOAD_BALANCER) && isOfService(balancer);
  }

  /**
   * Upstream keeps what lacks the name of a Service. In a VPC that is deleted, nothing can stay.
   */
  private boolean isOfService(NetworkResource one) {
    return one.hasTagOf(attempt) && !one.isPart() && (ownNetwork || one.service().isPresent());
  }

  /** EKS deletes its own security group. */
  private static boolean isOfEks(NetworkResource one) {
    return one.tags().containsKey("aws:eks:cluster-name");
  }

  private Uni<?> delete(NetworkResource one) {
    Account account = attempt.account();
    String id = one.id();
    return switch (one.type()) {
      case CLASSIC_BALANCER ->
          calls.classic(
              account,
              AwsCalls.WRITE,
              "DeleteLoadBalancer " + id,
              elb -> elb.deleteLoadBalancer(r -> r.loadBalancerName(id)));
      case BALANCER ->
          calls.elb(
              account,
              AwsCalls.WRITE,
              "DeleteLoadBalancer " + id,
              elb -> elb.deleteLoadBalancer(r -> r.loadBalancerArn(id)));
      case TARGET_GROUP ->
          calls.elb(
              account,
              AwsCalls.WRITE,
              "DeleteTargetGroup " + id,
              elb -> elb.deleteTargetGroup(r -> r.targetGroupArn(id)));
      case SECURITY_GROUP ->
          calls.ec2(
              account,
              AwsCalls.WRITE,
              "DeleteSecurityGroup " + id,
              ec2 -> ec2.deleteSecurityGroup(r -> r.groupId(id)));
      default -> throw new IllegalArgumentException("no Service has a " + one.type().noun);
    };
  }
}

package io.clusterapi.aws.cloud.balancer;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.Balancer;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;

/** Looks up the zone of a load balancer's subnet that is not among the cluster's subnets. */
public final class BalancerSubnetDriver extends LookedUpDriver {
  private final AwsCalls calls;

  public BalancerSubnetDriver(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return PartKinds.BALANCER_SUBNET;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom().item(Optional.of(attempt.parameters(Params.BalancerSubnet.class).id()));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    String vpc = attempt.input(PartKinds.KEY_VPC);
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeSubnets " + id,
            ec2 ->
                ec2.describeSubnets(r ->
                    r.filters(AwsCalls.filter("subnet-id", id), AwsCalls.filter("vpc-id", vpc))))
        .map(answer ->
            answer.subnets().stream()
                .findFirst()
                .map(subnet -> PartOutcome.ready(id, Map.of("zone", subnet.availabilityZone())))
                .orElseThrow(() ->
                    CloudException.of(
                        Category.NOT_YET,
                        Diagnosis.at(
                                "%s.subnets".formatted(Balancer.ofPart(attempt.key()).field()),
                                "the VPC %s has no subnet %s".formatted(vpc, id))
                            .fix("correct the list of subnets"))));
  }
}

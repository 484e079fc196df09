package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.services.ec2.model.VpcCidrBlockAssociation;

/**
 * A further IPv4 range of the cluster's own VPC. It has no tags, and AWS refuses it a second time.
 */
public final class VpcRangeDriver implements PartDriver {
  private static final Set<String> PRESENT = Set.of("associating", "associated");

  private final AwsCalls calls;

  public VpcRangeDriver(AwsCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return PartKinds.VPC_RANGE;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return associations(attempt)
        .map(all ->
            all.stream()
                .filter(one -> PRESENT.contains(one.cidrBlockState().stateAsString()))
                .map(VpcCidrBlockAssociation::associationId)
                .findFirst());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    String range = attempt.parameters(Params.VpcRange.class).cidr();
    String vpc = attempt.input(PartKinds.KEY_VPC);
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.CREATE,
            "AssociateVpcCidrBlock " + range,
            ec2 -> ec2.associateVpcCidrBlock(r -> r.vpcId(vpc).cidrBlock(range)))
        .map(answer -> answer.cidrBlockAssociation().associationId());
  }

  /** AWS refuses subnets in the range until it is associated. */
  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return associations(attempt)
        .map(all -> {
          String state =
              all.stream()
                  .filter(one -> one.associationId().equals(id))
                  .map(one -> one.cidrBlockState().stateAsString())
                  .findFirst()
                  .orElse("not listed");
          if (!state.equals("associated")) {
            throw AwsFailures.exception(
                PRESENT.contains(state) ? Category.NOT_YET : Category.NOT_FOUND,
                "The range %s is not associated with the VPC: its state in AWS is \"%s\""
                    .formatted(attempt.parameters(Params.VpcRange.class).cidr(), state));
          }
          return PartOutcome.ready(id, Map.of());
        });
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.WRITE,
            "DisassociateVpcCidrBlock " + id,
            ec2 -> ec2.disassociateVpcCidrBlock(r -> r.associationId(id)))
        .map(_ -> PartOutcome.gone());
  }

  private Uni<List<VpcCidrBlockAssociation>> associations(PartTry attempt) {
    String range = attempt.parameters(Params.VpcRange.class).cidr();
    String vpc = attempt.input(PartKinds.KEY_VPC);
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeVpcs " + vpc,
            ec2 -> ec2.describeVpcs(r -> r.filters(AwsCalls.filter("vpc-id", vpc))))
        .map(answer ->
            answer.vpcs().stream()
                .flatMap(one -> one.cidrBlockAssociationSet().stream())
                .filter(one -> one.cidrBlock().equals(range))
                .toList());
  }
}

package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.driver.Ec2Driver;
import io.clusterapi.aws.cloud.driver.Retagging;
import io.clusterapi.aws.planning.Ipv6;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.Blocker;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import software.amazon.awssdk.services.ec2.model.ModifyVpcAttributeRequest;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;
import software.amazon.awssdk.services.ec2.model.Vpc;

/** A VPC with DNS names for its machines. */
public final class VpcDriver extends Ec2Driver {

  public VpcDriver(AwsCalls calls) {
    super(calls);
  }

  @Override
  public String kind() {
    return PartKinds.VPC;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    if (attempt.request().adopted()) {
      return new ExistingVpc(calls).find(attempt);
    }
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeVpcs for " + attempt.key(),
            ec2 -> ec2.describeVpcs(r -> r.filters(AwsCalls.mine(attempt))))
        .map(answer -> answer.vpcs().stream().map(Vpc::vpcId).findFirst());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Params.Vpc vpc = attempt.parameters(Params.Vpc.class);
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.CREATE,
            "CreateVpc " + vpc.cidr(),
            ec2 ->
                ec2.createVpc(r ->
                    r.cidrBlock(vpc.cidr())
                        .amazonProvidedIpv6CidrBlock(vpc.ipv6())
                        .tagSpecifications(AwsCalls.tags(ResourceType.VPC, vpc.tags()))))
        .map(answer -> answer.vpc().vpcId());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    if (attempt.request().adopted()) {
      return new ExistingVpc(calls).describe(attempt, id);
    }
    Params.Vpc vpc = attempt.parameters(Params.Vpc.class);
    Account account = attempt.account();
    boolean again = attempt.request().verb() == Verb.UPDATE;
    // DNS queries are enabled in every new VPC, so only a repeated try sets this.
    return (again ? attribute(account, id, r -> r.enableDnsSupport(v -> v.value(true))) : nothing())
        .flatMap(_ -> attribute(account, id, r -> r.enableDnsHostnames(v -> v.value(true))))
        .flatMap(_ ->
            Boolean.TRUE.equals(vpc.closedDefaultGroup())
                ? closeDefaultGroup(account, id)
                : nothing())
        .flatMap(_ -> Retagging.ec2(calls, attempt, id, vpc.tags()))
        .flatMap(_ ->
            vpc.ipv6() == null
                ? Uni.createFrom().item(Map.of("cidr", vpc.cidr()))
                : awaitIpv6(account, id)
                    .map(range -> Map.of("cidr", vpc.cidr(), Ipv6.RANGE, range)))
        .map(attributes -> PartOutcome.ready(id, attributes));
  }

  /** AWS chooses the range a moment after it has made the VPC. */
  private Uni<String> awaitIpv6(Account account, String id) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeVpcs " + id,
            ec2 -> ec2.describeVpcs(r -> r.filters(AwsCalls.filter("vpc-id", id))))
        .map(answer ->
            answer.vpcs().stream()
                .findFirst()
                .flatMap(VpcDriver::ipv6Range)
                .orElseThrow(() ->
                    AwsFailures.exception(
                        Category.NOT_YET,
                        "AWS has not assigned an IPv6 range to the VPC %s yet".formatted(id))));
  }

  static Optional<String> ipv6Range(Vpc vpc) {
    return vpc.ipv6CidrBlockAssociationSet().stream()
        .filter(range -> range.ipv6CidrBlockState().stateAsString().equals("associated"))
        .map(range -> range.ipv6CidrBlock())
        .findFirst();
  }

  private static Uni<Void> nothing() {
    return Uni.createFrom().voidItem();
  }

  private Uni<Void> attribute(
      Account account, String id, Consumer<ModifyVpcAttributeRequest.Builder> value) {
    return calls
        .ec2(
            account,
            AwsCalls.WRITE,
            "ModifyVpcAttribute of " + id,
            ec2 ->
                ec2.modifyVpcAttribute(r -> {
                  r.vpcId(id);
                  value.accept(r);
                }))
        .replaceWithVoid();
  }

  /**
   * Removes the initial rules of the default group, which allow all traffic within the group and to
   * everywhere.
   */
  private Uni<Void> closeDefaultGroup(Account account, String id) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeSecurityGroups of " + id,
            ec2 ->
                ec2.describeSecurityGroups(r ->
                    r.filters(
                        AwsCalls.filter("vpc-id", id), AwsCalls.filter("group-name", "default"))))
        .flatMap(answer -> {
          SecurityGroup group =
              answer.securityGroups().stream()
                  .findFirst()
                  .orElseThrow(() ->
                      AwsFailures.exception(
                          Category.NOT_FOUND,
                          "The default security group of %s was not found in AWS".formatted(id)));
          Uni<Void> in =
              group.ipPermissions().isEmpty()
                  ? nothing()
                  : calls
                      .ec2(
                          account,
                          AwsCalls.AUTHORIZE,
                          "RevokeSecurityGroupIngress of " + group.groupId(),
                          ec2 ->
                              ec2.revokeSecurityGroupIngress(r ->
                                  r.groupId(group.groupId()).ipPermissions(group.ipPermissions())))
                      .replaceWithVoid();
          return group.ipPermissionsEgress().isEmpty()
              ? in
              : in.flatMap(_ ->
                      calls.ec2(
                          account,
                          AwsCalls.AUTHORIZE,
                          "RevokeSecurityGroupEgress of " + group.groupId(),
                          ec2 ->
                              ec2.revokeSecurityGroupEgress(r ->
                                  r.groupId(group.groupId())
                                      .ipPermissions(group.ipPermissionsEgress()))))
                  .replaceWithVoid();
        });
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    // A target group does not block the deletion, so no refusal would reveal it. A cluster without
    // load balancers may have a policy that cannot list them.
    return new ServiceLeftovers(calls, attempt, id, true)
        .removeGroups()
        .onFailure(failure -> CloudException.is(failure, Category.UNAUTHORIZED))
        .recoverWithNull()
        .chain(() ->
            calls.ec2(
                attempt.account(),
                AwsCalls.WRITE,
                "DeleteVpc " + id,
                ec2 -> ec2.deleteVpc(r -> r.vpcId(id))))
        .map(_ -> PartOutcome.gone());
  }

  /** For an existing VPC, {@link ServicesDriver} lists what is destroyed. */
  @Override
  public Uni<Collateral> collateral(PartTry attempt, String id) {
    return new ServiceLeftovers(calls, attempt, id, !attempt.request().adopted())
        .preview()
        .flatMap(found -> RemainingVolumes.addTo(found, calls, attempt));
  }

  @Override
  public Uni<List<Blocker>> blockers(PartTry attempt, String id, CloudFailure refusal) {
    return new NetworkBlockers(calls, attempt, id).ofVpc(id);
  }

  @Override
  public boolean isProvenByOthers() {
    return true;
  }

  @Override
  protected Uni<Map<String, Sighting>> describe(Account account, List<String> ids) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeVpcs",
            ec2 -> ec2.describeVpcs(r -> r.filters(AwsCalls.filter("vpc-id", array(ids)))))
        .map(answer -> ready(answer.vpcs().stream().map(Vpc::vpcId).toList()));
  }
}

package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.driver.Ec2Driver;
import io.clusterapi.aws.cloud.driver.Retagging;
import io.clusterapi.aws.cloud.driver.SharedLook;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.Blocker;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;

/** A security group without its rules. Its name is unique in the VPC. */
public final class SecurityGroupDriver extends Ec2Driver {
  private final SharedLook look;

  public SecurityGroupDriver(AwsCalls calls) {
    super(calls);
    this.look =
        SharedLook.at(
            calls,
            "DescribeSecurityGroups",
            (ec2, filters) -> ec2.describeSecurityGroups(r -> r.filters(filters)),
            answer ->
                SharedLook.byPart(
                    answer.securityGroups(), SecurityGroup::tags, SecurityGroup::groupId));
  }

  @Override
  public String kind() {
    return PartKinds.SECURITY_GROUP;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    String existing = attempt.parameters(Params.SecurityGroup.class).existing();
    if (existing != null) {
      return describe(attempt.account(), List.of(existing))
          .map(found -> Optional.of(existing).filter(found::containsKey));
    }
    return look.find(attempt);
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Params.SecurityGroup group = attempt.parameters(Params.SecurityGroup.class);
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.CREATE,
            "CreateSecurityGroup " + group.name(),
            ec2 ->
                ec2.createSecurityGroup(r ->
                    r.groupName(group.name())
                        .description(group.description())
                        .vpcId(attempt.input(PartKinds.KEY_VPC))
                        .tagSpecifications(
                            AwsCalls.tags(ResourceType.SECURITY_GROUP, group.tags()))))
        .map(answer -> answer.groupId());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.SecurityGroup group = attempt.parameters(Params.SecurityGroup.class);
    return Retagging.ec2(calls, attempt, id, group.tags())
        .map(_ -> PartOutcome.ready(id, Map.of("name", group.name())));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.WRITE,
            "DeleteSecurityGroup " + id,
            ec2 -> ec2.deleteSecurityGroup(r -> r.groupId(id)))
        .map(_ -> PartOutcome.gone());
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
            "DescribeSecurityGroups",
            ec2 ->
                ec2.describeSecurityGroups(r -> r.filters(AwsCalls.filter("group-id", array(ids)))))
        .map(
            answer -> ready(answer.securityGroups().stream().map(SecurityGroup::groupId).toList()));
  }

  @Override
  public Uni<List<Blocker>> blockers(PartTry attempt, String id, CloudFailure refusal) {
    return new NetworkBlockers(calls, attempt, attempt.input(PartKinds.KEY_VPC))
        .ofSecurityGroup(id);
  }
}

package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.driver.Ec2Driver;
import io.clusterapi.aws.cloud.driver.Retagging;
import io.clusterapi.aws.cloud.driver.SharedLook;
import io.clusterapi.aws.planning.Ipv6;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.Blocker;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import software.amazon.awssdk.services.ec2.model.ModifySubnetAttributeRequest;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.Subnet;

/** A subnet in one zone. Its range identifies it: AWS refuses a second subnet with the same one. */
public final class SubnetDriver extends Ec2Driver {
  private final SharedLook look;

  public SubnetDriver(AwsCalls calls) {
    super(calls);

    this.look =
        SharedLook.at(
            calls,
            "DescribeSubnets",
            (ec2, filters) -> ec2.describeSubnets(r -> r.filters(filters)),
            answer -> SharedLook.byPart(answer.subnets(), Subnet::tags, Subnet::subnetId));
  }

  @Override
  public String kind() {
    return PartKinds.SUBNET;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    String existing = attempt.parameters(Params.Subnet.class).existing();
    if (existing != null) {
      return describe(attempt.account(), List.of(existing))
          .map(found -> Optional.of(existing).filter(found::containsKey));
    }
    return look.find(attempt);
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Params.Subnet subnet = attempt.parameters(Params.Subnet.class);
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.CREATE,
            "CreateSubnet %s in %s".formatted(subnet.cidr(), subnet.zone()),
            ec2 ->
                ec2.createSubnet(r ->
                    r.vpcId(attempt.input(PartKinds.KEY_VPC))
                        .cidrBlock(subnet.cidr())
                        .ipv6CidrBlock(subnet.ipv6Cidr())
                        .availabilityZone(subnet.zone())
                        .tagSpecifications(AwsCalls.tags(ResourceType.SUBNET, subnet.tags()))))
        .map(answer -> answer.subnet().subnetId());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.Subnet subnet = attempt.parameters(Params.Subnet.class);
    Map<String, String> attributes =
        new HashMap<>(
            Map.of(
                "cidr",
                subnet.cidr(),
                "zone",
                subnet.zone(),
                "public",
                Boolean.toString(subnet.isPublic())));
    if (subnet.ipv6Cidr() != null) {
      attributes.put(Ipv6.RANGE, subnet.ipv6Cidr());
    }
    return Multi.createFrom()
        .iterable(settings(subnet))
        .onItem()
        .transformToUniAndConcatenate(setting ->
            calls.ec2(
                attempt.account(),
                AwsCalls.WRITE,
                "ModifySubnetAttribute of " + id,
                ec2 -> ec2.modifySubnetAttribute(r -> setting.accept(r.subnetId(id)))))
        .onItem()
        .ignoreAsUni()
        .flatMap(_ -> Retagging.ec2(calls, attempt, id, subnet.tags()))
        .map(_ -> PartOutcome.ready(id, attributes));
  }

  /** AWS takes one attribute in a call. */
  private static List<Consumer<ModifySubnetAttributeRequest.Builder>> settings(
      Params.Subnet subnet) {
    List<Consumer<ModifySubnetAttributeRequest.Builder>> settings = new ArrayList<>();
    if (subnet.existing() != null) {
      return settings;
    }
    if (subnet.isPublic()) {
      settings.add(r -> r.mapPublicIpOnLaunch(v -> v.value(true)));
    }
    if (subnet.hostNames() != null) {
      settings.add(r -> r.privateDnsHostnameTypeOnLaunch(subnet.hostNames()));
    }
    if (subnet.ipv6Cidr() != null) {
      settings.add(r -> r.assignIpv6AddressOnCreation(v -> v.value(true)));
    }
    if (subnet.dns64() != null) {
      settings.add(r -> r.enableDns64(v -> v.value(true)));
    }
    return settings;
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.WRITE,
            "DeleteSubnet " + id,
            ec2 -> ec2.deleteSubnet(r -> r.subnetId(id)))
        .onFailure(ServiceLeftovers::mayHold)
        .recoverWithUni(refusal ->
            new ServiceLeftovers(calls, attempt, attempt.input(PartKinds.KEY_VPC), true)
                .removeBalancers()
                .flatMap(_ -> Uni.createFrom().failure(refusal)))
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
            "DescribeSubnets",
            ec2 -> ec2.describeSubnets(r -> r.filters(AwsCalls.filter("subnet-id", array(ids)))))
        .map(answer -> ready(answer.subnets().stream().map(Subnet::subnetId).toList()));
  }

  @Override
  public Uni<List<Blocker>> blockers(PartTry attempt, String id, CloudFailure refusal) {
    return new NetworkBlockers(calls, attempt, attempt.input(PartKinds.KEY_VPC)).ofSubnet(id);
  }
}

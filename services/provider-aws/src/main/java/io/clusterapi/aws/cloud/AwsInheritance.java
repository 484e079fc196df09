package io.clusterapi.aws.cloud;

import static io.clusterapi.provider.driver.Inheritance.await;
import static io.clusterapi.provider.driver.Inheritance.refusal;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.aws.cloud.balancer.UpstreamBalancer;
import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.instance.InstanceDriver;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.UpstreamObject;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.NatGateway;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * Finds what upstream's provider has made in EC2. Its tags name no namespace, so clusters of one
 * name look alike. Each search therefore starts from an identifier in the objects.
 */
public final class AwsInheritance implements Inheritance {
  private static final Set<String> ALIVE = Set.of("pending", "running", "stopping", "stopped");

  private final AwsCalls calls;
  private final UpstreamBalancer balancer;

  public AwsInheritance(AwsCalls calls) {
    this.calls = calls;
    this.balancer = new UpstreamBalancer(calls);
  }

  @Override
  public List<Named> findNamed(UpstreamObject upstreamObject) {
    return upstreamObject.object() instanceof AWSCluster
        ? findNetwork(upstreamObject)
        : List.of(findHost(upstreamObject));
  }

  private Named findHost(UpstreamObject upstreamObject) {
    String id =
        upstreamObject.providerId().substring(upstreamObject.providerId().lastIndexOf('/') + 1);
    return findInstance(upstreamObject, AwsCalls.filter("instance-id", id))
        .map(found -> Named.of(PartKinds.KEY_INSTANCE, PartKinds.INSTANCE, found))
        .orElseThrow(() ->
            refusal(
                ("spec.providerID is %s, but AWS has no such instance for cluster %s."
                        + " Check the credentials of the target management plane, or delete the"
                        + " Machine")
                    .formatted(upstreamObject.providerId(), upstreamObject.owner().cluster())));
  }

  /** Upstream writes vpc.id for its own networks too. Only the tag tells them from a user's. */
  private List<Named> findNetwork(UpstreamObject upstreamObject) {
    String id = vpcId(upstreamObject);
    var vpc =
        read(
                upstreamObject,
                "DescribeVpcs",
                ec2 -> ec2.describeVpcs(r -> r.filters(inVpc(upstreamObject))))
            .vpcs()
            .stream()
            .findFirst()
            .orElseThrow(() ->
                refusal(
                    ("spec.network.vpc.id is \"%s\", but AWS has no such VPC. Give the"
                            + " target management plane credentials for the VPC's AWS account")
                        .formatted(id)));
    if (!isOwned(upstreamObject, vpc.tags())) {
      return List.of();
    }
    String zones =
        declaredSubnets(upstreamObject)
            .map(subnet -> subnet.path("availabilityZone").asText())
            .distinct()
            .sorted()
            .collect(Collectors.joining(","));
    if (zones.isEmpty()) {
      throw refusal(
          "spec.network.subnets is empty. Wait until the upstream Cluster API installation that"
              + " manages the cluster has created the network");
    }
    return List.of(
        Named.of(
            PartKinds.KEY_VPC,
            PartKinds.VPC,
            PartOutcome.ready(id, Map.of("cidr", vpc.cidrBlock()))),
        new Named(
            PartSpec.of(PartKinds.KEY_ZONES, PartKinds.ZONES, Map.of()).lookedUp(),
            PartOutcome.ready(zones, Map.of("zones", zones))));
  }

  @Override
  public Optional<PartOutcome> find(
      UpstreamObject upstreamObject, PartTry attempt, PartDriver driver) {
    return switch (driver.kind()) {
      case PartKinds.SUBNET -> findSubnet(upstreamObject, attempt.parameters(Params.Subnet.class));
      case PartKinds.INTERNET_GATEWAY -> findGateway(upstreamObject);
      case PartKinds.ELASTIC_IP -> findAddress(upstreamObject, attempt.key());
      case PartKinds.NAT_GATEWAY -> findNat(upstreamObject, attempt);
      case PartKinds.ROUTE_TABLE ->
          findRoutes(
              upstreamObject, attempt.input(attempt.parameters(Params.RouteTable.class).subnet()));
      case PartKinds.SECURITY_GROUP ->
          findGroup(upstreamObject, attempt.parameters(Params.SecurityGroup.class).name());
      case PartKinds.INSTANCE ->
          findInstance(
              upstreamObject,
              inVpc(upstreamObject),
              AwsCalls.filter("tag:Name", upstreamObject.owner().cluster() + "-bastion"));
      case PartKinds.LOAD_BALANCER -> balancer.findNetworkBalancer(upstreamObject, attempt);
      case PartKinds.CLASSIC_LOAD_BALANCER -> balancer.findClassicBalancer(upstreamObject);
      case PartKinds.TARGET_GROUP -> balancer.findTargetGroup(upstreamObject, attempt);
      default -> Inheritance.findAsUsual(attempt, driver);
    };
  }

  private Optional<PartOutcome> findInstance(UpstreamObject upstreamObject, Filter... filters) {
    return read(
            upstreamObject,
            "DescribeInstances",
            ec2 -> ec2.describeInstances(r -> r.filters(filters)))
        .reservations()
        .stream()
        .flatMap(reservation -> reservation.instances().stream())
        .filter(instance ->
            ALIVE.contains(instance.state().nameAsString())
                && isOwned(upstreamObject, instance.tags()))
        .findFirst()
        .map(AwsInheritance::outcome);
  }

  private static PartOutcome outcome(Instance instance) {
    return PartOutcome.ready(instance.instanceId(), InstanceDriver.attributes(instance));
  }

  private Optional<PartOutcome> findSubnet(UpstreamObject upstreamObject, Params.Subnet wanted) {
    return read(
            upstreamObject,
            "DescribeSubnets",
            ec2 -> ec2.describeSubnets(r -> r.filters(inVpc(upstreamObject))))
        .subnets()
        .stream()
        .filter(subnet ->
            wanted.cidr().equals(subnet.cidrBlock())
                && wanted.zone().equals(subnet.availabilityZone()))
        .filter(subnet ->
            declaredSubnets(upstreamObject)
                .anyMatch(declared ->
                    resourceId(declared).equals(subnet.subnetId())
                        && declared.path("isPublic").asBoolean() == wanted.isPublic()))
        .findFirst()
        .map(subnet ->
            PartOutcome.ready(
                subnet.subnetId(),
                Map.of(
                    "cidr",
                    wanted.cidr(),
                    "zone",
                    wanted.zone(),
                    "public",
                    Boolean.toString(wanted.isPublic()))));
  }

  private Optional<PartOutcome> findGateway(UpstreamObject upstreamObject) {
    Filter attached = AwsCalls.filter("attachment.vpc-id", vpcId(upstreamObject));
    return read(
            upstreamObject,
            "DescribeInternetGateways",
            ec2 -> ec2.describeInternetGateways(r -> r.filters(attached)))
        .internetGateways()
        .stream()
        .findFirst()
        .map(gateway -> PartOutcome.ready(gateway.internetGatewayId(), Map.of()));
  }

  /** All addresses have one name, so the NAT gateway of a zone tells which is that zone's. */
  private Optional<PartOutcome> findAddress(UpstreamObject upstreamObject, String key) {
    return declaredSubnets(upstreamObject)
        .filter(subnet ->
            subnet.path("isPublic").asBoolean()
                && key.equals(PartKinds.address(subnet.path("availabilityZone").asText())))
        .flatMap(subnet -> findNatIn(upstreamObject, resourceId(subnet)).stream())
        .flatMap(nat -> nat.natGatewayAddresses().stream())
        .map(address -> AwsCalls.filter("allocation-id", address.allocationId()))
        .flatMap(filter ->
            read(
                upstreamObject,
                "DescribeAddresses",
                ec2 -> ec2.describeAddresses(r -> r.filters(filter)))
                .addresses()
                .stream())
        .filter(address -> isOwned(upstreamObject, address.tags()))
        .findFirst()
        .map(address ->
            PartOutcome.ready(address.allocationId(), Map.of("publicIp", address.publicIp())));
  }

  private Optional<PartOutcome> findNat(UpstreamObject upstreamObject, PartTry attempt) {
    Params.NatGateway wanted = attempt.parameters(Params.NatGateway.class);
    return findNatIn(upstreamObject, attempt.input(wanted.subnet()))
        .map(nat ->
            PartOutcome.ready(
                nat.natGatewayId(),
                Map.of("publicIp", attempt.inputAttribute(wanted.address(), "publicIp"))));
  }

  private Optional<NatGateway> findNatIn(UpstreamObject upstreamObject, String subnet) {
    return read(
            upstreamObject,
            "DescribeNatGateways",
            ec2 -> ec2.describeNatGateways(r -> r.filter(inVpc(upstreamObject))))
        .natGateways()
        .stream()
        .filter(nat ->
            subnet.equals(nat.subnetId())
                && nat.stateAsString().equals("available")
                && isOwned(upstreamObject, nat.tags()))
        .findFirst();
  }

  private Optional<PartOutcome> findRoutes(UpstreamObject upstreamObject, String subnet) {
    return read(
            upstreamObject,
            "DescribeRouteTables",
            ec2 -> ec2.describeRouteTables(r -> r.filters(inVpc(upstreamObject))))
        .routeTables()
        .stream()
        .filter(table -> isOwned(upstreamObject, table.tags()))
        .filter(table ->
            table.associations().size() == 1
                && subnet.equals(table.associations().getFirst().subnetId()))
        .findFirst()
        .map(table -> PartOutcome.ready(table.routeTableId(), Map.of("subnet", subnet)));
  }

  private Optional<PartOutcome> findGroup(UpstreamObject upstreamObject, String name) {
    return read(
            upstreamObject,
            "DescribeSecurityGroups",
            ec2 ->
                ec2.describeSecurityGroups(
                    r -> r.filters(inVpc(upstreamObject), AwsCalls.filter("group-name", name))))
        .securityGroups()
        .stream()
        .filter(group -> isOwned(upstreamObject, group.tags()))
        .findFirst()
        .map(group -> PartOutcome.ready(group.groupId(), Map.of("name", name)));
  }

  @Override
  public List<String> findOthers(UpstreamObject upstreamObject, Parts parts) {
    if (!(upstreamObject.object() instanceof AWSCluster)) {
      return List.of();
    }
    Set<String> known =
        parts.parts().values().stream().map(PartState::id).collect(Collectors.toSet());
    Stream<String> groups =
        Mapper.toTree(upstreamObject.object())
            .at("/status/networkStatus/securityGroups")
            .valueStream()
            .map(group -> group.path("id").asText());
    return Stream.concat(declaredSubnets(upstreamObject).map(AwsInheritance::resourceId), groups)
        .filter(id -> !known.contains(id))
        .map(id ->
            ("refers to %s, which this provider does not use and would never"
                    + " delete.\nRemove it from AWS and from the AWSCluster.")
                .formatted(id))
        .toList();
  }

  /** Each driver sets the owner's mark with the other tags when it updates a part. */
  @Override
  public Uni<Void> claim(PartTry attempt, String id) {
    return Uni.createFrom().voidItem();
  }

  private <R> R read(
      UpstreamObject upstreamObject,
      String action,
      Function<Ec2AsyncClient, CompletableFuture<R>> call) {
    return await(
        calls.ec2(
            upstreamObject.account(),
            AwsCalls.READ,
            action + " for " + upstreamObject.owner().name(),
            call));
  }

  private static boolean isOwned(UpstreamObject upstreamObject, List<Tag> tags) {
    return AwsCalls.tagged(
        tags, Map.of(AwsTags.ofCluster(upstreamObject.owner().cluster()), "owned"));
  }

  private static String vpcId(UpstreamObject upstreamObject) {
    return Mapper.toTree(upstreamObject.object()).at("/spec/network/vpc/id").asText();
  }

  private static Filter inVpc(UpstreamObject upstreamObject) {
    return AwsCalls.filter("vpc-id", vpcId(upstreamObject));
  }

  private static Stream<JsonNode> declaredSubnets(UpstreamObject upstreamObject) {
    return Mapper.toTree(upstreamObject.object()).at("/spec/network/subnets").valueStream();
  }

  /** In a network of upstream's, id is a name. */
  private static String resourceId(JsonNode subnet) {
    return subnet.path("resourceID").asText(subnet.path("id").asText());
  }
}

package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.driver.Ec2Driver;
import io.clusterapi.aws.cloud.driver.Retagging;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteState;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.RouteTableAssociation;

/** A route table with its routes to the outside, associated with its subnet. */
public final class RouteTableDriver extends Ec2Driver {
  private static final String DEFAULT = "0.0.0.0/0";

  public RouteTableDriver(AwsCalls calls) {
    super(calls);
  }

  @Override
  public String kind() {
    return PartKinds.ROUTE_TABLE;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.TOKEN;
  }

  @Override
  public boolean comparesWithLateReads(PartTry attempt) {
    return true;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeRouteTables for " + attempt.key(),
            ec2 -> ec2.describeRouteTables(r -> r.filters(AwsCalls.mine(attempt))))
        .map(answer -> answer.routeTables().stream().map(RouteTable::routeTableId).findFirst());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Params.RouteTable table = attempt.parameters(Params.RouteTable.class);
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.CREATE_WITH_TOKEN,
            "CreateRouteTable for " + table.subnet(),
            ec2 ->
                ec2.createRouteTable(r ->
                    r.vpcId(attempt.input(PartKinds.KEY_VPC))
                        .clientToken(attempt.token())
                        .tagSpecifications(AwsCalls.tags(ResourceType.ROUTE_TABLE, table.tags()))))
        .map(answer -> answer.routeTable().routeTableId());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.RouteTable table = attempt.parameters(Params.RouteTable.class);

    String subnet = attempt.input(table.subnet());
    return known(attempt, id)
        .flatMap(found ->
            Multi.createFrom()
                .iterable(routes(table).entrySet())
                .onItem()
                .transformToUniAndConcatenate(
                    route -> route(attempt, found, route.getKey(), attempt.input(route.getValue())))
                .onItem()
                .ignoreAsUni()
                .flatMap(_ -> associate(attempt, id, subnet, found)))
        .flatMap(_ -> Retagging.ec2(calls, attempt, id, table.tags()))
        .map(_ -> PartOutcome.ready(id, Map.of("subnet", subnet)));
  }

  // On the first try the table was just created and is empty. If it is not, AWS refuses a second
  // default route and the first one is replaced.
  private Uni<RouteTable> known(PartTry attempt, String id) {
    boolean empty =
        attempt.request().verb() == Verb.ENSURE
            && attempt.number() == 1
            && !attempt.request().uncertain();
    return empty
        ? Uni.createFrom().item(RouteTable.builder().routeTableId(id).build())
        : read(attempt.account(), id);
  }

  private Uni<RouteTable> read(Account account, String id) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeRouteTables " + id,
            ec2 -> ec2.describeRouteTables(r -> r.filters(AwsCalls.filter("route-table-id", id))))
        .map(answer ->
            answer.routeTables().stream()
                .findFirst()
                .orElseThrow(() ->
                    AwsFailures.exception(
                        Category.NOT_FOUND, "Route table " + id + " was not found in AWS")));
  }

  /** The keys of the targets' parts, by destination. */
  private static Map<String, String> routes(Params.RouteTable table) {
    Map<String, String> routes = new TreeMap<>(table.ipv6() == null ? Map.of() : table.ipv6());
    routes.put(DEFAULT, table.via());
    return routes;
  }

  private Uni<Void> route(PartTry attempt, RouteTable found, String destination, String via) {
    String present = targets(found).get(destination);
    if (via.equals(present)) {
      return Uni.createFrom().voidItem();
    }
    String id = found.routeTableId();
    // A route that the read did not show may have any target.
    return present != null
        ? replaceRoute(attempt, id, destination, via)
        : createRoute(attempt, id, destination, via)
            .onFailure(failure -> CloudException.is(failure, Category.ALREADY_EXISTS))
            .recoverWithUni(() -> replaceRoute(attempt, id, destination, via));
  }

  private Uni<Void> replaceRoute(PartTry attempt, String id, String destination, String via) {
    boolean ipv6 = destination.contains(":");
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.WRITE,
            "ReplaceRoute of " + id,
            ec2 ->
                ec2.replaceRoute(r ->
                    r.routeTableId(id)
                        .destinationCidrBlock(ipv6 ? null : destination)
                        .destinationIpv6CidrBlock(ipv6 ? destination : null)
                        .natGatewayId(ifKind("nat-", via))
                        .gatewayId(ifKind("igw-", via))
                        .egressOnlyInternetGatewayId(ifKind("eigw-", via))))
        .replaceWithVoid();
  }

  private Uni<Void> createRoute(PartTry attempt, String id, String destination, String via) {
    boolean ipv6 = destination.contains(":");
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.WRITE,
            "CreateRoute of " + id,
            ec2 ->
                ec2.createRoute(r ->
                    r.routeTableId(id)
                        .destinationCidrBlock(ipv6 ? null : destination)
                        .destinationIpv6CidrBlock(ipv6 ? destination : null)
                        .natGatewayId(ifKind("nat-", via))
                        .gatewayId(ifKind("igw-", via))
                        .egressOnlyInternetGatewayId(ifKind("eigw-", via))))
        .replaceWithVoid();
  }

  private static String ifKind(String prefix, String id) {
    return id.startsWith(prefix) ? id : null;
  }

  private Uni<Void> associate(PartTry attempt, String id, String subnet, RouteTable found) {
    boolean associated = found.associations().stream().anyMatch(a -> subnet.equals(a.subnetId()));
    return associated
        ? Uni.createFrom().voidItem()
        : LimitedCalls.unlessDone(
            calls.ec2(
                attempt.account(),
                AwsCalls.WRITE,
                "AssociateRouteTable %s with %s".formatted(id, subnet),
                ec2 -> ec2.associateRouteTable(r -> r.routeTableId(id).subnetId(subnet))));
  }

  /**
   * Gateways and subnets outlive the tables, so this wait keeps the whole network for its guests.
   */
  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return VpcGuests.requireNone(calls, attempt).chain(() -> remove(attempt, id));
  }

  private Uni<PartOutcome> remove(PartTry attempt, String id) {
    // A describe call may miss an existing table: only its deletion proves that it is gone.
    return LimitedCalls.absentIfUnknown(read(attempt.account(), id))
        .flatMap(found ->
            Multi.createFrom()
                .iterable(found == null ? List.<RouteTableAssociation>of() : found.associations())
                .filter(association -> !Boolean.TRUE.equals(association.main()))
                .map(RouteTableAssociation::routeTableAssociationId)
                .onItem()
                .transformToUniAndConcatenate(association ->
                    LimitedCalls.unlessGone(
                        calls.ec2(
                            attempt.account(),
                            AwsCalls.WRITE,
                            "DisassociateRouteTable " + id,
                            ec2 -> ec2.disassociateRouteTable(r -> r.associationId(association)))))
                .onItem()
                .ignoreAsUni())
        .flatMap(_ ->
            calls.ec2(
                attempt.account(),
                AwsCalls.WRITE,
                "DeleteRouteTable " + id,
                ec2 -> ec2.deleteRouteTable(r -> r.routeTableId(id))))
        .map(_ -> PartOutcome.gone());
  }

  @Override
  protected Uni<Map<String, Sighting>> describe(Account account, List<String> ids) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeRouteTables",
            ec2 ->
                ec2.describeRouteTables(
                    r -> r.filters(AwsCalls.filter("route-table-id", array(ids)))))
        .map(answer -> {
          Map<String, Sighting> found = new HashMap<>();
          for (RouteTable table : answer.routeTables()) {
            found.put(
                table.routeTableId(),
                Sighting.of(table.routeTableId(), Presence.READY, targets(table))
                    .proving(proven(table)));
          }
          return found;
        });
  }

  @Override
  protected Sighting judge(PartWatchRequest part, Sighting seen) {
    return AwsCalls.applied(part, Params.RouteTable.class).stream()
        .flatMap(table -> routes(table).entrySet().stream())
        .filter(route ->
            !Objects.equals(
                seen.attributes().get(route.getKey()), part.inputs().get(route.getValue())))
        .findFirst()
        .map(route ->
            Sighting.drift(
                seen.id(),
                Map.of(),
                "In route table %s, the route to %s has an unexpected target"
                    .formatted(seen.id(), route.getKey())))
        .orElseGet(() -> Sighting.of(seen.id(), seen.presence(), Map.of()).proving(seen.proven()));
  }

  /** The gateway of each destination; empty for a route to something else. */
  private static Map<String, String> targets(RouteTable table) {
    Map<String, String> targets = new HashMap<>();
    for (Route route : table.routes()) {
      targets.put(
          firstOf(route.destinationCidrBlock(), route.destinationIpv6CidrBlock()), gateway(route));
    }
    return targets;
  }

  /** A deleted subnet loses its association, and the route to a deleted gateway is a blackhole. */
  private static Set<String> proven(RouteTable table) {
    Set<String> ids = new HashSet<>();
    ids.add(table.vpcId());
    table.associations().stream()
        .filter(one ->
            one.associationState() != null
                && "associated".equals(one.associationState().stateAsString()))
        .forEach(one -> ids.add(one.subnetId()));
    table.routes().stream()
        .filter(route -> route.state() == RouteState.ACTIVE)
        .forEach(route -> ids.add(gateway(route)));
    return ids;
  }

  private static String gateway(Route route) {
    return firstOf(route.natGatewayId(), route.egressOnlyInternetGatewayId(), route.gatewayId());
  }

  private static String firstOf(String... values) {
    return Stream.of(values).filter(Objects::nonNull).findFirst().orElse("");
  }
}

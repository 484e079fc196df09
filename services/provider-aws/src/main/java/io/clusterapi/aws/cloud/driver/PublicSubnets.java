package io.clusterapi.aws.cloud.driver;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.Subnet;

/** Tells the public subnets of a VPC from its private ones. */
public record PublicSubnets(List<RouteTable> tables) {
  public static Uni<PublicSubnets> of(AwsCalls calls, Account account, String vpc) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeRouteTables of " + vpc,
            ec2 -> ec2.describeRouteTables(r -> r.filters(AwsCalls.filter("vpc-id", vpc))))
        .map(answer -> new PublicSubnets(answer.routeTables()));
  }

  /**
   * A subnet behind a firewall has no route to the internet gateway, so upstream's tag counts too.
   */
  public boolean contains(Subnet subnet) {
    Optional<RouteTable> own =
        tables.stream()
            .filter(table ->
                table.associations().stream().anyMatch(a -> subnet.subnetId().equals(a.subnetId())))
            .findFirst();
    return AwsCalls.tagged(subnet.tags(), Map.of(AwsTags.ROLE, "public"))
        || own.or(() -> tables.stream().filter(PublicSubnets::isMain).findFirst()).stream()
            .flatMap(table -> table.routes().stream())
            .anyMatch(r -> r.gatewayId() != null && r.gatewayId().startsWith("igw-"));
  }

  private static boolean isMain(RouteTable table) {
    return table.associations().stream().anyMatch(a -> Boolean.TRUE.equals(a.main()));
  }
}

package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.driver.PublicSubnets;
import io.clusterapi.aws.planning.ExistingNetwork;
import io.clusterapi.aws.planning.Ipv6;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.Subnet;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.Vpc;

/** Looks up an existing VPC and those of its subnets that the cluster uses. */
final class ExistingVpc {
  /** EC2's identifier for the absence of DHCP options. */
  private static final String NO_OPTIONS = "default";

  private final AwsCalls calls;

  ExistingVpc(AwsCalls calls) {
    this.calls = calls;
  }

  Uni<Optional<String>> find(PartTry attempt) {
    String id = attempt.parameters(Params.ExistingVpc.class).id();
    return vpc(attempt, id).map(found -> found.map(Vpc::vpcId));
  }

  private Uni<Optional<Vpc>> vpc(PartTry attempt, String id) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeVpcs " + id,
            ec2 -> ec2.describeVpcs(r -> r.filters(AwsCalls.filter("vpc-id", id))))
        .map(answer -> answer.vpcs().stream().findFirst());
  }

  /** Describes the VPC: its range, and zone, range and visibility of each subnet. */
  Uni<PartOutcome> describe(PartTry attempt, String id) {
    Params.ExistingVpc wanted = attempt.parameters(Params.ExistingVpc.class);
    boolean ipv6 = wanted.ipv6() != null;
    return vpc(attempt, id)
        .flatMap(vpc ->
            subnets(attempt, id, wanted.subnets(), vpc.map(Vpc::tags).orElse(List.of()))
                .flatMap(subnets ->
                    PublicSubnets.of(calls, attempt.account(), id)
                        .map(open -> {
                          Map<String, String> attributes = new HashMap<>();
                          attributes.put("cidr", vpc.map(Vpc::cidrBlock).orElse(""));
                          if (ipv6) {
                            attributes.put(
                                Ipv6.RANGE,
                                vpc.flatMap(VpcDriver::ipv6Range)
                                    .orElseThrow(() -> lacksRange(id)));
                          }
                          attributes.put("subnets", text(subnets, open, ipv6));
                          return attributes;
                        }))
                .call(attributes ->
                    domain(attempt, vpc.map(Vpc::dhcpOptionsId).orElse(NO_OPTIONS))
                        .invoke(found ->
                            found.ifPresent(name -> attributes.put(ExistingNetwork.DOMAIN, name)))))
        .map(attributes -> PartOutcome.ready(id, attributes));
  }

  /** The first domain of the options. */
  private Uni<Optional<String>> domain(PartTry attempt, String options) {
    if (options.equals(NO_OPTIONS)) {
      return Uni.createFrom().item(Optional.empty());
    }
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeDhcpOptions " + options,
            ec2 ->
                ec2.describeDhcpOptions(
                    r -> r.filters(AwsCalls.filter("dhcp-options-id", options))))
        .map(answer ->
            answer.dhcpOptions().stream()
                .flatMap(set -> set.dhcpConfigurations().stream())
                .filter(option -> option.key().equals("domain-name"))
                .flatMap(option -> option.values().stream())
                .map(names -> names.value().strip().replaceFirst("[ ,].*", ""))
                .findFirst())
        .onFailure(failure ->
            Stream.of(Category.NOT_FOUND, Category.INVALID)
                .anyMatch(lasting -> CloudException.is(failure, lasting)))
        .recoverWithItem(Optional.empty());
  }

  private static String bothRanges(Subnet subnet) {
    return subnet.ipv6CidrBlockAssociationSet().stream()
        .filter(range ->
            range.ipv6CidrBlockState().stateAsString().equals("associated")
                && subnet.cidrBlock() != null)
        .map(range -> subnet.cidrBlock() + " " + range.ipv6CidrBlock())
        .findFirst()
        .orElseThrow(() -> lacksRange(subnet.subnetId()));
  }

  private static CloudException lacksRange(String id) {
    return CloudException.of(
        Category.NOT_YET,
        Diagnosis.at(
                "spec.network.vpc.ipv6",
                "the VPC and each subnet need both an IPv4 and an IPv6 range, but %s has only one of the two"
                    .formatted(id))
            .fix("add the missing IPv4 or IPv6 range in AWS"));
  }

  private Uni<List<Subnet>> subnets(
      PartTry attempt, String vpc, List<String> wanted, List<Tag> vpcTags) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeSubnets of " + vpc,
            ec2 -> ec2.describeSubnets(r -> r.filters(AwsCalls.filter("vpc-id", vpc))))
        .map(answer -> {
          VpcGuests.refuseNamesake(attempt, vpc, vpcTags, answer.subnets());
          List<Subnet> found =
              answer.subnets().stream()
                  .filter(subnet -> wanted.contains(subnet.subnetId()))
                  .sorted(Comparator.comparing(Subnet::subnetId))
                  .toList();
          List<String> missing = new ArrayList<>(wanted);
          found.forEach(subnet -> missing.remove(subnet.subnetId()));
          if (!missing.isEmpty()) {
            throw CloudException.of(
                Category.NOT_YET,
                Diagnosis.at(
                        "spec.network.subnets",
                        "expected the subnets %s in VPC %s, found only %s"
                            .formatted(
                                missing,
                                vpc,
                                answer.subnets().stream().map(Subnet::subnetId).toList()))
                    .fix("correct the list of subnets"));
          }
          return found;
        });
  }

  private static String text(List<Subnet> subnets, PublicSubnets open, boolean ipv6) {
    return String.join(
        ",",
        subnets.stream()
            .map(subnet ->
                ExistingNetwork.describe(
                    subnet.subnetId(),
                    subnet.availabilityZone(),
                    open.contains(subnet),
                    ipv6 ? bothRanges(subnet) : subnet.cidrBlock()))
            .toList());
  }
}

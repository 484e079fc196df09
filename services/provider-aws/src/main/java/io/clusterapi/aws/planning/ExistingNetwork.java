package io.clusterapi.aws.planning;

import static io.clusterapi.aws.planning.PartKinds.KEY_VPC;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A VPC with subnets that the user provides. The provider looks it up and never changes its routes,
 * gateways or tags.
 */
public final class ExistingNetwork {
  private ExistingNetwork() {}

  /**
   * Whether the cluster uses an existing network. Once there is a VPC its part decides, since the
   * specification then names a VPC in both cases.
   */
  public static boolean isUsed(AWSCluster object, Parts known) {
    return known.part(KEY_VPC).map(PartState::adopted).orElseGet(() -> vpcId(object).isPresent());
  }

  static Optional<String> vpcId(AWSCluster object) {
    return Optional.ofNullable(object.getSpec().network)
        .map(network -> network.vpc)
        .map(vpc -> vpc.id)
        .filter(id -> !id.isEmpty());
  }

  /** Identifiers of the subnets named in the specification. */
  public static List<String> subnetIds(AWSCluster object) {
    List<NetworkSpec.SubnetSpec> subnets =
        Optional.ofNullable(object.getSpec().network)
            .map(network -> network.subnets)
            .orElse(List.of());
    return subnets.stream()
        .map(subnet -> given(subnet.resourceID) ? subnet.resourceID : subnet.id)
        .toList();
  }

  private static boolean given(String value) {
    return value != null && !value.isEmpty();
  }

  static PartSpec vpc(AWSCluster object) {
    return PartSpec.of(
            KEY_VPC,
            PartKinds.VPC,
            new Params.ExistingVpc(
                vpcId(object).orElse(""),
                subnetIds(object),
                Ipv6.isEnabled(object.getSpec()) ? true : null))
        .lookedUp();
  }

  /**
   * The part that stands for leftovers of the cluster's Services, which the provider finds by the
   * cluster's name. The part depends on the security group of this role: since its name is unique
   * in the VPC, no other cluster there has the same name.
   */
  static PartSpec services(String role) {
    return PartSpec.of(PartKinds.KEY_SERVICES, PartKinds.SERVICES, Map.of())
        .dependsOn(KEY_VPC, PartKinds.group(role));
  }

  /**
   * Encodes a subnet as an entry of the attribute {@code subnets} of the VPC's part.
   *
   * @param cidr its IPv4 range, and after a space its IPv6 range if the cluster uses that
   */
  public static String describe(String id, String zone, boolean isPublic, String cidr) {
    return String.join(" ", id, zone, isPublic ? "public" : "private", cidr);
  }

  private record Subnet(String id, String zone, boolean isPublic, String cidr, String ipv6Cidr) {
    String key() {
      return PartKinds.subnet(isPublic, zone);
    }
  }

  /** The existing subnets; empty until the VPC is looked up. */
  private static List<Subnet> found(PartState vpc) {
    return Stream.of(vpc.attribute("subnets").split(","))
        .map(entry -> entry.split(" "))
        .filter(words -> words.length >= 4)
        .map(
            words ->
                new Subnet(
                    words[0],
                    words[1],
                    words[2].equals("public"),
                    words[3],
                    words.length > 4 ? words[4] : null))
        .toList();
  }

  /**
   * The subnets as parts. If a zone has a second subnet of the same kind, its key gets a number.
   */
  static List<PartSpec> subnets(PartState vpc) {
    List<PartSpec> specs = new ArrayList<>();
    Map<String, Integer> numbers = new HashMap<>();
    for (Subnet subnet : found(vpc)) {
      int number = numbers.merge(subnet.key(), 1, Integer::sum);
      specs.add(
          PartSpec.of(
                  number == 1 ? subnet.key() : subnet.key() + "-" + number,
                  PartKinds.SUBNET,
                  new Params.Subnet(
                      subnet.cidr(),
                      subnet.zone(),
                      subnet.isPublic(),
                      Map.of(),
                      subnet.id(),
                      null,
                      subnet.ipv6Cidr(),
                      null))
              .dependsOn(KEY_VPC)
              .lookedUp());
    }
    return specs;
  }

  /**
   * Keys of the subnets for the load balancer, one in each zone. As upstream, an internal load
   * balancer uses public subnets if there are no private ones.
   */
  static List<String> balancerSubnets(PartState vpc, boolean internal) {
    List<String> open = firstOfEachZone(vpc, true);
    List<String> closed = firstOfEachZone(vpc, false);
    return internal && !closed.isEmpty() ? closed : open;
  }

  private static List<String> firstOfEachZone(PartState vpc, boolean isPublic) {
    return found(vpc).stream()
        .filter(subnet -> subnet.isPublic() == isPublic)
        .map(Subnet::key)
        .distinct()
        .toList();
  }
}

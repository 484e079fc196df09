package io.clusterapi.aws.planning;

import static io.clusterapi.aws.planning.PartKinds.KEY_GATEWAY;
import static io.clusterapi.aws.planning.PartKinds.KEY_VPC;

import io.clusterapi.aws.planning.PlannedSubnet.Use;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.Cidr;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The parts within a VPC that the provider makes: its further ranges, the subnets with a route
 * table each, and a NAT gateway in each zone that has private subnets.
 */
final class SubnetParts {
  private final AWSCluster object;
  private final String cluster;
  private final AwsTags tags;
  private final boolean dns64;
  private final Parts known;
  private final List<PlannedSubnet> subnets;
  private final List<Cidr> ranges;

  /**
   * @param dns64 whether private subnets get DNS64 and NAT64
   */
  SubnetParts(AWSCluster object, String cluster, AwsTags tags, boolean dns64, Parts known) {
    this.object = object;
    this.cluster = cluster;
    this.tags = tags;
    this.dns64 = dns64;
    this.known = known;
    this.subnets = new SubnetLayout(object, cluster, known).subnets();
    this.ranges = SubnetLayout.secondaryRanges(object);
  }

  List<PartSpec> all() {
    List<PartSpec> specs = new ArrayList<>();
    for (Cidr range : ranges) {
      specs.add(
          PartSpec.of(
                  PartKinds.range(range),
                  PartKinds.VPC_RANGE,
                  new Params.VpcRange(range.toString()))
              .dependsOn(KEY_VPC));
    }
    for (PlannedSubnet subnet : subnets) {
      specs.add(subnet(subnet));
      specs.add(routes(subnet));
    }
    natZones().forEach(zone -> specs.addAll(nat(zone)));
    return specs;
  }

  List<String> natZones() {
    return subnets.stream()
        .filter(one -> !one.isPublic())
        .map(PlannedSubnet::zone)
        .distinct()
        .sorted()
        .toList();
  }

  /** Keys of one subnet in each zone. An internal load balancer takes public ones if it must. */
  List<String> forBalancer(boolean internal) {
    Map<String, String> hidden = firstOfEachZone(Use.PRIVATE);
    return List.copyOf(
        (internal && !hidden.isEmpty() ? hidden : firstOfEachZone(Use.PUBLIC)).values());
  }

  /** The keys of the subnets, by the {@code id} of their entries and by their identifiers. */
  Map<String, String> keys() {
    Map<String, String> keys = new HashMap<>();
    for (PlannedSubnet subnet : subnets) {
      keys.put(subnet.id(), subnet.key());
      known.id(subnet.key()).ifPresent(id -> keys.put(id, subnet.key()));
    }
    return keys;
  }

  /** The key of the bastion's subnet. */
  String firstPublic() {
    return subnets.stream()
        .filter(PlannedSubnet::isPublic)
        .map(PlannedSubnet::key)
        .findFirst()
        .orElse("");
  }

  private Map<String, String> firstOfEachZone(Use use) {
    Map<String, String> keys = new TreeMap<>();
    subnets.stream()
        .filter(one -> one.use() == use)
        .sorted(Comparator.comparing(PlannedSubnet::key))
        .forEach(one -> keys.putIfAbsent(one.zone(), one.key()));
    return keys;
  }

  private List<PartSpec> nat(String zone) {
    String address = PartKinds.address(zone);
    String nat = PartKinds.nat(zone);
    // A NAT gateway cannot move to another subnet.
    String subnet =
        known.part(nat).filter(part -> part.id() != null).stream()
            .flatMap(part -> part.inputs().keySet().stream())
            .filter(key -> key.startsWith(Use.PUBLIC.key(zone)))
            .findFirst()
            .orElseGet(() -> firstOfEachZone(Use.PUBLIC).getOrDefault(zone, Use.PUBLIC.key(zone)));
    return List.of(
        PartSpec.of(
                address,
                PartKinds.ELASTIC_IP,
                new Params.ElasticIp(tags.of(address, "common", cluster + "-eip-common")))
            .watched(),
        PartSpec.of(
                nat,
                PartKinds.NAT_GATEWAY,
                new Params.NatGateway(subnet, address, tags.of(nat, "common", cluster + "-nat")))
            .dependsOn(subnet, address, KEY_GATEWAY)
            .watched());
  }

  private PartSpec subnet(PlannedSubnet subnet) {
    boolean isPublic = subnet.isPublic();
    Map<String, String> own = new HashMap<>();
    own.put("kubernetes.io/role/" + (isPublic ? "elb" : "internal-elb"), "1");
    own.putAll(subnet.tags());
    own.putAll(tags.kubernetesCluster());
    return PartSpec.of(
            subnet.key(),
            PartKinds.SUBNET,
            new Params.Subnet(
                subnet.range().toString(),
                subnet.zone(),
                isPublic,
                tags.of(subnet.key(), isPublic ? "public" : "private", subnet.name(), own),
                null,
                hostNames(),
                subnet.ipv6(),
                dns64 && !isPublic ? true : null))
        .dependsOn(KEY_VPC)
        .dependsOn(
            ranges.stream()
                .filter(range -> range.contains(subnet.range()))
                .map(PartKinds::range)
                .toArray(String[]::new))
        .watched();
  }

  private String hostNames() {
    return Optional.ofNullable(object.getSpec().network)
        .map(network -> network.vpc)
        .map(vpc -> vpc.privateDnsHostnameTypeOnLaunch)
        .orElse(null);
  }

  private PartSpec routes(PlannedSubnet subnet) {
    boolean isPublic = subnet.isPublic();
    String key = subnet.routeTable();
    String via = isPublic ? KEY_GATEWAY : PartKinds.nat(subnet.zone());
    String name = cluster + "-rt-" + (isPublic ? "public-" : "private-") + subnet.zone();
    Map<String, String> ipv6 = new TreeMap<>();
    if (subnet.ipv6() != null) {
      ipv6.put(Ipv6.ANYWHERE, isPublic ? via : PartKinds.KEY_EGRESS_GATEWAY);
    }
    if (dns64 && !isPublic) {
      ipv6.put(Ipv6.NAT64, via);
    }
    return PartSpec.of(
            key,
            PartKinds.ROUTE_TABLE,
            new Params.RouteTable(
                subnet.key(), via, tags.of(key, "common", name), ipv6.isEmpty() ? null : ipv6))
        .dependsOn(KEY_VPC, subnet.key(), via)
        .dependsOn(ipv6.values().toArray(String[]::new))
        .watched();
  }
}

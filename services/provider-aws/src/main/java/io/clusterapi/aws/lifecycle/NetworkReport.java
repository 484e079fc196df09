package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.ClusterParts;
import io.clusterapi.aws.planning.Ipv6;
import io.clusterapi.aws.planning.LoadBalancerType;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSClusterStatus;
import io.clusterapi.model.infrastructure.aws.AWSClusterStatus.NetworkStatus;
import io.clusterapi.model.infrastructure.aws.LoadBalancer;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.SubnetSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.VPCSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Shows a cluster's network in {@code spec.network}, {@code status.networkStatus} and {@code
 * status.failureDomains}, as upstream does.
 *
 * <p>A list appears once it is complete. A cluster in three zones has forty parts: if each one
 * changed the object, every service would read forty versions of it.
 */
final class NetworkReport {
  private final AWSCluster object;
  private final String cluster;
  private final Parts parts;

  /**
   * @param cluster name of the Cluster
   */
  NetworkReport(AWSCluster object, String cluster, Parts parts) {
    this.object = object;
    this.cluster = cluster;
    this.parts = parts;
  }

  /** Writes the VPC and its subnets into the specification. */
  void writeSpec() {
    Optional<PartState> made = parts.ready(PartKinds.KEY_VPC);
    if (made.isEmpty()) {
      return;
    }
    AWSClusterSpec spec = object.getSpec();
    if (spec.network == null) {
      spec.network = new NetworkSpec();
    }
    if (spec.network.vpc == null) {
      spec.network.vpc = new VPCSpec();
    }
    VPCSpec vpc = spec.network.vpc;
    vpc.id = made.get().id();
    vpc.cidrBlock =
        made.get().adopted() ? made.get().attribute("cidr") : ClusterParts.vpcCidr(object);
    parts.ready(PartKinds.KEY_GATEWAY).ifPresent(gateway -> vpc.internetGatewayId = gateway.id());
    if (vpc.ipv6 != null) {
      vpc.ipv6.cidrBlock = made.get().attribute(Ipv6.RANGE);
      parts
          .ready(PartKinds.KEY_EGRESS_GATEWAY)
          .ifPresent(gateway -> vpc.ipv6.egressOnlyInternetGatewayId = gateway.id());
    }
    writeSubnets(spec.network);
  }

  private void writeSubnets(NetworkSpec network) {
    List<PartState> made = parts.ofKind(PartKinds.SUBNET).toList();
    if (made.isEmpty() || !made.stream().allMatch(PartState::ready)) {
      return;
    }
    boolean listed = network.subnets != null && network.subnets.size() == made.size();
    boolean routed =
        all(PartKinds.ROUTE_TABLE, part -> part.id() != null)
            && all(PartKinds.NAT_GATEWAY, part -> part.id() != null);
    if (routed || !listed) {
      network.subnets = made.stream().map(this::subnet).toList();
    }
  }

  private SubnetSpec subnet(PartState part) {
    boolean isPublic = isPublic(part);
    String zone = part.attribute("zone");
    SubnetSpec subnet = new SubnetSpec();
    subnet.id =
        part.adopted()
            ? part.id()
            : cluster + "-subnet-" + (isPublic ? "public-" : "private-") + zone;
    subnet.resourceID = part.id();
    subnet.cidrBlock = part.attribute("cidr");
    if (!part.attribute(Ipv6.RANGE).isEmpty()) {
      subnet.ipv6CidrBlock = part.attribute(Ipv6.RANGE);
      subnet.isIpv6 = true;
    }
    subnet.availabilityZone = zone;
    subnet.isPublic = isPublic;
    subnet.routeTableId = parts.id(PartKinds.routeTable(isPublic, zone)).orElse(null);
    subnet.natGatewayId = isPublic ? parts.id(PartKinds.nat(zone)).orElse(null) : null;
    subnet.zoneType = "availability-zone";
    return subnet;
  }

  private static boolean isPublic(PartState subnet) {
    return subnet.attribute("public").equals("true");
  }

  private boolean all(String kind, Predicate<PartState> condition) {
    return parts.ofKind(kind).allMatch(condition);
  }

  /** Writes security groups, NAT addresses and the load balancer into the status. */
  void writeStatus(AWSClusterStatus status) {
    NetworkStatus before =
        status.networkStatus == null ? new NetworkStatus() : status.networkStatus;
    NetworkStatus network = new NetworkStatus();
    network.securityGroups =
        all(PartKinds.SECURITY_GROUP, PartState::ready) ? securityGroups() : before.securityGroups;
    network.natGatewaysIPs =
        all(PartKinds.NAT_GATEWAY, PartState::ready) ? natAddresses() : before.natGatewaysIPs;
    network.apiServerElb =
        parts
            .part(PartKinds.KEY_LOAD_BALANCER)
            .filter(part -> part.id() != null)
            .map(this::balancer)
            .orElse(null);
    if (network.securityGroups != null || network.apiServerElb != null) {
      status.networkStatus = network;
    }
  }

  private Map<String, AWSClusterStatus.SecurityGroup> securityGroups() {
    Map<String, AWSClusterStatus.SecurityGroup> groups = new TreeMap<>();
    parts
        .ofKind(PartKinds.SECURITY_GROUP)
        .forEach(
            part -> {
              AWSClusterStatus.SecurityGroup group = new AWSClusterStatus.SecurityGroup();
              group.id = part.id();
              group.name = part.attribute("name");
              groups.put(part.key().substring(PartKinds.group("").length()), group);
            });
    return groups.isEmpty() ? null : groups;
  }

  private List<String> natAddresses() {
    List<String> addresses = ClusterParts.natIps(parts);
    return addresses.isEmpty() ? null : addresses;
  }

  private LoadBalancer balancer(PartState part) {
    LoadBalancer balancer = new LoadBalancer();
    boolean classic = part.kind().equals(PartKinds.CLASSIC_LOAD_BALANCER);
    balancer.arn = classic ? null : part.id();
    balancer.name = part.attribute("name");
    balancer.dnsName = part.attribute("dnsName");
    balancer.scheme = LoadBalancerType.internal(object) ? "internal" : "internet-facing";
    balancer.loadBalancerType = classic ? LoadBalancerType.CLASSIC : LoadBalancerType.NETWORK;
    balancer.loadBalancerIPAddressType =
        !classic && Ipv6.isEnabled(object.getSpec()) ? "dualstack" : null;
    balancer.subnetIds = inputs(part, "subnet-");
    balancer.securityGroupIds = inputs(part, PartKinds.group(""));
    balancer.availabilityZones = balancerZones();
    return balancer;
  }

  private static List<String> inputs(PartState part, String prefix) {
    return part.inputs().entrySet().stream()
        .filter(input -> input.getKey().startsWith(prefix))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** The zones in which the load balancer has a subnet. */
  private List<String> balancerZones() {
    return parts.part(PartKinds.KEY_LOAD_BALANCER).stream()
        .flatMap(balancer -> balancer.inputs().keySet().stream())
        .flatMap(key -> parts.part(key).stream())
        .filter(part -> part.kind().equals(PartKinds.SUBNET))
        .map(subnet -> subnet.attribute("zone"))
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Writes the zones of the machines' subnets as failure domains. Zones without the load balancer
   * take only workers, since it forwards nothing there.
   */
  void writeFailureDomains(AWSClusterStatus status) {
    List<String> served = balancerZones();
    Map<String, AWSClusterStatus.FailureDomainSpec> domains = new LinkedHashMap<>();
    for (String zone : machineZones()) {
      AWSClusterStatus.FailureDomainSpec domain = new AWSClusterStatus.FailureDomainSpec();
      domain.controlPlane = served.contains(zone);
      domains.put(zone, domain);
    }
    status.failureDomains = domains;
  }

  /** The zones of the private subnets; of the public ones if there are no private ones. */
  private List<String> machineZones() {
    List<PartState> all = parts.ofKind(PartKinds.SUBNET).toList();
    List<PartState> hidden = all.stream().filter(subnet -> !isPublic(subnet)).toList();
    return (hidden.isEmpty() ? all : hidden)
        .stream().map(subnet -> subnet.attribute("zone")).distinct().sorted().toList();
  }
}

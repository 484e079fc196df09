package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.Balancer;
import io.clusterapi.aws.planning.ClusterParts;
import io.clusterapi.aws.planning.ExistingNetwork;
import io.clusterapi.aws.planning.Ipv6;
import io.clusterapi.aws.planning.LoadBalancerType;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PlannedSubnet;
import io.clusterapi.aws.planning.Regions;
import io.clusterapi.aws.planning.SubnetLayout;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSClusterStatus;
import io.clusterapi.model.infrastructure.aws.AWSClusterStatus.NetworkStatus;
import io.clusterapi.model.infrastructure.aws.Cidr;
import io.clusterapi.model.infrastructure.aws.LoadBalancer;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.SubnetSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.VPCSpec;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
  private final DeclaredValues declared = new DeclaredValues();

  /**
   * @param cluster name of the Cluster
   */
  NetworkReport(AWSCluster object, String cluster, Parts parts) {
    this.object = object;
    this.cluster = cluster;
    this.parts = parts;
  }

  /** Writes the VPC and its subnets into the specification. */
  DeclaredValues writeSpec() {
    nameDeclaredSubnets();
    Optional<PartState> made = parts.ready(PartKinds.KEY_VPC);
    if (made.isEmpty()) {
      return declared;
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
        declared.fill(
            "vpc.cidrBlock",
            vpc.cidrBlock,
            made.get().adopted() ? made.get().attribute("cidr") : ClusterParts.vpcCidr(object));
    parts.ready(PartKinds.KEY_GATEWAY).ifPresent(gateway -> vpc.internetGatewayId = gateway.id());
    if (vpc.ipv6 != null) {
      vpc.ipv6.cidrBlock =
          declared.fill("vpc.ipv6.cidrBlock", vpc.ipv6.cidrBlock, made.get().attribute(Ipv6.RANGE));
      parts
          .ready(PartKinds.KEY_EGRESS_GATEWAY)
          .ifPresent(gateway -> vpc.ipv6.egressOnlyInternetGatewayId = gateway.id());
    }
    if (made.get().adopted()) {
      writeExistingSubnets(spec.network);
    } else {
      writeOwnSubnets(spec.network);
    }
    return declared;
  }

  /** Upstream writes these tags too. */
  private void nameDeclaredSubnets() {
    if (ExistingNetwork.isUsed(object, parts)) {
      return;
    }
    SubnetLayout layout = new SubnetLayout(object, cluster, parts);
    if (layout.isDeclared()) {
      for (SubnetSpec entry : object.getSpec().network.subnets) {
        entry.tags = entry.tags == null ? new LinkedHashMap<>() : new LinkedHashMap<>(entry.tags);
        entry.tags.put("Name", layout.nameOf(entry));
      }
    }
  }

  /** Completes the user's entries. A list that was removed as a whole is written again. */
  private void writeExistingSubnets(NetworkSpec network) {
    List<PartState> found = parts.ofKind(PartKinds.SUBNET).toList();
    if (found.isEmpty() || !found.stream().allMatch(PartState::ready)) {
      return;
    }
    if (network.subnets == null || network.subnets.isEmpty()) {
      network.subnets = found.stream().map(NetworkReport::existingEntry).toList();
    }
    for (SubnetSpec entry : network.subnets) {
      found.stream()
          .filter(part -> part.id().equals(ExistingNetwork.idOf(entry)))
          .findFirst()
          .ifPresent(part -> {
            entry.resourceID = part.id();
            fill(
                entry,
                part.attribute("cidr"),
                part.attribute(Ipv6.RANGE),
                part.attribute("zone"),
                isPublic(part));
          });
    }
  }

  private static SubnetSpec existingEntry(PartState part) {
    SubnetSpec entry = new SubnetSpec();
    entry.id = part.id();
    return entry;
  }

  private void fill(SubnetSpec entry, String range, String ipv6, String zone, boolean isPublic) {
    String at = "subnets[%s].".formatted(entry.id);
    entry.cidrBlock = declared.fill(at + "cidrBlock", entry.cidrBlock, range);
    entry.ipv6CidrBlock = declared.fill(at + "ipv6CidrBlock", entry.ipv6CidrBlock, ipv6);
    entry.isIpv6 =
        declared.fill(at + "isIpv6", entry.isIpv6, ipv6 == null || ipv6.isEmpty() ? null : true);
    entry.availabilityZone = declared.fill(at + "availabilityZone", entry.availabilityZone, zone);
    entry.isPublic = declared.fill(at + "isPublic", entry.isPublic, isPublic);
    if (!Regions.isEdgeZone(zone)) {
      entry.zoneType = "availability-zone";
    }
  }

  /** Completes the user's entries, and adds the subnets that the provider has chosen. */
  private void writeOwnSubnets(NetworkSpec network) {
    List<PlannedSubnet> planned = new SubnetLayout(object, cluster, parts).subnets();
    Map<String, SubnetSpec> entries = new LinkedHashMap<>();
    Stream.ofNullable(network.subnets)
        .flatMap(List::stream)
        .forEach(entry -> entries.put(entry.id, entry));
    boolean ready = planned.stream().allMatch(subnet -> parts.ready(subnet.key()).isPresent());
    // Admission protects the subnets with identifiers, also while AWS refuses another one.
    boolean stuck =
        parts.ofKind(PartKinds.SUBNET).anyMatch(part -> part.phase() == PartPhase.FAILED);
    if (planned.isEmpty() || !(ready || (stuck && !entries.isEmpty()))) {
      return;
    }
    boolean routed =
        all(PartKinds.ROUTE_TABLE, part -> part.id() != null)
            && all(PartKinds.NAT_GATEWAY, part -> part.id() != null);
    planned.stream()
        .filter(subnet -> parts.ready(subnet.key()).isPresent())
        .sorted(Comparator.comparing(PlannedSubnet::key))
        .forEach(subnet ->
            complete(entries.computeIfAbsent(subnet.id(), _ -> entry(subnet)), subnet, routed));
    network.subnets = List.copyOf(entries.values());
  }

  private static SubnetSpec entry(PlannedSubnet subnet) {
    SubnetSpec entry = new SubnetSpec();
    entry.id = subnet.id();
    entry.tags = subnet.tags().isEmpty() ? null : subnet.tags();
    return entry;
  }

  private void complete(SubnetSpec entry, PlannedSubnet subnet, boolean routed) {
    fill(entry, subnet.range().toString(), subnet.ipv6(), subnet.zone(), subnet.isPublic());
    // Admission freezes an entry that has an identifier, so a wrong entry gets none.
    if (Cidr.parse(entry.cidrBlock).equals(subnet.range())
        && entry.availabilityZone.equals(subnet.zone())
        && entry.isPublic == subnet.isPublic()) {
      entry.resourceID = parts.id(subnet.key()).orElse(null);
    }
    if (routed) {
      entry.routeTableId = parts.id(subnet.routeTable()).orElse(null);
      entry.natGatewayId =
          parts
              .part(PartKinds.nat(subnet.zone()))
              .filter(nat -> nat.inputs().containsKey(subnet.key()))
              .map(PartState::id)
              .orElse(null);
    }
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
    network.apiServerElb = balancer(Balancer.PRIMARY);
    network.secondaryAPIServerELB = balancer(Balancer.SECONDARY);
    if (network.securityGroups != null || network.apiServerElb != null) {
      status.networkStatus = network;
    }
  }

  private Map<String, AWSClusterStatus.SecurityGroup> securityGroups() {
    Map<String, AWSClusterStatus.SecurityGroup> groups = new TreeMap<>();
    parts
        .ofKind(PartKinds.SECURITY_GROUP)
        .forEach(part -> {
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

  /** Null while the load balancer does not exist. */
  private LoadBalancer balancer(Balancer which) {
    PartState part = parts.part(which.key(PartKinds.KEY_LOAD_BALANCER)).orElse(null);
    if (part == null || part.id() == null) {
      return null;
    }
    LoadBalancer balancer = new LoadBalancer();
    boolean classic = part.kind().equals(PartKinds.CLASSIC_LOAD_BALANCER);
    balancer.arn = classic ? null : part.id();
    balancer.name = part.attribute("name");
    balancer.dnsName = part.attribute("dnsName");
    balancer.scheme = which.scheme(object);
    balancer.loadBalancerType = classic ? LoadBalancerType.CLASSIC : LoadBalancerType.NETWORK;
    balancer.loadBalancerIPAddressType =
        !classic && Ipv6.isEnabled(object.getSpec()) ? "dualstack" : null;
    balancer.subnetIds = inputs(part, "subnet-");
    balancer.securityGroupIds = inputs(part, PartKinds.group(""));
    balancer.availabilityZones = which.zones(parts);
    return balancer;
  }

  private static List<String> inputs(PartState part, String prefix) {
    return part.inputs().entrySet().stream()
        .filter(input -> input.getKey().startsWith(prefix))
        .map(Map.Entry::getValue)
        .toList();
  }

  /**
   * Writes the zones of the machines' subnets as failure domains. Zones without the load balancer
   * take only workers, since it forwards nothing there.
   */
  void writeFailureDomains(AWSClusterStatus status) {
    List<String> served = Balancer.PRIMARY.zones(parts);
    Map<String, AWSClusterStatus.FailureDomainSpec> domains = new LinkedHashMap<>();
    for (String zone : ExistingNetwork.zonesForHosts(object, parts)) {
      AWSClusterStatus.FailureDomainSpec domain = new AWSClusterStatus.FailureDomainSpec();
      domain.controlPlane = served.contains(zone);
      domains.put(zone, domain);
    }
    status.failureDomains = domains;
  }
}

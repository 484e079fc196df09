package io.clusterapi.aws.planning;

import static io.clusterapi.aws.planning.PartKinds.KEY_GATEWAY;
import static io.clusterapi.aws.planning.PartKinds.KEY_VPC;
import static io.clusterapi.aws.planning.PartKinds.KEY_ZONES;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.Cidr;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.VPCSpec;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The parts of one cluster's network: a VPC with its subnets, load balancers and, if wanted, a
 * bastion.
 */
public final class ClusterParts {

  private static final int DEFAULT_ZONES = 3;

  private final AWSCluster object;
  private final String cluster;
  private final int apiPort;
  private final int serverPort;
  private final Parts known;
  private final AwsTags tags;
  private final List<String> roles;
  private final List<BalancerParts> balancers;
  private final List<PartSpec> specs = new ArrayList<>();
  private boolean dns64;

  /** For a cluster whose API has the same port everywhere. */
  public ClusterParts(AWSCluster object, String cluster, int apiPort, Parts known) {
    this(object, cluster, apiPort, apiPort, known);
  }

  /**
   * @param cluster name of the Cluster
   * @param apiPort the Cluster's {@code apiServerPort}
   * @param serverPort see {@link ServerPort}
   * @param known the last known state of the parts
   */
  public ClusterParts(AWSCluster object, String cluster, int apiPort, int serverPort, Parts known) {
    this.serverPort = serverPort;
    this.object = object;
    this.cluster = cluster;
    this.apiPort = apiPort;
    this.known = known;
    this.tags =
        new AwsTags(cluster, object.getMetadata().getUid(), object.getSpec().additionalTags)
            .in(object);
    this.roles = SecurityRules.roles(object);
    this.balancers =
        Balancer.of(object).stream()
            .map(which -> new BalancerParts(which, object, cluster, apiPort, serverPort, tags))
            .filter(balancer -> !balancer.awaitsRemoval(known))
            .toList();
  }

  /** Names the ranges of the Pods. Pods without IPv4 need DNS64 and NAT64 to reach IPv4 hosts. */
  public ClusterParts withPods(List<String> ranges) {
    dns64 = Ipv6.isEnabled(object.getSpec()) && Ipv6.isOnlyFamily(ranges);
    return this;
  }

  public DesiredParts desired() {
    // A cluster whose name is taken can never become ready, so it gets no network.
    PartSpec name = balancers.getFirst().freeName();
    if (known.part(KEY_VPC).isEmpty()
        && !ExistingNetwork.isUsed(object, known)
        && known.ready(name.key()).isEmpty()) {
      return DesiredParts.soFar(List.of(name));
    }
    return BucketParts.addTo(networkParts(), object, known, tags);
  }

  private DesiredParts networkParts() {
    VPCSpec vpc =
        Optional.ofNullable(object.getSpec().network).map(network -> network.vpc).orElse(null);
    int limit =
        vpc == null || vpc.availabilityZoneUsageLimit == null
            ? DEFAULT_ZONES
            : vpc.availabilityZoneUsageLimit;
    if (ExistingNetwork.isUsed(object, known)) {
      return inExistingNetwork();
    }
    specs.add(PartSpec.of(KEY_ZONES, PartKinds.ZONES, new Params.Zones(limit)).lookedUp());
    String cidr = vpcCidr(object);
    boolean closed = vpc != null && Boolean.TRUE.equals(vpc.emptyRoutesDefaultVPCSecurityGroup);
    boolean ipv6 = Ipv6.isEnabled(object.getSpec());
    Params.Vpc wanted =
        new Params.Vpc(cidr, vpcTags(vpc), closed ? true : null, ipv6 ? true : null);
    PartSpec network = PartSpec.of(KEY_VPC, PartKinds.VPC, wanted).watched();
    // AWS does not delete a VPC in use. So if an existing one is not found, the credentials belong
    // to another account, and the provider must not make a second network there.
    specs.add(ExistingNetwork.vpcId(object).isPresent() ? network.irreplaceable() : network);
    specs.add(
        PartSpec.of(
                KEY_GATEWAY,
                PartKinds.INTERNET_GATEWAY,
                new Params.InternetGateway(tags.of(KEY_GATEWAY, "common", cluster + "-igw")))
            .dependsOn(KEY_VPC)
            .watched());
    balancers.forEach(balancer -> specs.addAll(balancer.inVpc(known)));
    for (String role : roles) {
      securityGroup(role);
    }
    if (ipv6) {
      specs.add(egressGateway());
    }
    Optional<PartState> zones = known.ready(KEY_ZONES);
    if (zones.isEmpty() || (ipv6 && ipv6Range().isEmpty())) {
      return DesiredParts.soFar(specs);
    }
    SubnetParts subnets = new SubnetParts(object, cluster, tags, dns64, known);
    specs.addAll(subnets.all());
    SecurityRules rules =
        new SecurityRules(object, apiPort, serverPort, ranges(cidr), natIps(known));
    roles.forEach(
        role -> rules(role, rules, rules.needsNatIps(role) ? subnets.natZones() : List.of()));
    for (BalancerParts balancer : balancers) {
      specs.addAll(balancer.inSubnets(subnets::forBalancer, subnets.keys(), true));
    }
    return withBastion(subnets.firstPublic());
  }

  private DesiredParts inExistingNetwork() {
    specs.add(ExistingNetwork.vpc(object));
    balancers.forEach(balancer -> specs.addAll(balancer.inVpc(known)));
    for (String role : roles) {
      securityGroup(role);
    }
    String anchor = object instanceof EksNetwork ? SecurityRules.EKS_NODE : SecurityRules.LB;
    if (override(anchor) == null) {
      specs.add(ExistingNetwork.services(anchor));
    }
    Optional<PartState> vpc = known.ready(KEY_VPC);
    if (vpc.isEmpty()) {
      return DesiredParts.soFar(specs);
    }
    ExistingNetwork network = new ExistingNetwork(object, known);
    specs.addAll(network.parts());
    SecurityRules rules =
        new SecurityRules(
            object, apiPort, serverPort, ranges(vpc.get().attribute("cidr")), List.of());
    roles.forEach(role -> rules(role, rules, List.of()));
    for (BalancerParts balancer : balancers) {
      specs.addAll(
          balancer.inSubnets(
              internal -> network.balancerSubnets(balancer.key(), internal), Map.of(), false));
    }
    return withBastion(network.bastionSubnet());
  }

  /** Lets machines in private subnets open IPv6 connections, and lets nobody in. */
  private PartSpec egressGateway() {
    String key = PartKinds.KEY_EGRESS_GATEWAY;
    return PartSpec.of(
            key,
            PartKinds.EGRESS_GATEWAY,
            new Params.InternetGateway(tags.of(key, "common", cluster + "-eigw")))
        .dependsOn(KEY_VPC)
        .watched();
  }

  /** Empty without IPv6, and until AWS has chosen the range. */
  private Optional<String> ipv6Range() {
    return known
        .part(KEY_VPC)
        .map(vpc -> vpc.attribute(Ipv6.RANGE))
        .filter(range -> !range.isEmpty());
  }

  private List<String> ranges(String ipv4) {
    Stream<String> further = SubnetLayout.secondaryRanges(object).stream().map(Cidr::toString);
    return Stream.of(Stream.of(ipv4), further, ipv6Range().stream())
        .flatMap(ranges -> ranges)
        .toList();
  }

  private DesiredParts withBastion(String subnet) {
    if (!SecurityRules.bastion(object)) {
      return DesiredParts.all(specs);
    }
    Optional<List<PartSpec>> bastion = BastionParts.of(object, cluster, subnet, known, tags);
    bastion.ifPresent(specs::addAll);
    return bastion.isPresent() ? DesiredParts.all(specs) : DesiredParts.soFar(specs);
  }

  private Map<String, String> vpcTags(VPCSpec vpc) {
    Map<String, String> all = new TreeMap<>(vpc == null || vpc.tags == null ? Map.of() : vpc.tags);
    all.putAll(tags.of(KEY_VPC, "common", cluster + "-vpc"));
    return all;
  }

  /** The range of the VPC, upstream's default when none is declared. */
  public static String vpcCidr(AWSCluster object) {
    return Optional.ofNullable(object.getSpec().network)
        .map(network -> network.vpc)
        .map(vpc -> vpc.cidrBlock)
        .filter(cidr -> !cidr.isEmpty())
        .orElse(NetworkSpec.DEFAULT_RANGE);
  }

  /** Public addresses of the NAT gateways known so far. */
  public static List<String> natIps(Parts parts) {
    return parts
        .ofKind(PartKinds.NAT_GATEWAY)
        .map(nat -> nat.attribute("publicIp"))
        .filter(ip -> !ip.isEmpty())
        .toList();
  }

  private void securityGroup(String role) {
    String key = PartKinds.group(role);
    String name = AwsNames.securityGroup(cluster, role);
    String existing = override(role);
    if (existing != null) {
      specs.add(
          PartSpec.of(
                  key,
                  PartKinds.SECURITY_GROUP,
                  new Params.SecurityGroup(name, "", Map.of(), existing))
              .dependsOn(KEY_VPC)
              .lookedUp());
      return;
    }
    Map<String, String> all = tags.of(key, role, name, tags.kubernetesCluster());
    if (!role.equals(SecurityRules.LB)) {
      // The cloud controller manager refuses an instance with two groups that have this tag.
      all.keySet().removeAll(tags.kubernetesCluster().keySet());
    }
    specs.add(
        PartSpec.of(
                key,
                PartKinds.SECURITY_GROUP,
                new Params.SecurityGroup(
                    name, "Kubernetes cluster " + cluster + ": " + role, all, null))
            .dependsOn(KEY_VPC)
            .watched());
  }

  private String override(String role) {
    return Optional.ofNullable(object.getSpec().network)
        .map(network -> network.securityGroupOverrides)
        .map(groups -> groups.get(role))
        .orElse(null);
  }

  // Rules refer to other groups, so they are made after all groups and removed before the first
  // one.
  private void rules(String role, SecurityRules rules, List<String> natZones) {
    if (override(role) != null) {
      // The user owns this group and its rules.
      return;
    }
    // The cloud controller manager of the cluster finds this group by its tag and adds rules for
    // the load balancers of Services. Removing these rules would cut off the Services.
    Boolean shared = role.equals(SecurityRules.LB) ? true : null;
    PartSpec spec =
        PartSpec.of(
            PartKinds.rules(role),
            PartKinds.SECURITY_GROUP_RULES,
            new Params.SecurityGroupRules(PartKinds.group(role), rules.of(role), shared));
    for (String other : roles) {
      spec = spec.dependsOn(PartKinds.group(other));
    }
    for (String zone : natZones) {
      spec = spec.after(PartKinds.nat(zone));
    }
    specs.add(spec.watched());
  }
}

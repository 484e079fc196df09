package io.clusterapi.aws.planning;

import static io.clusterapi.aws.planning.PartKinds.KEY_VPC;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.SubnetSpec;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A VPC with subnets that the user provides. The provider looks it up and never changes its routes,
 * gateways or tags.
 */
public final class ExistingNetwork {
  /** The attribute of the VPC's part with the domain of its DHCP options. */
  public static final String DOMAIN = "domain";

  /** The beginning of the key of the lookup for subnets that the user has added to the list. */
  public static final String ADDED = "added-subnets-";

  private final AWSCluster object;
  private final Parts known;

  /** By the keys of their parts, in the order of the list. */
  private final Map<String, Subnet> subnets = new LinkedHashMap<>();

  /** Listed subnets that have no part, and that the lookup of the VPC has not described. */
  private final List<String> added;

  /** For a cluster whose VPC is looked up. A subnet keeps its key for as long as it has a part. */
  ExistingNetwork(AWSCluster object, Parts known) {
    this.object = object;
    this.known = known;
    Map<String, Subnet> described = new HashMap<>();
    Map<String, String> keys = new LinkedHashMap<>();
    known.ready(KEY_VPC).ifPresent(vpc -> found(vpc).forEach(one -> described.put(one.id(), one)));
    for (PartState part : known.ofKind(PartKinds.SUBNET).filter(PartState::exists).toList()) {
      stored(part)
          .ifPresent(one -> {
            described.put(one.id(), one);
            keys.put(one.id(), part.key());
          });
    }
    List<String> listed = subnetIds(object);
    this.added = listed.stream().filter(id -> !described.containsKey(id)).sorted().toList();
    lookupOfAdded()
        .flatMap(spec -> known.ready(spec.key()))
        .ifPresent(part -> found(part).forEach(one -> described.put(one.id(), one)));
    for (String id : listed) {
      Subnet subnet = described.get(id);
      if (subnet != null) {
        if (!keys.containsKey(id)) {
          keys.put(id, freeKey(subnet, keys));
        }
        subnets.put(keys.get(id), subnet);
      }
    }
    keys.forEach((id, key) -> {
      if (listed.isEmpty() || isInUse(key)) {
        subnets.putIfAbsent(key, described.get(id));
      }
    });
  }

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
  private static List<String> subnetIds(AWSCluster object) {
    return entries(object).map(ExistingNetwork::idOf).distinct().toList();
  }

  private static Stream<SubnetSpec> entries(AWSCluster object) {
    return Stream.ofNullable(object.getSpec().network)
        .flatMap(network -> Stream.ofNullable(network.subnets))
        .flatMap(List::stream);
  }

  /** The identifier of the existing subnet that an entry names. */
  public static String idOf(SubnetSpec entry) {
    return given(entry.resourceID) ? entry.resourceID : entry.id;
  }

  /**
   * The subnets of any cluster that may get new hosts. In an existing network, the list decides.
   */
  public static Stream<PartState> subnetsForHosts(AWSCluster object, Parts known) {
    Predicate<String> offered = offered(object);
    return known
        .ofKind(PartKinds.SUBNET)
        .filter(part -> part.id() != null && (!part.adopted() || offered.test(part.id())));
  }

  /** The zones of the private subnets; of the public subnets if there are no private ones. */
  public static List<String> zonesForHosts(AWSCluster object, Parts known) {
    List<String> hidden = zonesForHosts(object, known, false);
    return hidden.isEmpty() ? zonesForHosts(object, known, true) : hidden;
  }

  private static List<String> zonesForHosts(AWSCluster object, Parts known, boolean isPublic) {
    return subnetsForHosts(object, known)
        .filter(subnet -> subnet.key().startsWith(PartKinds.subnet(isPublic, "")))
        .map(subnet -> subnet.attribute("zone"))
        .distinct()
        .sorted()
        .toList();
  }

  /** Tests whether a subnet is listed, and is not for Pods. Without a list, all subnets stay. */
  private static Predicate<String> offered(AWSCluster object) {
    if (entries(object).findAny().isEmpty()) {
      return _ -> true;
    }
    return entries(object)
            .filter(entry ->
                entry.tags == null
                    || !NetworkSpec.FOR_PODS.equals(entry.tags.get(NetworkSpec.ASSOCIATION)))
            .map(ExistingNetwork::idOf)
            .collect(Collectors.toSet())
        ::contains;
  }

  private static boolean given(String value) {
    return value != null && !value.isEmpty();
  }

  static PartSpec vpc(AWSCluster object) {
    return lookup(KEY_VPC, object, subnetIds(object));
  }

  private static PartSpec lookup(String key, AWSCluster object, List<String> subnets) {
    return PartSpec.of(
            key,
            PartKinds.VPC,
            new Params.ExistingVpc(
                vpcId(object).orElse(""), subnets, Ipv6.isEnabled(object.getSpec()) ? true : null))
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
        .map(words ->
            new Subnet(
                words[0],
                words[1],
                words[2].equals("public"),
                words[3],
                words.length > 4 ? words[4] : null))
        .toList();
  }

  private static Optional<Subnet> stored(PartState part) {
    return PoolParams.read(part.parameters(), Params.Subnet.class)
        .map(one ->
            new Subnet(one.existing(), one.zone(), one.isPublic(), one.cidr(), one.ipv6Cidr()));
  }

  /** If a zone has a second subnet of the same kind, its key gets a number. */
  private static String freeKey(Subnet subnet, Map<String, String> taken) {
    String key = subnet.key();
    for (int number = 2; taken.containsValue(key); number++) {
      key = subnet.key() + "-" + number;
    }
    return key;
  }

  /** Whether a load balancer, the bastion or an EKS cluster is in the subnet. */
  private boolean isInUse(String key) {
    return known.parts().values().stream()
        .anyMatch(part -> part.id() != null && part.inputs().containsKey(key));
  }

  private Optional<PartSpec> lookupOfAdded() {
    return added.isEmpty()
        ? Optional.empty()
        : Optional.of(
            lookup(ADDED + ChildNames.suffix(10, String.join(",", added), ""), object, added));
  }

  /** The subnets as parts, and the lookup of added subnets. */
  List<PartSpec> parts() {
    List<PartSpec> specs = new ArrayList<>();
    lookupOfAdded().ifPresent(specs::add);
    subnets.forEach((key, subnet) ->
        specs.add(
            PartSpec.of(
                    key,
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
                .lookedUp()));
    return specs;
  }

  /**
   * Keys of the subnets for a load balancer, one in each zone. It keeps the subnets that it has,
   * since API servers may be behind them. As upstream, an internal load balancer uses public
   * subnets if there are no private ones.
   */
  List<String> balancerSubnets(String balancer, boolean internal) {
    boolean isPublic = !internal || candidates(false).findAny().isEmpty();
    Map<String, String> byZone = new HashMap<>();
    Stream.concat(subnetsOf(balancer), candidates(isPublic))
        .forEach(key -> byZone.putIfAbsent(subnets.get(key).zone(), key));
    // Stored parameters have this order.
    return byZone.values().stream()
        .sorted(Comparator.comparing(key -> subnets.get(key).id()))
        .toList();
  }

  /** The key of the bastion's subnet; empty text without a public subnet. */
  String bastionSubnet() {
    return Stream.concat(subnetsOf(PartKinds.KEY_BASTION), candidates(true)).findFirst().orElse("");
  }

  private Stream<String> subnetsOf(String user) {
    return known.part(user).filter(part -> part.id() != null).stream()
        .flatMap(part -> part.inputs().keySet().stream())
        .filter(subnets::containsKey);
  }

  private Stream<String> candidates(boolean isPublic) {
    Predicate<String> offered = offered(object);
    return subnets.keySet().stream()
        .filter(key -> {
          Subnet one = subnets.get(key);
          return one.isPublic() == isPublic
              && offered.test(one.id())
              && !Regions.isEdgeZone(one.zone());
        });
  }
}

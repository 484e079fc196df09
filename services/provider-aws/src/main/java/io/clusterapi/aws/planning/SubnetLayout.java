package io.clusterapi.aws.planning;

import io.clusterapi.aws.planning.PlannedSubnet.Use;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.Cidr;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec.SubnetSpec;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The subnets of a VPC that the provider makes: those of {@code spec.network.subnets}, else a
 * public and a private one in each zone. Its range ties an entry to its part, so the order of the
 * list does not matter. A subnet that exists stays as it is, whatever the list says.
 */
public final class SubnetLayout {
  private final AWSCluster object;
  private final String cluster;
  private final Parts known;
  private final List<PlannedSubnet> made = new ArrayList<>();
  private final List<PlannedSubnet> intended = new ArrayList<>();

  /**
   * @param cluster name of the Cluster
   */
  public SubnetLayout(AWSCluster object, String cluster, Parts known) {
    this.object = object;
    this.cluster = cluster;
    this.known = known;
    for (PartState part : known.ofKind(PartKinds.SUBNET).toList()) {
      boolean leaving = part.phase() == PartPhase.DELETING || part.phase() == PartPhase.TERMINATING;
      if (part.id() != null && !leaving) {
        stored(part).ifPresent(made::add);
      } else {
        stored(part).ifPresent(subnet -> intended.add(subnet.with(subnet.key(), null)));
      }
    }
  }

  /** The {@code secondaryCidrBlock} of an EKS cluster. */
  public static Optional<String> podRange(AWSCluster object) {
    return object instanceof EksNetwork eks
        ? Optional.ofNullable(eks.podRange()).filter(text -> !text.isEmpty())
        : Optional.empty();
  }

  /** The ranges of the VPC beside its first. */
  public static List<Cidr> secondaryRanges(AWSCluster object) {
    Stream<String> listed =
        Optional.ofNullable(object.getSpec().network)
            .map(network -> network.vpc)
            .map(vpc -> vpc.secondaryCidrBlocks)
            .stream()
            .flatMap(List::stream)
            .map(block -> block.ipv4CidrBlock);
    return Stream.concat(listed, podRange(object).stream())
        .flatMap(text -> Cidr.usable(text).stream())
        .distinct()
        .toList();
  }

  /**
   * The subnets in the order of the list. Without a list, there are none until the zones are known.
   */
  public List<PlannedSubnet> subnets() {
    List<PlannedSubnet> wanted = new ArrayList<>(declared());
    if (wanted.isEmpty()) {
      List<PlannedSubnet> defaults = defaults();
      if (containsAll(defaults, withoutPods(made))) {
        wanted.addAll(defaults);
      }
    }
    wanted.addAll(forPods(wanted));
    return numbered(matched(wanted));
  }

  /** Whether the list has other subnets than the provider would choose. */
  public boolean isDeclared() {
    List<PlannedSubnet> declared = withoutPods(declared());
    List<PlannedSubnet> defaults = defaults();
    return !declared.isEmpty()
        && !(containsAll(declared, defaults) && containsAll(defaults, declared));
  }

  /** The name of an entry's subnet in AWS. */
  public String nameOf(SubnetSpec entry) {
    String tag = entry.tags == null ? null : entry.tags.get("Name");
    if (tag != null && !tag.isEmpty()) {
      return tag;
    }
    // Older releases of upstream put the identifier there.
    return entry.id.startsWith("subnet-")
        ? cluster + "-" + useOf(entry).key(entry.availabilityZone)
        : entry.id;
  }

  private List<PlannedSubnet> declared() {
    return Optional.ofNullable(object.getSpec().network).map(network -> network.subnets).stream()
        .flatMap(List::stream)
        .map(entry ->
            new PlannedSubnet(
                null,
                entry.id,
                nameOf(entry),
                Cidr.parse(entry.cidrBlock),
                entry.availabilityZone,
                useOf(entry),
                entry.tags == null ? Map.of() : entry.tags,
                declaredIpv6(entry)))
        .toList();
  }

  /** Null unless the entry names a /64 of the VPC's range. */
  private String declaredIpv6(SubnetSpec entry) {
    String vpc = known.part(PartKinds.KEY_VPC).map(part -> part.attribute(Ipv6.RANGE)).orElse("");
    return entry.ipv6CidrBlock != null && !vpc.isEmpty() && Ipv6.hasSubnet(vpc, entry.ipv6CidrBlock)
        ? entry.ipv6CidrBlock
        : null;
  }

  private static Use useOf(SubnetSpec entry) {
    if (Boolean.TRUE.equals(entry.isPublic)) {
      return Use.PUBLIC;
    }
    return entry.tags != null
            && NetworkSpec.FOR_PODS.equals(entry.tags.get(NetworkSpec.ASSOCIATION))
        ? Use.PODS
        : Use.PRIVATE;
  }

  // Each zone's private subnet gets one block. One more block is divided among the public subnets.
  private List<PlannedSubnet> defaults() {
    List<String> zones =
        known
            .ready(PartKinds.KEY_ZONES)
            .map(part -> List.of(part.attribute("zones").split(",")))
            .orElse(List.of());
    Cidr vpc = Cidr.parse(ClusterParts.vpcCidr(object));
    if (!vpc.canSplit(zones.size() + 1)
        || !vpc.split(zones.size() + 1).getFirst().canSplit(zones.size())) {
      return List.of();
    }
    List<Cidr> blocks = vpc.split(zones.size() + 1);
    List<Cidr> publics = blocks.getFirst().split(zones.size());
    List<PlannedSubnet> subnets = new ArrayList<>();
    for (int i = 0; i < zones.size(); i++) {
      subnets.add(derived(publics.get(i), zones.get(i), Use.PUBLIC));
      subnets.add(derived(blocks.get(i + 1), zones.get(i), Use.PRIVATE));
    }
    return Collections.unmodifiableList(subnets);
  }

  /**
   * Divides the Pods' range among the machines' zones, unless the user has divided it otherwise.
   */
  private List<PlannedSubnet> forPods(List<PlannedSubnet> wanted) {
    List<PlannedSubnet> all = Stream.concat(wanted.stream(), made.stream()).toList();
    List<String> zones =
        all.stream()
            .filter(one -> one.use() == Use.PRIVATE)
            .map(PlannedSubnet::zone)
            .distinct()
            .sorted()
            .toList();
    Cidr range = podRange(object).flatMap(Cidr::usable).orElse(null);
    if (range == null || !range.canSplit(zones.size())) {
      return List.of();
    }
    List<Cidr> blocks = range.split(zones.size());
    List<PlannedSubnet> divided =
        IntStream.range(0, zones.size())
            .mapToObj(i -> derived(blocks.get(i), zones.get(i), Use.PODS))
            .toList();
    if (!containsAll(divided, all.stream().filter(one -> range.overlaps(one.range())).toList())) {
      return List.of();
    }
    return divided.stream()
        .filter(one ->
            wanted.stream()
                .noneMatch(other -> other.isPlacedAs(one) || other.id().equals(one.id())))
        .toList();
  }

  private PlannedSubnet derived(Cidr range, String zone, Use use) {
    String name = cluster + "-" + use.key(zone);
    return new PlannedSubnet(null, name, name, range, zone, use, tagsOf(use), null);
  }

  private static Map<String, String> tagsOf(Use use) {
    return use == Use.PODS ? Map.of(NetworkSpec.ASSOCIATION, NetworkSpec.FOR_PODS) : Map.of();
  }

  /** The parameters are unknown after an interrupted update, but then there are attributes. */
  private Optional<PlannedSubnet> stored(PartState part) {
    Optional<Params.Subnet> applied = PoolParams.read(part.parameters(), Params.Subnet.class);
    String zone = applied.map(Params.Subnet::zone).orElse(part.attribute("zone"));
    Use use =
        Stream.of(Use.values())
            .filter(one -> part.key().startsWith(one.key("")))
            .findFirst()
            .orElse(Use.PRIVATE);
    String name = cluster + "-" + part.key();
    String ipv6 = applied.map(Params.Subnet::ipv6Cidr).orElse(part.attribute(Ipv6.RANGE));
    return Cidr.usable(applied.map(Params.Subnet::cidr).orElse(part.attribute("cidr")))
        .map(range ->
            new PlannedSubnet(
                part.key(),
                name,
                applied.map(one -> one.tags().get("Name")).orElse(name),
                range,
                zone,
                use,
                tagsOf(use),
                ipv6.isEmpty() ? null : ipv6));
  }

  /** Gives each entry the key of its part if it has one, and adds the subnets without an entry. */
  private List<PlannedSubnet> matched(List<PlannedSubnet> wanted) {
    List<PlannedSubnet> unlisted = new ArrayList<>(made);
    unlisted.removeIf(part -> wanted.stream().anyMatch(one -> one.range().equals(part.range())));
    List<PlannedSubnet> all = new ArrayList<>();
    for (PlannedSubnet entry : wanted) {
      Optional<PlannedSubnet> part =
          made.stream()
              .filter(one -> one.range().equals(entry.range()))
              .findFirst()
              .or(() ->
                  unlisted.stream()
                      .filter(one -> one.id().equals(entry.id()) || one.name().equals(entry.name()))
                      .findFirst())
              .or(() -> intended.stream().filter(entry::isPlacedAs).findFirst());
      part.ifPresent(unlisted::remove);
      all.add(part.map(entry::as).orElse(entry));
    }
    all.addAll(unlisted);
    return all;
  }

  /** Gives each new subnet the first free key of its zone, and the first free IPv6 range. */
  private List<PlannedSubnet> numbered(List<PlannedSubnet> subnets) {
    String vpc = known.part(PartKinds.KEY_VPC).map(part -> part.attribute(Ipv6.RANGE)).orElse("");
    Set<String> taken = new HashSet<>();
    subnets.stream()
        .flatMap(one -> Stream.of(one.key(), one.ipv6()))
        .filter(Objects::nonNull)
        .forEach(taken::add);
    List<PlannedSubnet> all = new ArrayList<>();
    for (PlannedSubnet one : subnets) {
      String first = one.use().key(one.zone());
      String key =
          one.key() != null
              ? one.key()
              : takeFree(taken, i -> i == 0 ? first : first + "-" + (i + 1));
      String ipv6 =
          one.ipv6() != null || vpc.isEmpty()
              ? one.ipv6()
              : takeFree(taken, i -> Ipv6.subnet(vpc, i));
      all.add(one.with(key, ipv6));
    }
    return all;
  }

  private static String takeFree(Set<String> taken, IntFunction<String> candidates) {
    int number = 0;
    while (!taken.add(candidates.apply(number))) {
      number++;
    }
    return candidates.apply(number);
  }

  private static List<PlannedSubnet> withoutPods(List<PlannedSubnet> subnets) {
    return subnets.stream().filter(one -> one.use() != Use.PODS).toList();
  }

  private static boolean containsAll(List<PlannedSubnet> all, List<PlannedSubnet> some) {
    return some.stream().allMatch(one -> all.stream().anyMatch(one::isPlacedAs));
  }
}

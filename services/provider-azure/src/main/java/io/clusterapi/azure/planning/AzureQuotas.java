package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.check.planning.Alternatives;
import io.clusterapi.provider.check.planning.Demand;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sketch;
import io.clusterapi.provider.part.Account;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The questions of a check about the subscription's quotas in the region. */
public final class AzureQuotas {
  private static final Quota REGION = new Quota("cores", "the region's vCPUs");
  private static final Quota SPOT = new Quota("lowPriorityCores", "Spot vCPUs");
  private static final Quota ADDRESSES = new Quota("PublicIPAddresses", "public IP addresses");
  private static final Quota STANDARD_ADDRESSES =
      new Quota("IPv4StandardSkuPublicIpAddresses", "Standard public IPv4 addresses");

  public record ComputeUsages(String location, Set<String> sizes) implements Query<Compute> {}

  public record NetworkUsages(String location) implements Query<List<ObjectNode>> {}

  /**
   * @param sizes lacks the sizes that the region does not offer
   */
  public record Compute(List<ObjectNode> usages, Map<String, Size> sizes) {}

  /**
   * @param similar other sizes with as many vCPUs, the most similar first
   */
  public record Size(String name, String family, long cpus, List<Size> similar) {}

  /**
   * @param key Azure's name
   * @param name for people
   */
  private record Quota(String key, String name) {
    Optional<Long> findLeft(List<ObjectNode> usages) {
      return usages.stream()
          .filter(one -> one.at("/name/value").asText().equalsIgnoreCase(key))
          .map(one -> one.path("limit").asLong() - one.path("currentValue").asLong())
          .findFirst();
    }

    Finding judge(List<Demand> demands, List<ObjectNode> usages, String remedy) {
      return findLeft(usages)
          .map(left -> Demand.judge(demands, left, name, remedy))
          .orElseGet(() ->
              demands
                  .getFirst()
                  .field()
                  .unknown(
                      Subjects.QUOTA,
                      "Not checked. Azure lists no quota for " + name,
                      "Look up the quota in the Azure portal"));
    }
  }

  /**
   * The new machines that a field asks for.
   *
   * @param reserved whether a reservation has taken their share of the quotas already
   */
  public record Launches(
      FieldRef field, int machines, String size, boolean spot, boolean reserved) {
    Launches(Site site, String size, JsonNode profile) {
      this(
          site.replicasField(),
          site.newMachines(),
          size,
          profile.path("priority").asText().equals("Spot"),
          profile.has("capacityReservation"));
    }

    /** Spot machines have one quota of their own. */
    List<Quota> quotas(String family) {
      return spot ? List.of(SPOT) : List.of(REGION, new Quota(family, "vCPUs in " + family));
    }
  }

  private AzureQuotas() {}

  static List<Probe<?>> probes(Sketch cluster, List<Sketch> machines, String location) {
    List<Probe<?>> probes = new ArrayList<>();
    ofCpus(
            machines.stream().flatMap(AzureQuotas::launches).toList(),
            cluster.site().account(),
            location)
        .ifPresent(probes::add);
    List<Demand> addresses =
        Stream.concat(
                Stream.of(addresses(cluster, "spec.networkSpec", 1)),
                machines.stream()
                    .map(one -> addresses(one, "spec.allocatePublicIP", one.site().newMachines())))
            .filter(demand -> demand.amount() > 0)
            .toList();
    if (!addresses.isEmpty()) {
      probes.add(ofAddresses(addresses, cluster.site().account(), location));
    }
    return probes;
  }

  private static Stream<Launches> launches(Sketch sketch) {
    return Stream.concat(
        sketch
            .all(ArmType.MACHINE.part(), Params.Machine.class)
            .map(one -> one.body().path("properties"))
            .map(one ->
                new Launches(sketch.site(), one.at("/hardwareProfile/vmSize").asText(), one)),
        sketch
            .all(ArmType.SCALE_SET.part(), ScaleSet.class)
            .map(one -> one.model().body())
            .map(one ->
                new Launches(
                    sketch.site(),
                    one.at("/sku/name").asText(),
                    one.at("/properties/virtualMachineProfile"))));
  }

  /** Empty if no machine needs a quota. */
  public static Optional<Probe<?>> ofCpus(
      List<Launches> launches, Account account, String location) {
    List<Launches> counted =
        launches.stream().filter(one -> one.machines() > 0 && !one.reserved()).toList();
    return counted.isEmpty()
        ? Optional.empty()
        : Optional.of(probeCpus(counted, account, location));
  }

  private static Probe<?> probeCpus(List<Launches> all, Account account, String location) {
    Question question =
        new Question(
            Subjects.QUOTA,
            all.getFirst().field(),
            "Use fewer or smaller machines, or ask Azure for a higher quota in " + location);
    return new Probe<>(
        question,
        account,
        new ComputeUsages(location, all.stream().map(Launches::size).collect(Collectors.toSet())),
        false,
        found ->
            demands(all, found.sizes()).entrySet().stream()
                .map(one ->
                    one.getKey()
                        .judge(
                            one.getValue(),
                            found.usages(),
                            advise(one.getKey(), one.getValue(), found, question.remedy())))
                .toList());
  }

  /** For the quota of a family, suggests sizes whose own families have enough quota. */
  private static String advise(Quota quota, List<Demand> demands, Compute found, String usual) {
    Optional<Size> size =
        found.sizes().values().stream()
            .filter(one -> one.family().equals(quota.key()))
            .min(Comparator.comparing(Size::name));
    if (size.isEmpty()) {
      return usual;
    }
    long needed = demands.stream().mapToLong(Demand::amount).sum();
    Stream<String> others =
        size.get().similar().stream()
            .filter(other ->
                new Quota(other.family(), "").findLeft(found.usages()).orElse(0L) >= needed)
            .map(Size::name);
    return SizeSeries.isRestricted(size.get().name())
        ? "Azure grants no more quota for this VM series. Choose a newer size"
            + Alternatives.suchAs(others)
        : usual + Alternatives.describe(". Other sizes have enough quota, such as ", others);
  }

  /** A size that Azure does not offer has its own finding, and counts for nothing here. */
  private static Map<Quota, List<Demand>> demands(List<Launches> all, Map<String, Size> sizes) {
    Map<Quota, List<Demand>> demands = new LinkedHashMap<>();
    for (Launches one : all) {
      Size size = sizes.get(one.size());
      if (size != null) {
        Demand demand = new Demand(one.field(), size.cpus() * one.machines());
        one.quotas(size.family())
            .forEach(quota -> demands.computeIfAbsent(quota, _ -> new ArrayList<>()).add(demand));
      }
    }
    return demands;
  }

  private static Demand addresses(Sketch sketch, String field, int times) {
    return new Demand(
        sketch.site().field(field), times * sketch.created(ArmType.PUBLIC_ADDRESS.part()).count());
  }

  /** The quota of Standard addresses applies if Azure lists it. */
  private static Probe<?> ofAddresses(List<Demand> demands, Account account, String location) {
    Question question =
        new Question(
            Subjects.QUOTA,
            demands.getFirst().field(),
            "Release addresses, or ask Azure for a higher quota in " + location);
    return new Probe<>(
        question,
        account,
        new NetworkUsages(location),
        false,
        usages ->
            Stream.of(ADDRESSES, STANDARD_ADDRESSES)
                .filter(quota -> quota.equals(ADDRESSES) || quota.findLeft(usages).isPresent())
                .map(quota -> quota.judge(demands, usages, question.remedy()))
                .toList());
  }
}

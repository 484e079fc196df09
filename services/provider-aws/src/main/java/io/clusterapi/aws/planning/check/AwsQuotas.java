package io.clusterapi.aws.planning.check;

import io.clusterapi.aws.planning.NodeGroupParams;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.aws.planning.offering.InstanceTypeCheck;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.check.planning.Demand;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sketch;
import io.clusterapi.provider.part.Account;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The questions of a check about the account's quotas in the region. */
public final class AwsQuotas {
  public static final String VPC_CODE = "L-F678F1CE";

  /** The type of a node group that names none. */
  private static final String EKS_TYPE = "t3.medium";

  /** How many more Elastic IPs the account may allocate. */
  public record AddressesLeft() implements Query<Long> {}

  /** How many more VPCs the account may create. */
  public record VpcsLeft() implements Query<Long> {}

  public record CpusLeft(CpuQuota quota, Set<String> types) implements Query<Room> {}

  /**
   * @param cpus by type; it lacks the types that the region does not offer
   */
  public record Room(long left, Map<String, Integer> cpus) {}

  /** New instances, and the field that asks for them. */
  private record Launches(FieldRef field, String type, boolean spot, long count) {}

  private AwsQuotas() {}

  static List<Probe<?>> probes(Sketch cluster, List<Sketch> machines) {
    Site site = cluster.site();
    List<Probe<?>> probes = new ArrayList<>();
    Question addresses =
        site.question(
            Subjects.QUOTA,
            "spec.network.vpc.availabilityZoneUsageLimit",
            "Use fewer zones, release unused Elastic IPs, or ask AWS for a higher quota");
    ofParts(cluster, PartKinds.ELASTIC_IP, addresses, new AddressesLeft(), "Elastic IPs")
        .ifPresent(probes::add);
    Question vpcs =
        site.question(
            Subjects.QUOTA,
            "spec.network.vpc",
            "Use an existing VPC, delete an unused VPC, or ask AWS to raise the quota " + VPC_CODE);
    ofParts(cluster, PartKinds.VPC, vpcs, new VpcsLeft(), "VPCs").ifPresent(probes::add);

    Map<CpuQuota, List<Launches>> byQuota = new LinkedHashMap<>();
    for (Launches launches : launches(cluster, machines)) {
      CpuQuota.of(launches.type(), launches.spot())
          .ifPresentOrElse(
              quota -> byQuota.computeIfAbsent(quota, _ -> new ArrayList<>()).add(launches),
              () -> probes.add(ofUnknownFamily(launches, site.account())));
    }
    byQuota.forEach((quota, all) -> probes.add(ofCpus(quota, all, site.account())));
    return probes;
  }

  private static Optional<Probe<?>> ofParts(
      Sketch cluster, String kind, Question question, Query<Long> query, String name) {
    Demand demand = new Demand(question.field(), cluster.created(kind).count());
    return demand.amount() == 0
        ? Optional.empty()
        : Optional.of(
            Probe.of(
                question,
                cluster.site().account(),
                query,
                left -> Demand.judge(List.of(demand), left, name, question.remedy())));
  }

  /** A type that AWS does not offer has its own finding, and counts for nothing here. */
  private static Probe<?> ofCpus(CpuQuota quota, List<Launches> all, Account account) {
    String remedy = "Use fewer or smaller machines, or ask AWS to raise the quota " + quota.code();
    return new Probe<>(
        new Question(Subjects.QUOTA, all.getFirst().field(), remedy),
        account,
        new CpusLeft(quota, all.stream().map(Launches::type).collect(Collectors.toSet())),
        false,
        room -> {
          List<Demand> demands =
              all.stream()
                  .filter(one -> room.cpus().containsKey(one.type()))
                  .map(one -> new Demand(one.field(), one.count() * room.cpus().get(one.type())))
                  .toList();
          return demands.isEmpty()
              ? List.of()
              : List.of(Demand.judge(demands, room.left(), quota.name(), remedy));
        });
  }

  private static Probe<?> ofUnknownFamily(Launches launches, Account account) {
    Question question =
        new Question(Subjects.QUOTA, launches.field(), "Look up the quota in AWS Service Quotas");
    Finding unknown =
        question.unknown(
            "Not checked. No vCPU quota is known for the instance type " + launches.type(),
            question.remedy());
    return new Probe<>(
        question,
        account,
        new InstanceTypeCheck.Offerings(launches.type(), List.of()),
        false,
        offered -> offered.containsKey(launches.type()) ? List.of(unknown) : List.of());
  }

  private static List<Launches> launches(Sketch cluster, List<Sketch> machines) {
    List<Launches> all =
        new ArrayList<>(ofInstances(cluster, cluster.site().field("spec.bastion"), 1));
    for (Sketch sketch : machines) {
      all.addAll(ofInstances(sketch, sketch.site().replicasField(), sketch.site().newMachines()));
      all.addAll(ofPool(sketch));
    }
    all.removeIf(one -> one.count() == 0 || !AwsCheck.isGiven(one.type()));
    return all;
  }

  private static List<Launches> ofInstances(Sketch sketch, FieldRef field, int count) {
    return sketch
        .created(PartKinds.INSTANCE)
        .map(spec -> Sketch.read(spec, Params.Instance.class))
        .filter(one -> !hasOwnCapacity(one))
        .map(one -> new Launches(field, one.type(), one.spot() != null, count))
        .toList();
  }

  /** A dedicated host or a reservation has taken its share of a quota already. */
  private static boolean hasOwnCapacity(Params.Instance instance) {
    return "host".equals(instance.tenancy())
        || Optional.ofNullable(instance.launch())
            .map(Params.Launch::reservation)
            .filter(one -> one.id() != null || "CapacityReservationsOnly".equals(one.preference()))
            .isPresent();
  }

  private static List<Launches> ofPool(Sketch pool) {
    FieldRef field = pool.site().replicasField();
    long count = pool.site().newMachines();
    Optional<PoolParams.Settings> template =
        pool.all(PartKinds.LAUNCH_TEMPLATE, PoolParams.LaunchTemplate.class)
            .map(PoolParams.LaunchTemplate::settings)
            .findFirst();
    String type = template.map(PoolParams.Settings::type).orElse(null);
    Optional<NodeGroupParams.Fixed> managed =
        pool.all(NodeGroupParams.KIND, NodeGroupParams.class)
            .map(NodeGroupParams::fixed)
            .findFirst();
    if (managed.isPresent()) {
      String chosen =
          Stream.of(managed.get().instanceType(), type)
              .filter(AwsCheck::isGiven)
              .findFirst()
              .orElse(EKS_TYPE);
      return List.of(new Launches(field, chosen, managed.get().spot(), count));
    }
    return pool.all(PartKinds.SCALING_GROUP, PoolParams.ScalingGroup.class)
        .findFirst()
        .map(PoolParams.ScalingGroup::mixed)
        .map(mixed -> ofMixed(field, mixed, type, count))
        .orElse(
            List.of(
                new Launches(
                    field, type, template.map(PoolParams.Settings::spot).isPresent(), count)));
  }

  /** The first type stands for all. Auto Scaling rounds the On-Demand share up. */
  private static List<Launches> ofMixed(
      FieldRef field, PoolParams.MixedInstances mixed, String ofTemplate, long count) {
    String type = mixed.types().isEmpty() ? ofTemplate : mixed.types().getFirst();
    long spot =
        Math.max(0, count - mixed.onDemandBase()) * (100 - mixed.onDemandPercentage()) / 100;
    return List.of(
        new Launches(field, type, false, count - spot), new Launches(field, type, true, spot));
  }
}

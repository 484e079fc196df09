package io.clusterapi.machine.planning.set;

import io.clusterapi.machine.planning.machine.MachineConditions;
import io.clusterapi.machine.planning.machine.MachineUpdate;
import io.clusterapi.machine.planning.machine.ZoneSpread;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The order in which a shrinking set deletes Machines, by upstream's priorities: Machines that are
 * being deleted, Machines that a user marked, Machines in an update, unhealthy Machines, then the
 * set's order. At equal priority, unavailable Machines go first, because a rollout relies on that.
 * Spread Machines leave the fullest zone first. Then the name decides, so that every plan picks the
 * same Machines.
 */
public final class DeletionOrder {
  private static final double MUST_DELETE = 100;
  private static final double SHOULD_DELETE = 80;
  private static final double UPDATING = 75;
  private static final double BETTER_DELETE = 50;
  private static final double COULD_DELETE = 20;
  private static final double SECONDS_PER_TEN_DAYS = Duration.ofDays(10).toSeconds();

  private DeletionOrder() {}

  /** The Machines in the order of deletion. */
  public static List<Machine> sorted(List<Machine> machines, String order, Instant now) {
    record Ranked(Machine machine, double priority, boolean available, String name) {}
    Comparator<Ranked> byNeed =
        Comparator.<Ranked>comparingDouble(ranked -> -ranked.priority())
            .thenComparing(Ranked::available);
    List<Ranked> all =
        machines.stream()
            .map(machine ->
                new Ranked(
                    machine,
                    priority(machine, order, now),
                    isAvailable(machine),
                    machine.getMetadata().getName()))
            .sorted(byNeed.thenComparing(Ranked::name))
            .toList();
    // How many Machines a zone still has when it is this Machine's turn.
    Map<String, Integer> left = new HashMap<>();
    Map<String, Integer> sizes = new HashMap<>();
    for (int i = all.size() - 1; i >= 0; i--) {
      left.put(all.get(i).name(), sizes.merge(spreadZone(all.get(i).machine()), 1, Integer::sum));
    }
    return all.stream()
        .sorted(
            byNeed
                .thenComparing(ranked -> -left.get(ranked.name()))
                .thenComparing(ranked -> spreadZone(ranked.machine())))
        .map(Ranked::machine)
        .toList();
  }

  /** Machines that are not spread count as one zone. */
  private static String spreadZone(Machine machine) {
    return ZoneSpread.isAskedBy(machine) ? String.valueOf(machine.getSpec().failureDomain) : "";
  }

  static double priority(Machine machine, String order, Instant now) {
    if (Objects.isDeleting(machine)) {
      return MUST_DELETE;
    }
    if (Objects.annotations(machine).containsKey(Labels.DELETE_MACHINE)) {
      return SHOULD_DELETE;
    }
    if (MachineUpdate.isUnderWay(machine)) {
      return UPDATING;
    }
    if (isUnhealthy(machine)) {
      return BETTER_DELETE;
    }
    return switch (order == null ? "Random" : order) {
      case "Oldest" -> byAge(machine, now);
      case "Newest" -> BETTER_DELETE - byAge(machine, now);
      default -> COULD_DELETE;
    };
  }

  private static double byAge(Machine machine, Instant now) {
    Instant created = Instant.parse(machine.getMetadata().getCreationTimestamp());
    double age = Math.max(0, Duration.between(created, now).toSeconds());
    return BETTER_DELETE * (1 - Math.exp(-age / SECONDS_PER_TEN_DAYS));
  }

  public static boolean isAvailable(Machine machine) {
    return machine.getStatus() != null
        && !MachineUpdate.isDisruptive(machine)
        && Conditions.isTrue(MachineConditions.conditions(machine), "Available");
  }

  private static boolean isUnhealthy(Machine machine) {
    if (machine.getStatus() == null || machine.getStatus().nodeRef == null) {
      return true;
    }
    List<io.fabric8.kubernetes.api.model.Condition> conditions =
        MachineConditions.conditions(machine);
    return Conditions.isFalse(conditions, "NodeHealthy")
        || Conditions.isFalse(conditions, "HealthCheckSucceeded");
  }
}

package io.clusterapi.machine.planning.deployment;

import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.state.Amounts;
import io.clusterapi.machine.planning.state.Deployments;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import io.clusterapi.model.conditions.Stalled;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentSpec;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.planning.Note;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes the replicas of each MachineSet of a MachineDeployment. It runs after every change of a
 * set, and so moves the replicas from the old sets to the new set within maxSurge and
 * maxUnavailable.
 *
 * <p>Example with replicas 3, maxSurge 1, maxUnavailable 0: new 0→1 (total 4), wait until that
 * Machine is available, old 3→2, new 1→2, and so on. At every moment at least 3 Machines are
 * available and at most 4 exist.
 */
final class RolloutPlanner {

  /** The new replicas of each MachineSet that changes, and the reason, both by the set's name. */
  record Scaling(Map<String, Integer> replicas, Map<String, Note> notes) {
    static final Scaling NONE = new Scaling(Map.of(), Map.of());
  }

  private RolloutPlanner() {}

  static Scaling plan(
      MachineDeployment deployment,
      MachineSet current,
      List<MachineSet> sets,
      Machines machines,
      int unavailable) {
    return plan(deployment, current, sets, machines, unavailable, false);
  }

  /**
   * @param newestFirst whether the rollout corrects a failed change, whose set is the newest
   */
  static Scaling plan(
      MachineDeployment deployment,
      MachineSet current,
      List<MachineSet> sets,
      Machines machines,
      int unavailable,
      boolean newestFirst) {
    Comparator<String> order = newestFirst ? Comparator.reverseOrder() : Comparator.naturalOrder();
    int desired = Deployments.replicas(deployment);
    List<MachineSet> old =
        sets.stream()
            .filter(set -> set != current && !Objects.isDeleting(set))
            .sorted(Comparator.comparing(set -> set.getMetadata().getCreationTimestamp(), order))
            .toList();
    Map<String, Integer> wanted = new LinkedHashMap<>();
    Map<String, Note> notes = new LinkedHashMap<>();
    old.stream()
        .filter(set -> isRejected(deployment, set, machines))
        .forEach(set ->
            scale(
                set,
                0,
                wanted,
                notes,
                "the cloud has refused to create the instances for this MachineSet's Machines"));
    if (!wanted.isEmpty()) {
      return new Scaling(wanted, notes);
    }
    // A deleted set wants no Machines, but its hosts count until they are shut down.
    int leaving =
        sets.stream().filter(Objects::isDeleting).mapToInt(RolloutPlanner::statusReplicas).sum();
    int oldTotal = leaving + old.stream().mapToInt(RolloutPlanner::peakReplicas).sum();
    if (oldTotal == 0) {
      scale(current, desired, wanted, notes, "MachineDeployment needs " + desired + " replicas");
      return new Scaling(wanted, notes);
    }
    boolean onDelete = Deployments.isOnDelete(deployment);
    int surge = onDelete ? 0 : maxSurge(deployment, desired);

    int room = desired + surge - oldTotal - peakReplicas(current);
    if (room > 0 || Deployments.specReplicas(current) > desired) {
      scale(
          current,
          Math.min(desired, Deployments.specReplicas(current) + Math.max(0, room)),
          wanted,
          notes,
          "the rollout allows at most " + (desired + surge) + " Machines in total, old and new");
    }
    if (onDelete) {
      shrinkOnDelete(old, current, desired, wanted, notes);
    } else {
      shrinkRolling(old, current, machines, desired, unavailable, wanted, notes);
    }
    return new Scaling(wanted, notes);
  }

  /**
   * Plans a paused deployment. No set replaces another, but together the sets follow spec.replicas.
   * The largest set grows or shrinks first, and the surge of a rollout may stay.
   */
  static Scaling planPaused(MachineDeployment deployment, List<MachineSet> sets) {
    int desired = Deployments.replicas(deployment);
    List<MachineSet> largest =
        sets.stream()
            .filter(set -> !Objects.isDeleting(set))
            .sorted(
                Comparator.<MachineSet>comparingInt(set -> -Deployments.specReplicas(set))
                    .thenComparing(
                        set -> set.getMetadata().getCreationTimestamp(), Comparator.reverseOrder()))
            .toList();
    boolean several = largest.stream().filter(set -> Deployments.specReplicas(set) > 0).count() > 1;
    int limit =
        desired
            + (several && desired > 0 && !Deployments.isOnDelete(deployment)
                ? maxSurge(deployment, desired)
                : 0);
    int total = largest.stream().mapToInt(Deployments::specReplicas).sum();
    int change = total > limit ? limit - total : Math.max(0, desired - total);
    Map<String, Integer> wanted = new LinkedHashMap<>();
    Map<String, Note> notes = new LinkedHashMap<>();
    for (MachineSet set : largest) {
      int next = Math.max(0, Deployments.specReplicas(set) + change);
      change -= next - Deployments.specReplicas(set);
      scale(set, next, wanted, notes, "paused MachineDeployment needs " + desired + " replicas");
    }
    return new Scaling(wanted, notes);
  }

  /**
   * OnDelete: old sets shrink by the Machines that the user deleted. If the deployment was scaled
   * down, they also lose the excess, oldest set first.
   */
  private static void shrinkOnDelete(
      List<MachineSet> old,
      MachineSet current,
      int desired,
      Map<String, Integer> wanted,
      Map<String, Note> notes) {
    int excess =
        Deployments.specReplicas(current)
            + old.stream()
                .mapToInt(set -> Math.min(Deployments.specReplicas(set), statusReplicas(set)))
                .sum()
            - desired;
    for (MachineSet set : old) {
      int left = Math.min(Deployments.specReplicas(set), statusReplicas(set));
      int drop = Math.min(Math.max(0, excess), left);
      excess -= drop;
      scale(
          set,
          left - drop,
          wanted,
          notes,
          "with the OnDelete strategy, the old MachineSet shrinks as its Machines are deleted");
    }
  }

  /**
   * Shrinks the old sets as far as desired − maxUnavailable Machines stay available. Unavailable
   * Machines go first, oldest set first. Machines that are being deleted are already counted.
   */
  private static void shrinkRolling(
      List<MachineSet> old,
      MachineSet current,
      Machines machines,
      int desired,
      int unavailable,
      Map<String, Integer> wanted,
      Map<String, Note> notes) {
    int total =
        Deployments.specReplicas(current) + old.stream().mapToInt(Deployments::specReplicas).sum();
    int newUnavailable =
        Math.max(0, Deployments.specReplicas(current) - countAvailable(current, machines));
    int budget = total - (desired - unavailable) - newUnavailable;
    Map<String, Integer> left = new LinkedHashMap<>();
    old.forEach(set -> left.put(set.getMetadata().getName(), Deployments.specReplicas(set)));
    for (MachineSet set : old) {
      String name = set.getMetadata().getName();
      int broken = Math.max(0, left.get(name) - countAvailable(set, machines));
      int drop = Math.min(Math.max(0, budget), broken);
      left.merge(name, -drop, Integer::sum);
      budget -= drop;
    }
    for (MachineSet set : old) {
      String name = set.getMetadata().getName();
      int drop = Math.min(Math.max(0, budget), left.get(name));
      left.merge(name, -drop, Integer::sum);
      budget -= drop;
    }
    for (MachineSet set : old) {
      scale(
          set,
          left.get(set.getMetadata().getName()),
          wanted,
          notes,
          "the rollout removes old Machines, while keeping at least "
              + (desired - unavailable)
              + " Machines available");
    }
  }

  static void scale(
      MachineSet set,
      int replicas,
      Map<String, Integer> wanted,
      Map<String, Note> notes,
      String why) {
    if (Deployments.specReplicas(set) != replicas) {
      wanted.put(set.getMetadata().getName(), replicas);
      notes.put(
          set.getMetadata().getName(),
          Note.of(
              replicas > Deployments.specReplicas(set)
                  ? MachineReason.ScalingUp
                  : MachineReason.ScalingDown,
              "MachineSet %s %d -> %d: %s",
              set.getMetadata().getName(),
              Deployments.specReplicas(set),
              replicas,
              why));
    }
  }

  static int maxUnavailable(MachineDeployment deployment, int desired) {
    int unavailable =
        Amounts.resolve(
            rolling(deployment).map(rolling -> rolling.maxUnavailable), 0, desired, false);
    // Percentages of small numbers can both resolve to 0, which could never move.
    return unavailable == 0 && maxSurge(deployment, desired) == 0 ? 1 : unavailable;
  }

  static int maxSurge(MachineDeployment deployment, int desired) {
    return Amounts.resolve(rolling(deployment).map(rolling -> rolling.maxSurge), 1, desired, true);
  }

  private static Optional<MachineDeploymentSpec.RollingUpdate> rolling(
      MachineDeployment deployment) {
    return Optional.ofNullable(deployment.getSpec().rollout)
        .map(rollout -> rollout.strategy)
        .map(strategy -> strategy.rollingUpdate);
  }

  /** The number of Machines that the set has or is about to have. */
  private static int peakReplicas(MachineSet set) {
    return Math.max(Deployments.specReplicas(set), statusReplicas(set));
  }

  private static int statusReplicas(MachineSet set) {
    return set.getStatus() == null || set.getStatus().replicas == null
        ? 0
        : set.getStatus().replicas;
  }

  /** The set's status may be a round behind its Machines. */
  private static int countAvailable(MachineSet set, Machines machines) {
    return machines.controlledBy(set).staying().count(MachineTraits::isAvailable);
  }

  /**
   * Whether the set has no instance because the cloud rejects its template. A failure that may
   * pass, such as a missing image, counts only in a deployment that has never been available.
   */
  static boolean isRejected(MachineDeployment deployment, MachineSet set, Machines machines) {
    Machines own = machines.controlledBy(set);
    boolean neverRan =
        deployment.getStatus() != null
            && deployment.getStatus().conditions != null
            && Fault.wasNeverAvailable(deployment.getStatus().conditions);
    return !own.any(MachineTraits::hasHost)
        && own.any(
            machine -> Conditions.has(machine.conditions(), neverRan ? Fault.TYPE : Stalled.TYPE));
  }
}

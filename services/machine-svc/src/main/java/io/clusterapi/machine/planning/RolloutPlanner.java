package io.clusterapi.machine.planning;

import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentSpec;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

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
  record Scaling(Map<String, Integer> replicas, Map<String, Note> notes) {}

  private RolloutPlanner() {}

  /**
   * The set with the deployment's template: the largest, then the oldest. After spec.rollout.after
   * has passed, the set must be newer than that time.
   */
  static Optional<MachineSet> currentSet(
      MachineDeployment deployment, List<MachineSet> sets, Instant now) {
    String wanted = rolloutKey(deployment.getSpec().template.spec);
    List<MachineSet> equal =
        sets.stream()
            .filter(set -> !Objects.isDeleting(set))
            .filter(set -> rolloutKey(set.getSpec().template.spec).equals(wanted))
            .toList();
    List<MachineSet> renewed =
        equal.stream()
            .filter(
                set ->
                    rolloutAfter(deployment, now)
                        .filter(time -> created(set).isBefore(time))
                        .isEmpty())
            .toList();
    // A set that is newer than that time proves that the time has passed, even if the clock was set
    // back.
    boolean due = rolloutAfter(deployment, now).filter(now::isBefore).isEmpty();
    return (due || !renewed.isEmpty() ? renewed : equal)
        .stream()
            .min(
                Comparator.<MachineSet>comparingInt(set -> -specReplicas(set))
                    .thenComparing(set -> set.getMetadata().getCreationTimestamp())
                    .thenComparing(set -> set.getMetadata().getName()));
  }

  /** Whether the time of a restart has passed and the set is older than that time. */
  static boolean isOverdue(MachineDeployment deployment, MachineSet set, Instant now) {
    return rolloutAfter(deployment, now)
        .filter(time -> !now.isBefore(time) && created(set).isBefore(time))
        .isPresent();
  }

  /** spec.rollout.after, and the time of a CredentialRotation. */
  static Stream<String> restartTimes(MachineDeployment deployment) {
    return Stream.concat(
        Stream.ofNullable(deployment.getSpec().rollout)
            .flatMap(rollout -> Stream.ofNullable(rollout.after)),
        RotatedWorkers.find(deployment).stream());
  }

  /** The latest of those times that has passed; else the next. */
  static Optional<String> findRestart(MachineDeployment deployment, Instant now) {
    Comparator<String> byTime = Comparator.comparing(RolloutPlanner::toInstant);
    return restartTimes(deployment)
        .filter(time -> !now.isBefore(toInstant(time)))
        .max(byTime)
        .or(() -> restartTimes(deployment).min(byTime));
  }

  private static Optional<Instant> rolloutAfter(MachineDeployment deployment, Instant now) {
    return findRestart(deployment, now).map(RolloutPlanner::toInstant);
  }

  /** In whole seconds, like the creation time of a set. */
  static Instant toInstant(String time) {
    return OffsetDateTime.parse(time).toInstant().truncatedTo(ChronoUnit.SECONDS);
  }

  private static Instant created(MachineSet set) {
    return Instant.parse(set.getMetadata().getCreationTimestamp());
  }

  /**
   * The parts of a template whose change needs new Machines. Labels, timeouts, gates and taints do
   * not.
   */
  static String rolloutKey(MachineSpec template) {
    StringBuilder key = new StringBuilder();
    key.append(template.version).append('|').append(template.failureDomain).append('|');
    if (template.bootstrap.configRef != null) {
      key.append(template.bootstrap.configRef.kind).append('/');
      key.append(template.bootstrap.configRef.name);
    } else {
      key.append(template.bootstrap.dataSecretName);
    }
    key.append('|').append(template.infrastructureRef.kind).append('/');
    key.append(template.infrastructureRef.name);
    return key.toString();
  }

  static Scaling plan(
      MachineDeployment deployment,
      MachineSet current,
      List<MachineSet> sets,
      List<Machine> machines) {
    int desired = replicas(deployment);
    List<MachineSet> old =
        sets.stream()
            .filter(set -> set != current && !Objects.isDeleting(set))
            .sorted(
                Comparator.comparing((MachineSet set) -> set.getMetadata().getCreationTimestamp()))
            .toList();
    Map<String, Integer> wanted = new LinkedHashMap<>();
    Map<String, Note> notes = new LinkedHashMap<>();
    // A deleted set wants no Machines, but its hosts count until they are shut down.
    int leaving =
        sets.stream().filter(Objects::isDeleting).mapToInt(RolloutPlanner::statusReplicas).sum();
    int oldTotal = leaving + old.stream().mapToInt(RolloutPlanner::peakReplicas).sum();
    if (oldTotal == 0) {
      scale(current, desired, wanted, notes, "MachineDeployment wants " + desired + " replicas");
      return new Scaling(wanted, notes);
    }
    boolean onDelete = isOnDelete(deployment);
    int surge = onDelete ? 0 : maxSurge(deployment, desired);
    int unavailable = maxUnavailable(deployment, desired);
    int room = desired + surge - oldTotal - peakReplicas(current);
    if (room > 0 || specReplicas(current) > desired) {
      scale(
          current,
          Math.min(desired, specReplicas(current) + Math.max(0, room)),
          wanted,
          notes,
          "rolling out, at most " + (desired + surge) + " Machines");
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
    int desired = replicas(deployment);
    List<MachineSet> largest =
        sets.stream()
            .filter(set -> !Objects.isDeleting(set))
            .sorted(
                Comparator.<MachineSet>comparingInt(set -> -specReplicas(set))
                    .thenComparing(
                        set -> set.getMetadata().getCreationTimestamp(), Comparator.reverseOrder()))
            .toList();
    boolean several = largest.stream().filter(set -> specReplicas(set) > 0).count() > 1;
    int limit =
        desired
            + (several && desired > 0 && !isOnDelete(deployment)
                ? maxSurge(deployment, desired)
                : 0);
    int total = largest.stream().mapToInt(RolloutPlanner::specReplicas).sum();
    int change = total > limit ? limit - total : Math.max(0, desired - total);
    Map<String, Integer> wanted = new LinkedHashMap<>();
    Map<String, Note> notes = new LinkedHashMap<>();
    for (MachineSet set : largest) {
      int next = Math.max(0, specReplicas(set) + change);
      change -= next - specReplicas(set);
      scale(set, next, wanted, notes, "paused MachineDeployment wants " + desired + " replicas");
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
        specReplicas(current)
            + old.stream().mapToInt(set -> Math.min(specReplicas(set), statusReplicas(set))).sum()
            - desired;
    for (MachineSet set : old) {
      int left = Math.min(specReplicas(set), statusReplicas(set));
      int drop = Math.min(Math.max(0, excess), left);
      excess -= drop;
      scale(
          set, left - drop, wanted, notes, "OnDelete: the old set shrinks by its deleted Machines");
    }
  }

  /**
   * Shrinks the old sets as far as desired − maxUnavailable Machines stay available. Unavailable
   * Machines go first, oldest set first. Machines that are being deleted are already counted.
   */
  private static void shrinkRolling(
      List<MachineSet> old,
      MachineSet current,
      List<Machine> machines,
      int desired,
      int unavailable,
      Map<String, Integer> wanted,
      Map<String, Note> notes) {
    int total = specReplicas(current) + old.stream().mapToInt(RolloutPlanner::specReplicas).sum();
    int newUnavailable = Math.max(0, specReplicas(current) - countAvailable(current, machines));
    int budget = total - (desired - unavailable) - newUnavailable;
    Map<String, Integer> left = new LinkedHashMap<>();
    old.forEach(set -> left.put(set.getMetadata().getName(), specReplicas(set)));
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
          "rolling out, at least " + (desired - unavailable) + " Machines stay available");
    }
  }

  static void scale(
      MachineSet set,
      int replicas,
      Map<String, Integer> wanted,
      Map<String, Note> notes,
      String why) {
    if (specReplicas(set) != replicas) {
      wanted.put(set.getMetadata().getName(), replicas);
      notes.put(
          set.getMetadata().getName(),
          Note.of(
              replicas > specReplicas(set) ? MachineReason.ScalingUp : MachineReason.ScalingDown,
              "MachineSet %s %d -> %d: %s",
              set.getMetadata().getName(),
              specReplicas(set),
              replicas,
              why));
    }
  }

  static int replicas(MachineDeployment deployment) {
    return deployment.getSpec().replicas == null ? 1 : deployment.getSpec().replicas;
  }

  static int maxUnavailable(MachineDeployment deployment, int desired) {
    int unavailable =
        resolve(rolling(deployment).map(rolling -> rolling.maxUnavailable), 0, desired, false);
    // Percentages of small numbers can both resolve to 0, which could never move.
    return unavailable == 0 && maxSurge(deployment, desired) == 0 ? 1 : unavailable;
  }

  static int maxSurge(MachineDeployment deployment, int desired) {
    return resolve(rolling(deployment).map(rolling -> rolling.maxSurge), 1, desired, true);
  }

  static boolean isOnDelete(MachineDeployment deployment) {
    MachineDeploymentSpec.Rollout rollout = deployment.getSpec().rollout;
    return rollout != null && rollout.strategy != null && "OnDelete".equals(rollout.strategy.type);
  }

  private static Optional<MachineDeploymentSpec.RollingUpdate> rolling(
      MachineDeployment deployment) {
    return Optional.ofNullable(deployment.getSpec().rollout)
        .map(rollout -> rollout.strategy)
        .map(strategy -> strategy.rollingUpdate);
  }

  private static int resolve(
      Optional<IntOrString> value, int fallback, int desired, boolean roundUp) {
    return value.map(given -> resolve(given, desired, roundUp)).orElse(fallback);
  }

  /** Returns a number as it is, and resolves a percentage of the total. */
  static int resolve(IntOrString value, int total, boolean roundUp) {
    if (value.getIntVal() != null) {
      return value.getIntVal();
    }
    String text = value.getStrVal().replace("%", "").trim();
    double exact = Integer.parseInt(text) * (double) total / 100.0;
    return (int) (roundUp ? Math.ceil(exact) : Math.floor(exact));
  }

  private static int specReplicas(MachineSet set) {
    return set.getSpec().replicas == null ? 1 : set.getSpec().replicas;
  }

  /** The number of Machines that the set has or is about to have. */
  private static int peakReplicas(MachineSet set) {
    return Math.max(specReplicas(set), statusReplicas(set));
  }

  private static int statusReplicas(MachineSet set) {
    return set.getStatus() == null || set.getStatus().replicas == null
        ? 0
        : set.getStatus().replicas;
  }

  /** The set's status may be a round behind its Machines. */
  private static int countAvailable(MachineSet set, List<Machine> machines) {
    return Replicas.of(
            machines.stream()
                .filter(
                    machine -> Objects.isControlledBy(machine, set) && !Objects.isDeleting(machine))
                .toList())
        .available();
  }
}

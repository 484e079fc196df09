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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How many replicas each MachineSet of a MachineDeployment should have now. Pure; planned again
 * after every change of a set, it walks from the old sets to the new one within maxSurge and
 * maxUnavailable.
 *
 * <p>Example with replicas 3, maxSurge 1, maxUnavailable 0: new 0→1 (total 4), wait until it is
 * available, old 3→2, new 1→2, … so that at every moment at least 3 are available and at most 4
 * exist.
 */
final class RolloutPlanner {

  /** Wanted replicas by MachineSet name, for those that change, with the reasons. */
  record Scaling(Map<String, Integer> replicas, List<Note> notes) {}

  private RolloutPlanner() {}

  /**
   * The set whose template is the deployment's: most replicas first, then oldest. Once
   * spec.rollout.after has passed it must have been made since.
   */
  static Optional<MachineSet> current(
      MachineDeployment deployment, List<MachineSet> sets, Instant now) {
    String wanted = rolloutKey(deployment.getSpec().template.spec);
    List<MachineSet> equal =
        sets.stream()
            .filter(set -> !Objects.isDeleting(set))
            .filter(set -> rolloutKey(set.getSpec().template.spec).equals(wanted))
            .toList();
    List<MachineSet> renewed =
        equal.stream()
            .filter(set -> after(deployment).filter(time -> created(set).isBefore(time)).isEmpty())
            .toList();
    // One that was made since tells that the time had come, though the clock was set back.
    boolean due = after(deployment).filter(now::isBefore).isEmpty();
    return (due || !renewed.isEmpty() ? renewed : equal)
        .stream()
            .min(
                Comparator.<MachineSet>comparingInt(set -> -spec(set))
                    .thenComparing(set -> set.getMetadata().getCreationTimestamp())
                    .thenComparing(set -> set.getMetadata().getName()));
  }

  /** Whether the time has come to replace the Machines of a set, whatever they are. */
  static boolean isOverdue(MachineDeployment deployment, MachineSet set, Instant now) {
    return after(deployment)
        .filter(time -> !now.isBefore(time) && created(set).isBefore(time))
        .isPresent();
  }

  /** When Machines made before then are to be replaced; in whole seconds, as sets know theirs. */
  static Optional<Instant> after(MachineDeployment deployment) {
    return Optional.ofNullable(deployment.getSpec().rollout)
        .map(rollout -> rollout.after)
        .map(after -> OffsetDateTime.parse(after).toInstant().truncatedTo(ChronoUnit.SECONDS));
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
    List<Note> notes = new ArrayList<>();
    // A set that is deleted keeps nothing, but its hosts are there until they are shut down.
    int leaving =
        sets.stream().filter(Objects::isDeleting).mapToInt(RolloutPlanner::existing).sum();
    int oldTotal = leaving + old.stream().mapToInt(RolloutPlanner::most).sum();
    if (oldTotal == 0) {
      scale(current, desired, wanted, notes, "MachineDeployment wants " + desired + " replicas");
      return new Scaling(wanted, notes);
    }
    boolean onDelete = isOnDelete(deployment);
    int surge = onDelete ? 0 : maxSurge(deployment, desired);
    int unavailable = maxUnavailable(deployment, desired);
    int room = desired + surge - oldTotal - most(current);
    if (room > 0 || spec(current) > desired) {
      scale(
          current,
          Math.min(desired, spec(current) + Math.max(0, room)),
          wanted,
          notes,
          "rolling out, at most " + (desired + surge) + " Machines");
    }
    if (onDelete) {
      follow(old, current, desired, wanted, notes);
    } else {
      shrink(old, current, machines, desired, unavailable, wanted, notes);
    }
    return new Scaling(wanted, notes);
  }

  /**
   * A paused deployment: no set takes over from another, but together they still follow the number
   * that is wanted. Of several the largest grows or shrinks first, and Machines that a rollout made
   * beyond that number may stay.
   */
  static Scaling hold(MachineDeployment deployment, List<MachineSet> sets) {
    int desired = replicas(deployment);
    List<MachineSet> largest =
        sets.stream()
            .filter(set -> !Objects.isDeleting(set))
            .sorted(
                Comparator.<MachineSet>comparingInt(set -> -spec(set))
                    .thenComparing(
                        set -> set.getMetadata().getCreationTimestamp(), Comparator.reverseOrder()))
            .toList();
    boolean several = largest.stream().filter(set -> spec(set) > 0).count() > 1;
    int limit =
        desired
            + (several && desired > 0 && !isOnDelete(deployment)
                ? maxSurge(deployment, desired)
                : 0);
    int total = largest.stream().mapToInt(RolloutPlanner::spec).sum();
    int change = total > limit ? limit - total : Math.max(0, desired - total);
    Map<String, Integer> wanted = new LinkedHashMap<>();
    List<Note> notes = new ArrayList<>();
    for (MachineSet set : largest) {
      int next = Math.max(0, spec(set) + change);
      change -= next - spec(set);
      scale(set, next, wanted, notes, "paused MachineDeployment wants " + desired + " replicas");
    }
    return new Scaling(wanted, notes);
  }

  /**
   * OnDelete: old sets give up what the user deleted, and what is too much when the deployment was
   * scaled down, oldest first.
   */
  private static void follow(
      List<MachineSet> old,
      MachineSet current,
      int desired,
      Map<String, Integer> wanted,
      List<Note> notes) {
    int excess =
        spec(current)
            + old.stream().mapToInt(set -> Math.min(spec(set), existing(set))).sum()
            - desired;
    for (MachineSet set : old) {
      int left = Math.min(spec(set), existing(set));
      int drop = Math.min(Math.max(0, excess), left);
      excess -= drop;
      scale(set, left - drop, wanted, notes, "OnDelete follows what was deleted");
    }
  }

  /**
   * Old sets give up what is not needed to keep desired − maxUnavailable available: unavailable
   * Machines first, oldest set first. Machines already on their way out have been counted.
   */
  private static void shrink(
      List<MachineSet> old,
      MachineSet current,
      List<Machine> machines,
      int desired,
      int unavailable,
      Map<String, Integer> wanted,
      List<Note> notes) {
    int total = spec(current) + old.stream().mapToInt(RolloutPlanner::spec).sum();
    int newUnavailable = Math.max(0, spec(current) - available(current, machines));
    int budget = total - (desired - unavailable) - newUnavailable;
    Map<String, Integer> left = new LinkedHashMap<>();
    old.forEach(set -> left.put(set.getMetadata().getName(), spec(set)));
    for (MachineSet set : old) {
      String name = set.getMetadata().getName();
      int broken = Math.max(0, left.get(name) - available(set, machines));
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

  private static void scale(
      MachineSet set, int replicas, Map<String, Integer> wanted, List<Note> notes, String why) {
    if (spec(set) != replicas) {
      wanted.put(set.getMetadata().getName(), replicas);
      notes.add(
          Note.of(
              replicas > spec(set) ? MachineReason.ScalingUp : MachineReason.ScalingDown,
              "MachineSet %s %d -> %d: %s",
              set.getMetadata().getName(),
              spec(set),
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

  /** A number as it is, a percentage of the total. */
  static int resolve(IntOrString value, int total, boolean roundUp) {
    if (value.getIntVal() != null) {
      return value.getIntVal();
    }
    String text = value.getStrVal().replace("%", "").trim();
    double exact = Integer.parseInt(text) * (double) total / 100.0;
    return (int) (roundUp ? Math.ceil(exact) : Math.floor(exact));
  }

  private static int spec(MachineSet set) {
    return set.getSpec().replicas == null ? 1 : set.getSpec().replicas;
  }

  /** Machines the set has or is about to have. */
  private static int most(MachineSet set) {
    return Math.max(spec(set), existing(set));
  }

  private static int existing(MachineSet set) {
    return set.getStatus() == null || set.getStatus().replicas == null
        ? 0
        : set.getStatus().replicas;
  }

  /** The set's status may be a round behind its Machines. */
  private static int available(MachineSet set, List<Machine> machines) {
    return Replicas.of(
            machines.stream()
                .filter(
                    machine -> Objects.isControlledBy(machine, set) && !Objects.isDeleting(machine))
                .toList())
        .available();
  }
}

package io.clusterapi.machine.planning.set;

import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.TemplateHold;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.conditions.Aggregate;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Source;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSetStatus;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.time.Instant;
import java.util.List;

/** Writes the status of a MachineSet. */
public final class SetConditions {
  private SetConditions() {}

  static void setPaused(MachineSet set, Instant now) {
    setCondition(set, now, Conditions.of("Paused", true, MachineReason.Paused.name(), ""));
  }

  /**
   * @param blocked why missing Machines are not created yet
   */
  static void updateStatus(MachineSet set, Machines machines, List<String> blocked, Instant now) {
    MachineSetStatus status = set.getStatus();
    Replicas replicas = Replicas.of(machines);
    int desired = MachineSetController.desired(set);
    status.replicas = replicas.total();
    status.readyReplicas = replicas.ready();
    status.availableReplicas = replicas.available();
    status.upToDateReplicas = replicas.upToDate();
    status.selector = selector(set.getSpec().selector);
    status.versions = Replicas.statusVersions(machines.versions());
    status.observedGeneration = set.getMetadata().getGeneration();
    setCondition(set, now, Conditions.of("Paused", false, MachineReason.NotPaused.name(), ""));
    scaling(desired, replicas.total(), Objects.isDeleting(set))
        .forEach(condition -> setCondition(set, now, condition));
    if (!blocked.isEmpty()) {
      setCondition(
          set,
          now,
          ConditionCause.of(ConditionCause.Code.PreflightFailed)
              .addTo(
                  Conditions.of(
                      "ScalingUp",
                      true,
                      MachineReason.ScalingUp.name(),
                      "Scaling up from %d to %d replicas is blocked because:\n* %s"
                          .formatted(replicas.total(), desired, String.join("\n* ", blocked)))));
    }
    setCondition(set, now, aggregate("Ready", "MachinesReady", machines));
    setCondition(set, now, aggregate("UpToDate", "MachinesUpToDate", machines));
    setCondition(set, now, remediating(machines, "MachineSet"));
    setCondition(
        set,
        now,
        Objects.isDeleting(set)
            ? Conditions.of(
                "Deleting",
                true,
                MachineReason.Deleting.name(),
                TemplateHold.describe(set)
                    .orElse(
                        "Deleting "
                            + replicas.total()
                            + " Machine"
                            + (replicas.total() == 1 ? "" : "s")))
            : Conditions.of("Deleting", false, MachineReason.NotDeleting.name(), ""));
  }

  /** The conditions ScalingUp and ScalingDown of any object that counts Machines. */
  public static List<Condition> scaling(int desired, int current, boolean deleting) {
    int wanted = deleting ? 0 : desired;
    return List.of(
        wanted > current
            ? Conditions.of(
                "ScalingUp",
                true,
                MachineReason.ScalingUp.name(),
                "Scaling up from " + current + " to " + wanted + " replicas")
            : Conditions.of("ScalingUp", false, MachineReason.NotScalingUp.name(), ""),
        wanted < current
            ? Conditions.of(
                "ScalingDown",
                true,
                MachineReason.ScalingDown.name(),
                "Scaling down from " + current + " to " + wanted + " replicas")
            : Conditions.of("ScalingDown", false, MachineReason.NotScalingDown.name(), ""));
  }

  /**
   * @param owner the kind of the object that would replace the Machines
   */
  public static Condition remediating(Machines machines, String owner) {
    Machines wanted = machines.where(MachineTraits::isMarked);
    if (!wanted.isEmpty()) {
      return Conditions.of(
          "Remediating",
          true,
          MachineReason.Remediating.name(),
          aggregate("OwnerRemediated", "Remediating", wanted).getMessage());
    }
    Machines unhealthy = machines.where(MachineTraits::failsHealthCheck);
    return Conditions.of(
        "Remediating",
        false,
        MachineReason.NotRemediating.name(),
        unhealthy.isEmpty() ? "" : notRemediated(unhealthy, owner));
  }

  private static String notRemediated(Machines unhealthy, String owner) {
    int count = unhealthy.count();
    List<String> shown = unhealthy.firstNames(Source.NAMES);
    return (count == 1 ? "Machine " : "Machines ")
        + String.join(", ", shown)
        + (count > shown.size() ? ", ... (" + (count - shown.size()) + " more)" : "")
        + (count == 1 ? " is" : " are")
        + " not healthy (not to be remediated by "
        + owner
        + ")";
  }

  /** Aggregates a condition over many Machines. Without Machines it is true. */
  public static Condition aggregate(String source, String target, Machines machines) {
    Machines reporting = machines.where(machine -> Conditions.has(machine.conditions(), source));
    return reporting.isEmpty()
        ? Conditions.of(target, true, MachineReason.NoReplicas.name(), "")
        : Aggregate.of(source).condition(target, reporting.sources());
  }

  /** The selector as the scale subresource shows it; null if it selects everything. */
  public static String selector(LabelSelector selector) {
    return LabelSelectors.isEmpty(selector) ? null : LabelSelectors.format(selector);
  }

  private static void setCondition(MachineSet set, Instant now, Condition condition) {
    set.getStatus().conditions =
        Conditions.set(
            set.getStatus().conditions, condition, set.getMetadata().getGeneration(), now);
  }
}

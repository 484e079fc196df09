package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.machine.planning.state.ClusterSummary;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.Providers;
import io.clusterapi.machine.planning.state.RolloutReasons;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.KubeletVersions;
import io.clusterapi.model.UnservedKinds;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import io.clusterapi.model.conditions.Priority;
import io.clusterapi.model.conditions.Referenced;
import io.clusterapi.model.conditions.Stalled;
import io.clusterapi.model.conditions.Summary;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineReadinessGate;
import io.clusterapi.model.core.MachineStatus;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.clusterapi.rollout.MachineRefresh;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Writes the conditions and the phase of a Machine, as upstream's Machine controller does. */
public final class MachineConditions {
  /** The condition mentions a deletion that takes longer than this. */
  private static final Duration LONG_DELETION = Duration.ofMinutes(15);

  private MachineConditions() {}

  static void setPaused(Machine machine, Instant now) {
    setCondition(machine, now, Conditions.of("Paused", true, MachineReason.Paused.name(), ""));
    setPhase(machine);
  }

  static void setDeleting(Machine machine, Instant now, MachineReason reason, String message) {
    setCondition(machine, now, Conditions.of("Deleting", true, reason.name(), message));
  }

  static void updateStatus(
      Machine machine,
      Optional<ClusterSummary> cluster,
      MachineSummary summary,
      Condition updating,
      ResourcePlan.Builder<Machine> plan) {
    Instant now = summary.now();
    setCondition(machine, now, Conditions.of("Paused", false, MachineReason.NotPaused.name(), ""));
    setCondition(machine, now, bootstrapCondition(machine, summary));
    setCondition(machine, now, infrastructureCondition(machine, cluster, summary));
    new NodeConditions(machine, summary, plan)
        .compute(cluster)
        .forEach(condition -> setCondition(machine, now, condition));
    setCondition(machine, now, updating);
    if (!hasForeignController(machine)) {
      setCondition(machine, now, upToDateCondition(machine, summary, updating));
    }
    if (!Objects.isDeleting(machine)) {
      setCondition(
          machine, now, Conditions.of("Deleting", false, MachineReason.NotDeleting.name(), ""));
    }
    setCondition(machine, now, readyCondition(machine, now, plan));
    setCondition(machine, now, availableCondition(machine, now, plan));
    machine.getStatus().conditions =
        Fault.set(
            conditions(machine),
            MachineFaults.find(machine, summary),
            machine.getMetadata().getGeneration(),
            now);
    machine.getStatus().conditions =
        Stalled.set(
            conditions(machine),
            MachineFaults.findStall(machine, summary),
            machine.getMetadata().getGeneration(),
            now);
    setPhase(machine);
    machine.getStatus().observedGeneration = machine.getMetadata().getGeneration();
  }

  private static Condition bootstrapCondition(Machine machine, MachineSummary summary) {
    String type = "BootstrapConfigReady";
    ContractVersionedObjectReference config = machine.getSpec().bootstrap.configRef;
    boolean created = machine.getSpec().bootstrap.dataSecretName != null;
    if (config == null) {
      return created
          ? Conditions.of(type, true, MachineReason.DataSecretProvided.name(), "")
          : Conditions.of(
              type,
              false,
              MachineReason.NotReady.name(),
              "spec.bootstrap.dataSecretName is not set");
    }
    if (isBootstrapUnserved(machine, summary)) {
      return Conditions.of(
          type,
          false,
          Referenced.DOES_NOT_EXIST,
          UnservedKinds.explain(config.apiGroup, config.kind));
    }
    if (!summary.bootstrapExists()) {
      // A Machine that has its bootstrap data no longer needs the configuration.
      return created && !Objects.isDeleting(machine)
          ? Conditions.of(type, true, MachineReason.Ready.name(), "")
          : Referenced.missing(type, config.kind, created, null);
    }
    return summary
        .bootstrap()
        .flatMap(observed -> findReady(observed.getConditions()))
        .map(ready -> mirror(type, ready))
        .orElseGet(() ->
            Conditions.of(
                type,
                created,
                (created ? MachineReason.Ready : MachineReason.NotReady).name(),
                created ? "" : config.kind + " status.initialization.dataSecretCreated is false"));
  }

  private static Condition infrastructureCondition(
      Machine machine, Optional<ClusterSummary> cluster, MachineSummary summary) {
    String type = "InfrastructureReady";
    String kind = machine.getSpec().infrastructureRef.kind;
    if (PoolHost.isOfPool(machine) && summary.host().isEmpty()) {
      return Conditions.of(
          type, false, Referenced.DELETED, kind + " does not list this Machine's instance");
    }
    if (isHostUnserved(machine, summary)) {
      return Conditions.of(
          type,
          false,
          Referenced.DOES_NOT_EXIST,
          UnservedKinds.explain(machine.getSpec().infrastructureRef.apiGroup, kind)
              + ", or use one of "
              + Providers.servedKinds());
    }
    boolean provisioned =
        machine.getStatus().initialization != null
            && Boolean.TRUE.equals(machine.getStatus().initialization.infrastructureProvisioned);
    if (summary.host().isPresent()) {
      return findReady(summary.host().get().getConditions())
          .map(ready -> mirror(type, ready))
          .orElseGet(() ->
              Conditions.of(
                  type,
                  provisioned,
                  (provisioned ? MachineReason.Ready : MachineReason.NotReady).name(),
                  provisioned ? "" : kind + " status.initialization.provisioned is false"));
    }
    if (provisioned || summary.hostExists() || Objects.isDeleting(machine)) {
      return Referenced.missing(
          type, kind, provisioned, Objects.isDeleting(machine) ? null : "Machine");
    }
    // Upstream creates the infrastructure machine at once, and that object reports these reasons.
    // Here it is created only when it can be provisioned.
    if (!cluster.map(ClusterSummary::infrastructureProvisioned).orElse(false)) {
      return Conditions.of(
          type,
          false,
          MachineReason.WaitingForClusterInfrastructureReady.name(),
          "Waiting for Cluster status.initialization.infrastructureProvisioned to be true");
    }
    return machine.getSpec().bootstrap.dataSecretName == null
        ? Conditions.of(
            type,
            false,
            MachineReason.WaitingForBootstrapData.name(),
            "Waiting for spec.bootstrap.dataSecretName to be set")
        : Referenced.missing(type, kind, false, null);
  }

  static boolean isBootstrapUnserved(Machine machine, MachineSummary summary) {
    ContractVersionedObjectReference config = machine.getSpec().bootstrap.configRef;
    return config != null
        && !summary.bootstrapExists()
        && machine.getSpec().bootstrap.dataSecretName == null
        && Providers.isForeign(config);
  }

  static boolean isHostUnserved(Machine machine, MachineSummary summary) {
    return !PoolHost.isOfPool(machine)
        && Providers.commands(machine.getSpec().infrastructureRef).isEmpty()
        && !summary.hostExists()
        && machine.getSpec().providerID == null;
  }

  public static Optional<io.clusterapi.events.Condition> findReady(
      List<io.clusterapi.events.Condition> conditions) {
    return conditions.stream().filter(condition -> condition.getType().equals("Ready")).findFirst();
  }

  /**
   * A v1beta1 condition has no reason while it is true. A v1beta2 condition always needs a reason.
   */
  public static Condition mirror(String type, io.clusterapi.events.Condition ready) {
    String reason = ready.getReason();
    if (reason.isEmpty()) {
      reason =
          (ready.getStatus() == ConditionStatus.TRUE ? MachineReason.Ready : MachineReason.NotReady)
              .name();
    }
    return Conditions.of(type, status(ready.getStatus()), reason, ready.getMessage());
  }

  /**
   * By upstream's contract a foreign control plane writes this condition, and only it knows its
   * rollouts. It may write none, and then the Machine stays without.
   */
  private static boolean hasForeignController(Machine machine) {
    return Objects.controller(machine)
        .filter(owner -> Kinds.findByArgument(owner.getKind()).isEmpty())
        .isPresent();
  }

  private static Condition upToDateCondition(
      Machine machine, MachineSummary summary, Condition updating) {
    // A control plane reports an update from its order until it has seen the end.
    boolean ordered = summary.outdated().equals(List.of(InPlaceMarks.MESSAGE));
    if (!summary.outdated().isEmpty() && !ordered) {
      Condition outdated =
          Conditions.of(
              "UpToDate",
              false,
              MachineReason.NotUpToDate.name(),
              "* " + String.join("\n* ", summary.outdated()));
      if (summary.outdated().contains(MachineRefresh.OUTDATED)) {
        ConditionCause.of(ConditionCause.Code.RefreshDue).addTo(outdated);
      }
      return summary.outdated().contains(RolloutReasons.ROTATED)
          ? ConditionCause.of(ConditionCause.Code.CredentialsRotated).addTo(outdated)
          : outdated;
    }
    if (ordered || MachineUpdate.isUnderWay(machine)) {
      return Conditions.of(
          "UpToDate",
          false,
          MachineReason.Updating.name(),
          "* " + (updating.getMessage().isEmpty() ? InPlaceMarks.MESSAGE : updating.getMessage()));
    }
    String wanted = machine.getSpec().version;
    String running =
        machine.getStatus().nodeInfo == null
            ? null
            : machine.getStatus().nodeInfo.getKubeletVersion();
    if (wanted != null && running != null && !KubeletVersions.matches(running, wanted)) {
      return ConditionCause.of(ConditionCause.Code.KubeletVersionDiffers)
          .addTo(
              Conditions.of(
                  "UpToDate",
                  false,
                  MachineReason.Updating.name(),
                  "* Node.status.nodeInfo.kubeletVersion "
                      + running
                      + ", "
                      + wanted
                      + " required"));
    }
    return Conditions.of(
        "UpToDate", true, MachineReason.UpToDate.name(), MachineUpdate.describeResidue(machine));
  }

  private static Condition readyCondition(
      Machine machine, Instant now, ResourcePlan.Builder<Machine> plan) {
    List<String> types =
        new ArrayList<>(
            List.of(
                "Deleting",
                "Updating",
                "BootstrapConfigReady",
                "InfrastructureReady",
                "NodeHealthy",
                "HealthCheckSucceeded"));
    if (MachineUpdate.isUnderWay(machine) && !MachineUpdate.isDisruptive(machine)) {
      types.remove("Updating");
    }
    Set<String> negative = new HashSet<>(Set.of("Deleting", "Updating"));
    if (machine.getSpec().readinessGates != null) {
      for (MachineReadinessGate gate : machine.getSpec().readinessGates) {
        types.add(gate.conditionType);
        if ("Negative".equals(gate.polarity)) {
          negative.add(gate.conditionType);
        }
      }
    }
    Function<Condition, Priority> usual = Priority.byPolarity(negative);
    Summary summary = Summary.of(types).ignoreIfMissing("HealthCheckSucceeded").priority(usual);
    if (Objects.isDeleting(machine)) {
      summary =
          summary
              .override(deletingCondition(machine, now, plan))
              .priority(condition ->
                  reportsMissingObject(condition) ? Priority.INFO : usual.apply(condition));
    }
    return summary.condition("Ready", conditions(machine));
  }

  /**
   * The host, configuration and Node of a Machine that is being deleted may be gone before the
   * Machine.
   */
  private static boolean reportsMissingObject(Condition condition) {
    return Referenced.isMissing(condition)
        || condition.getReason().equals(MachineReason.NodeDeleted.name())
        || condition.getReason().equals(MachineReason.NodeDoesNotExist.name());
  }

  /** Uses few different messages, so that an owner can group the conditions of many Machines. */
  private static Condition deletingCondition(
      Machine machine, Instant now, ResourcePlan.Builder<Machine> plan) {
    Instant late = Instant.parse(machine.getMetadata().getDeletionTimestamp()).plus(LONG_DELETION);
    if (now.isBefore(late)) {
      plan.wakeAt(late);
    }
    return Conditions.of(
        "Deleting",
        true,
        MachineReason.Deleting.name(),
        "Machine deletion in progress"
            + (now.isBefore(late) ? "" : " since more than 15m")
            + ", stage: "
            + Conditions.reason(conditions(machine), "Deleting"));
  }

  private static Condition availableCondition(
      Machine machine, Instant now, ResourcePlan.Builder<Machine> plan) {
    if (!Conditions.isTrue(conditions(machine), "Ready")) {
      return Conditions.of("Available", false, MachineReason.NotReady.name(), "");
    }
    int seconds = machine.getSpec().minReadySeconds == null ? 0 : machine.getSpec().minReadySeconds;
    Instant since = Conditions.lastTransition(conditions(machine), "Ready").orElse(now);
    Instant due = since.plusSeconds(seconds);
    // A Ready time in the future means that the clock was set back. Waiting for that time would
    // make every Machine unavailable for the length of the jump.
    if (now.isBefore(due) && !now.isBefore(since)) {
      plan.wakeAt(due);
      return Conditions.of("Available", false, MachineReason.WaitingForMinReadySeconds.name(), "");
    }
    return Conditions.of("Available", true, MachineReason.Available.name(), "");
  }

  private static void setPhase(Machine machine) {
    MachineStatus status = machine.getStatus();
    if (Objects.isDeleting(machine)) {
      status.phase = "Deleting";
    } else if (MachineUpdate.isUnderWay(machine)) {
      status.phase = "Updating";
    } else if (status.nodeRef != null) {
      status.phase = "Running";
    } else if (machine.getSpec().providerID != null) {
      status.phase = "Provisioned";
    } else if (machine.getSpec().bootstrap.dataSecretName != null) {
      status.phase = "Provisioning";
    } else {
      status.phase = "Pending";
    }
  }

  public static List<Condition> conditions(Machine machine) {
    return machine.getStatus() == null || machine.getStatus().conditions == null
        ? List.of()
        : machine.getStatus().conditions;
  }

  private static void setCondition(Machine machine, Instant now, Condition condition) {
    machine.getStatus().conditions =
        Conditions.set(
            machine.getStatus().conditions, condition, machine.getMetadata().getGeneration(), now);
  }

  public static String status(ConditionStatus status) {
    return switch (status) {
      case TRUE -> Conditions.TRUE;
      case FALSE -> Conditions.FALSE;
      case UNKNOWN -> Conditions.UNKNOWN;
    };
  }
}

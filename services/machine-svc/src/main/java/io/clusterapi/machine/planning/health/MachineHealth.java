package io.clusterapi.machine.planning.health;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.machine.planning.machine.MachineConditions;
import io.clusterapi.machine.planning.machine.MachineController;
import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.state.ClusterSummary;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineHealthCheckSpec;
import io.clusterapi.model.core.MachineHealthCheckSpec.UnhealthyMachineCondition;
import io.clusterapi.model.core.MachineHealthCheckSpec.UnhealthyNodeCondition;
import io.clusterapi.topology.health.ConditionQuery.Subject;
import io.clusterapi.topology.health.HealthExpression.Interest;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a MachineHealthCheck for one Machine, by upstream's rules.
 *
 * @param reason why the Machine is unhealthy; null if it is not
 * @param messages the problems, for people
 * @param due when the Machine becomes unhealthy if nothing changes; null if no timer runs
 * @param byExpression whether an expression gives the reason
 * @param problem why an expression has no result; the Machine is then not known to be healthy
 */
record MachineHealth(
    MachineReason reason,
    List<String> messages,
    Instant due,
    boolean byExpression,
    Optional<String> problem) {
  /** Nodes by the type and the status of each condition. */
  private static final Index<NodeObserved, List<String>> NODES =
      Index.ofMany(
          NodeObserved.class,
          node ->
              Stream.concat(Stream.of("Ready"), node.getConditions().keySet().stream().sorted())
                  .map(type -> List.of(type, status(node, type)))
                  .toList());

  private static final MachineHealth HEALTHY =
      new MachineHealth(null, List.of(), null, false, Optional.empty());
  private static final int STARTUP_SECONDS = 600;

  /**
   * A deleted Node counts only after the Machine has reported it for this long. The end of the
   * Cluster or of its link arrives on another topic, and may arrive a little later.
   */
  private static final Duration NODE_DELETED_GRACE = Duration.ofSeconds(5);

  boolean isUnhealthy() {
    return reason != null;
  }

  /**
   * @param since when the Cluster was seen initialized
   */
  static MachineHealth of(
      Machine machine,
      MachineHealthCheckSpec check,
      ExpressionChecks expressions,
      ClusterSummary cluster,
      Optional<NodeObserved> node,
      Instant since,
      Instant now) {
    if (Objects.annotations(machine).containsKey(Labels.REMEDIATE)) {
      return new MachineHealth(
          MachineReason.HasRemediateAnnotation,
          List.of("marked for remediation via " + Labels.REMEDIATE + " annotation"),
          null,
          false,
          Optional.empty());
    }
    // The first control-plane Machine may be the reason why the control plane is not initialized.
    if (!cluster.infrastructureProvisioned()
        || (!cluster.controlPlaneInitialized() && !MachineController.isControlPlane(machine))) {
      return HEALTHY;
    }
    List<Finding> findings = new ArrayList<>(checkMachineConditions(machine, check));
    boolean failsMachineRule = findings.stream().anyMatch(finding -> !now.isBefore(finding.due()));
    ExpressionChecks.Verdict verdict = checkExpressions(machine, node, expressions);
    verdict
        .messages()
        .forEach(
            message -> findings.add(new Finding(MachineReason.UnhealthyMachine, message, now)));
    findings.addAll(
        machine.getStatus() == null || machine.getStatus().nodeRef == null
            ? checkStartup(machine, check, since)
            : checkNode(machine, check, node));
    List<Finding> overdue =
        findings.stream().filter(finding -> !now.isBefore(finding.due())).toList();
    // An expression may also turn false as time passes.
    Stream<Instant> timers =
        Stream.concat(
            verdict.due().stream(),
            overdue.isEmpty() ? findings.stream().map(Finding::due) : Stream.empty());
    return new MachineHealth(
        overdue.isEmpty() ? null : overdue.getFirst().reason(),
        overdue.stream().map(Finding::message).toList(),
        timers.min(Instant::compareTo).orElse(null),
        !failsMachineRule && !verdict.messages().isEmpty(),
        verdict.problem());
  }

  private static ExpressionChecks.Verdict checkExpressions(
      Machine machine, Optional<NodeObserved> node, ExpressionChecks expressions) {
    return expressions.isEmpty()
        ? new ExpressionChecks.Verdict(List.of(), Optional.empty(), Optional.empty())
        : judge(machine, ConditionFacts.of(machine, node), expressions);
  }

  /**
   * A mark changes conditions such as Ready. If that alone turns an expression false, the mark
   * stays: otherwise it would come and go without end.
   */
  static ExpressionChecks.Verdict judge(
      Machine machine, ConditionFacts facts, ExpressionChecks expressions) {
    ExpressionChecks.Verdict verdict = expressions.judge(facts);
    if (!verdict.messages().isEmpty()
        || !Conditions.reason(MachineConditions.conditions(machine), "HealthCheckSucceeded")
            .equals(MachineReason.UnhealthyMachine.name())) {
      return verdict;
    }
    Instant created = Instant.parse(machine.getMetadata().getCreationTimestamp());
    ExpressionChecks.Verdict unmarked = expressions.judge(facts.withoutMark(created));
    return unmarked.messages().isEmpty() ? verdict : unmarked;
  }

  /**
   * Whether the Machine was found healthy and nothing in it has changed for the worse. It stays
   * healthy unless it has one of the {@link #findSuspectNodes suspect Nodes}. Its own condition
   * tells that its Node exists.
   */
  static boolean isSettled(MachineTraits machine, List<Interest> signs) {
    List<Condition> conditions = machine.conditions();
    return machine.checked()
        && machine.hasNode()
        && !machine.deleting()
        && Conditions.isTrue(conditions, "HealthCheckSucceeded")
        && Conditions.isTrue(conditions, "NodeReady")
        && !machine.annotations().containsKey(Labels.REMEDIATE)
        && signs.stream()
            .filter(sign -> sign.subject() == Subject.MACHINE)
            .noneMatch(sign ->
                Conditions.get(conditions, sign.type())
                    .filter(found -> found.getStatus().equals(sign.status()))
                    .isPresent());
  }

  /** The Nodes that have a condition of the check, for however short a time. */
  static Stream<NodeObserved> findSuspectNodes(List<Interest> signs, ClusterSnapshot snapshot) {
    return signs.stream()
        .filter(sign -> sign.subject() == Subject.NODE)
        .flatMap(sign -> snapshot.find(NODES, Arrays.asList(sign.type(), sign.status())).stream());
  }

  /** The conditions that can fail a settled Machine; empty if it can fail without any. */
  static Optional<List<Interest>> findSigns(
      MachineHealthCheckSpec check, ExpressionChecks expressions) {
    return expressions
        .findNecessary()
        .map(more -> Stream.concat(signsOfRules(check).stream(), more.stream()).toList());
  }

  static List<Interest> signsOfRules(MachineHealthCheckSpec check) {
    return Stream.concat(
            machineRules(check).stream()
                .map(rule -> new Interest(Subject.MACHINE, rule.type, rule.status)),
            nodeRules(check).stream()
                .map(rule -> new Interest(Subject.NODE, rule.type, rule.status)))
        .toList();
  }

  private static List<UnhealthyMachineCondition> machineRules(MachineHealthCheckSpec check) {
    return check.checks == null || check.checks.unhealthyMachineConditions == null
        ? List.of()
        : check.checks.unhealthyMachineConditions;
  }

  private static List<UnhealthyNodeCondition> nodeRules(MachineHealthCheckSpec check) {
    return check.checks == null || check.checks.unhealthyNodeConditions == null
        ? List.of()
        : check.checks.unhealthyNodeConditions;
  }

  /** A problem, and the time from which it makes the Machine unhealthy. */
  private record Finding(MachineReason reason, String message, Instant due) {}

  private static List<Finding> checkMachineConditions(
      Machine machine, MachineHealthCheckSpec check) {
    return machineRules(check).stream()
        .flatMap(rule ->
            Conditions.get(MachineConditions.conditions(machine), rule.type).stream()
                .filter(condition -> condition.getStatus().equals(rule.status))
                .map(condition -> finding(rule, condition)))
        .toList();
  }

  private static Finding finding(UnhealthyMachineCondition rule, Condition condition) {
    return new Finding(
        MachineReason.UnhealthyMachine,
        message("Machine", rule.type, rule.status, condition.getReason(), rule.timeoutSeconds),
        Instant.parse(condition.getLastTransitionTime()).plusSeconds(rule.timeoutSeconds));
  }

  /**
   * The startup timeout counts from the first moment at which the Machine could have got a Node.
   */
  private static List<Finding> checkStartup(
      Machine machine, MachineHealthCheckSpec check, Instant since) {
    int seconds =
        check.checks == null || check.checks.nodeStartupTimeoutSeconds == null
            ? STARTUP_SECONDS
            : check.checks.nodeStartupTimeoutSeconds;
    if (seconds == 0) {
      return List.of();
    }
    List<Condition> conditions = MachineConditions.conditions(machine);
    Instant begin =
        Stream.of(
                Optional.of(Instant.parse(machine.getMetadata().getCreationTimestamp())),
                Optional.of(since),
                Conditions.lastTransition(conditions, "InfrastructureReady")
                    .filter(_ -> Conditions.isTrue(conditions, "InfrastructureReady")))
            .flatMap(Optional::stream)
            .max(Instant::compareTo)
            .orElseThrow();
    return List.of(
        new Finding(
            MachineReason.NodeStartupTimeout,
            "Node failed to report startup in " + formatDuration(seconds),
            begin.plusSeconds(seconds)));
  }

  private static List<Finding> checkNode(
      Machine machine, MachineHealthCheckSpec check, Optional<NodeObserved> node) {
    List<Condition> conditions = MachineConditions.conditions(machine);
    if (node.isEmpty()) {
      return Conditions.lastTransition(conditions, "NodeHealthy")
          .filter(_ ->
              Conditions.reason(conditions, "NodeHealthy").equals(MachineReason.NodeDeleted.name()))
          .map(gone ->
              new Finding(
                  MachineReason.NodeDeleted,
                  "Node " + machine.getStatus().nodeRef.name + " has been deleted",
                  gone.plus(NODE_DELETED_GRACE)))
          .stream()
          .toList();
    }

    List<Finding> findings = new ArrayList<>();
    for (UnhealthyNodeCondition rule : nodeRules(check)) {
      if (status(node.get(), rule.type).equals(rule.status)) {
        transitionTime(machine, node.get(), rule.type)
            .ifPresent(since ->
                findings.add(
                    new Finding(
                        MachineReason.UnhealthyNode,
                        message(
                            "Node",
                            rule.type,
                            rule.status,
                            rule.type.equals("Ready") ? node.get().getReadyReason() : "",
                            rule.timeoutSeconds),
                        since.plusSeconds(rule.timeoutSeconds))));
      }
    }
    return Collections.unmodifiableList(findings);
  }

  /** Empty when the Node has not reported the condition. */
  static String status(NodeObserved node, String type) {
    if (!type.equals("Ready")) {
      return node.getConditions().getOrDefault(type, "");
    }
    return node.getReadyReason().equals("NotReported")
        ? ""
        : MachineConditions.status(node.getReady());
  }

  /** If the Node reports no time for Ready, the Machine's condition NodeReady has it. */
  private static Optional<Instant> transitionTime(Machine machine, NodeObserved node, String type) {
    Instant reported = node.getConditionsSince().get(type);
    return reported != null
        ? Optional.of(reported)
        : Optional.of("NodeReady")
            .filter(_ -> type.equals("Ready") && node.getReady() != ConditionStatus.TRUE)
            .flatMap(
                ready -> Conditions.lastTransition(MachineConditions.conditions(machine), ready));
  }

  private static String message(
      String subject, String type, String status, String reason, int seconds) {
    return "Condition %s on %s is reporting status %s%s for more than %s"
        .formatted(
            type,
            subject,
            status,
            reason.isEmpty() ? "" : " with reason " + reason,
            formatDuration(seconds));
  }

  /** Formats a duration as Go does: 5m0s. */
  private static String formatDuration(int seconds) {
    Duration duration = Duration.ofSeconds(seconds);
    String hours = duration.toHours() > 0 ? duration.toHours() + "h" : "";
    String minutes = duration.toMinutes() > 0 ? duration.toMinutesPart() + "m" : "";
    return hours + minutes + duration.toSecondsPart() + "s";
  }
}

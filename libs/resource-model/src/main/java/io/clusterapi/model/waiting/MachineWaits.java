package io.clusterapi.model.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** What the Machines of a cluster wait for. Of those that wait alike, it names the oldest. */
final class MachineWaits {
  /** The provider's objects are read for this many Machines. The others speak for themselves. */
  private static final int MOST_INSPECTED = 10;

  /** A Machine repeats its provider's failures in these conditions. */
  private static final Set<String> MIRRORS =
      Set.of("InfrastructureReady", "BootstrapConfigReady", Fault.TYPE, "Ready");

  /** Not every cloud reports a failed boot, and kubeadm gives up sooner than this. */
  private static final Duration JOIN_TIME = Duration.ofMinutes(20);

  private static final String WHO = "{machine}";

  private record Entry(ObjectNode machine, Wait answer) {}

  private final Facts facts;
  private final Instant now;
  private List<Entry> entries;

  MachineWaits(Facts facts, Instant now) {
    this.facts = facts;
    this.now = now;
  }

  static boolean isControlPlane(JsonNode machine) {
    return machine.at("/metadata/labels").has(Groups.CONTROL_PLANE_LABEL);
  }

  /** The wait of the first Machine that passes. Lasting failures come first. */
  Optional<Wait> find(BiPredicate<ObjectNode, Need> wanted) {
    List<Entry> passing =
        entries().stream().filter(one -> wanted.test(one.machine, one.answer.need())).toList();
    return passing.stream()
        .min(Comparator.comparing((Entry one) -> one.answer.need()).reversed())
        .map(
            first -> {
              Wait wait = first.answer;
              long others =
                  passing.stream().filter(one -> one.answer.cause() == wait.cause()).count() - 1;
              String who =
                  Facts.title(first.machine) + (others == 0 ? "" : " (and " + others + " more)");
              return wait.text(wait.text().replace(WHO, who));
            });
  }

  private List<Entry> entries() {
    if (entries == null) {
      entries = new ArrayList<>();
      List<ObjectNode> unsettled = readUnsettled();
      NetworkWaits network = new NetworkWaits(facts, unsettled, now);
      for (ObjectNode machine : unsettled) {
        entries.add(new Entry(machine, judge(machine, network, entries.size() < MOST_INSPECTED)));
      }
    }
    return entries;
  }

  /** Workers wait for the control plane, so its Machines come first. */
  private List<ObjectNode> readUnsettled() {
    ObjectNode cluster = facts.cluster();
    if (Reported.of(cluster, "ControlPlaneMachinesReady").isTrue()
        && Reported.of(cluster, "WorkerMachinesReady").isTrue()
        && !hasFault(cluster)
        && !Facts.isDeleting(cluster)) {
      return List.of();
    }
    return facts.own(Groups.CLUSTER, "Machine", MachineWaits::isUnsettled).stream()
        .sorted(
            Comparator.comparing((ObjectNode machine) -> !isControlPlane(machine))
                .thenComparing(machine -> !hasFault(machine)))
        .toList();
  }

  private static boolean isUnsettled(ObjectNode machine) {
    return !Reported.of(machine, "Ready").isTrue()
        || Facts.isDeleting(machine)
        || hasFault(machine)
        || Trouble.among(machine, Stream.empty()).isPresent();
  }

  private static boolean hasFault(JsonNode object) {
    return Reported.of(object, Fault.TYPE).isUnmet();
  }

  private Wait judge(ObjectNode machine, NetworkWaits network, boolean inspect) {
    Optional<ObjectNode> host =
        inspect ? facts.follow(machine.at("/spec/infrastructureRef")) : Optional.empty();
    Optional<Trouble> trouble =
        Stream.concat(
                host.flatMap(Trouble::of).stream(),
                Trouble.among(
                    machine, Reported.all(machine).filter(one -> MIRRORS.contains(one.type())))
                    .stream())
            .filter(one -> !Facts.isDeleting(machine) || !one.isEnd())
            .min(Trouble.WORST_FIRST);
    Optional<Wait> failure = trouble.map(one -> one.toWait(machine, WHO, facts));
    if (Facts.isDeleting(machine)) {
      return Pauses.ofObject(machine).or(() -> failure).orElseGet(() -> leaving(machine));
    }
    Optional<Wait> lasting = failure.filter(wait -> wait.need() == Need.Repair);
    return network
        .findFailedChart(machine, WHO)
        .or(() -> network.findMissing(machine, WHO))
        .filter(any -> lasting.isEmpty())
        .or(() -> blockedRepair(machine))
        .or(() -> lasting.filter(wait -> wait.cause() != Cause.BootstrapFailed))
        .or(() -> ImageWaits.find(machine, host, WHO, facts))
        .or(() -> lasting)
        .or(() -> broken(machine))
        .or(() -> failure)
        .or(() -> Pauses.ofObject(machine))
        .or(() -> network.findStarting(machine, WHO))
        .orElseGet(() -> network.adviseOnJoin(starting(machine, host)));
  }

  private Optional<Wait> blockedRepair(ObjectNode machine) {
    Reported check = Reported.of(machine, "HealthCheckSucceeded");
    if (!check.status().equals(Conditions.FALSE)) {
      return Optional.empty();
    }
    Wait wait =
        Wait.of(Cause.RepairBlocked, WHO + " is unhealthy, and is not being replaced")
            .about(machine)
            .since(check.since());
    Reported repair = Reported.of(machine, "OwnerRemediated");
    Optional<Wait> blocked =
        repair.cause() == Cause.RepairBlocked
            ? Optional.of(wait.detail(check.sentence() + ". " + repair.sentence()))
            : facts.own(Groups.CLUSTER, "MachineHealthCheck").stream()
                .filter(any -> repair.status().isEmpty())
                .flatMap(rule -> Reported.unmet(rule, "RemediationAllowed").stream())
                .findFirst()
                .map(limit -> wait.detail(check.sentence() + ". " + limit.sentence()));
    return blocked.map(
        found ->
            found.then(
                "Repair its instance, or delete the Machine", Facts.kubectl("delete", machine)));
  }

  private static Optional<Wait> broken(ObjectNode machine) {
    String delete = Facts.kubectl("delete", machine);
    Reported fault = Reported.of(machine, Fault.TYPE);
    Reported check = Reported.of(machine, "HealthCheckSucceeded");
    if (fault.cause() == Cause.NodeLost) {
      return Optional.of(
          Wait.of(Cause.NodeLost, "The Node of " + WHO + " is missing or not responding")
              .about(machine)
              .because(fault)
              .then("Check its instance and its kubelet, or delete the Machine", delete));
    }
    if (check.status().equals(Conditions.FALSE)) {
      return Optional.of(
          Wait.of(Cause.Unhealthy, WHO + " has failed its health check")
              .about(machine)
              .because(check)
              .then("If its owner does not replace it, delete the Machine", delete));
    }
    // machine-svc also counts a host that is no longer ready after its Node has joined.
    return Optional.of(fault)
        .filter(Reported::isUnmet)
        .filter(any -> Trouble.among(machine, Stream.of(fault)).isEmpty())
        .map(
            any ->
                Wait.of(Cause.ProviderFault, "The provider reports a failure of " + WHO)
                    .about(machine)
                    .detail(fault.withReason())
                    .since(fault.since())
                    .then("Repair its instance, or delete the Machine", delete));
  }

  private Wait starting(ObjectNode machine, Optional<ObjectNode> host) {
    Reported bootstrap = Reported.of(machine, "BootstrapConfigReady");
    Reported infrastructure = Reported.of(machine, "InfrastructureReady");
    String look = Facts.kubectl("describe", machine);
    Wait wait;
    if (machine.path("status").has("nodeRef")) {
      Reported node =
          Stream.of("InfrastructureReady", "NodeReady", "NodeHealthy")
              .flatMap(type -> Reported.unmet(machine, type).stream())
              .findFirst()
              .orElseGet(() -> Reported.of(machine, "Ready"));
      return Wait.of(Cause.NodeNotReady, WHO + " waits for its Node to be ready")
          .about(machine)
          .because(node)
          .then(
              node.reason().equals("NodeNotReady")
                  ? "If the cluster has no CNI plugin, install one. To see the Node's state"
                  : Waits.BY_ITSELF,
              look);
    } else if (!bootstrap.isTrue()) {
      wait =
          Wait.of(Cause.BootstrapDataPending, WHO + " waits for its bootstrap data")
              .because(bootstrap);
    } else if (!infrastructure.isTrue()) {
      wait =
          Wait.of(Cause.HostPending, WHO + " waits for its instance to start and boot")
              .because(host.flatMap(Waits::findStep).orElse(infrastructure));
    } else {
      wait =
          Wait.of(Cause.NodePending, WHO + " waits for its Node to join")
              .because(Reported.of(machine, "NodeHealthy"));
    }
    boolean overdue =
        wait.cause() == Cause.NodePending && infrastructure.beganBefore(now.minus(JOIN_TIME));
    return wait.about(machine)
        .since(Facts.created(machine))
        .then(
            overdue
                ? "The Node should have joined by now. Read the instance's boot log, and check its"
                    + " image and its network"
                : Waits.BY_ITSELF,
            look);
  }

  private Wait leaving(ObjectNode machine) {
    Reported deleting = Reported.of(machine, "Deleting");
    String look = Facts.kubectl("describe", machine);
    Wait wait =
        switch (deleting.cause()) {
          case DeletionHook ->
              hooked(
                  machine,
                  deleting.reason().equals("WaitingForPreDrainHook")
                      ? "pre-drain."
                      : "pre-terminate.");
          case SuccessorPending ->
              Wait.of(
                      Cause.SuccessorPending,
                      WHO + " is kept until the control plane can safely remove it")
                  .then(Waits.BY_ITSELF, look);
          case Draining ->
              Wait.of(Cause.Draining, WHO + " waits for the Pods to leave its Node")
                  .then(
                      "If Pods remain, add capacity for them, or relax their disruption budget",
                      look)
                  .then(
                      "To skip the drain and terminate the Pods",
                      annotate(machine, "machine.cluster.x-k8s.io/exclude-node-draining=true"));
          case VolumesAttached ->
              Wait.of(Cause.VolumesAttached, WHO + " waits for its volumes to detach")
                  .then("If they stay attached, check the cluster's CSI driver", look);
          default -> deleting(machine);
        };
    return wait.about(machine).because(deleting).since(Facts.deleted(machine));
  }

  /** The control plane has a hook of its own, which it removes when etcd is safe. */
  private static Wait hooked(ObjectNode machine, String stage) {
    return machine
        .at("/metadata/annotations")
        .propertyStream()
        .map(annotation -> annotation.getKey())
        .filter(key -> key.startsWith(stage + "delete.hook.") && !key.endsWith("/kcp-cleanup"))
        .findFirst()
        .map(
            hook ->
                Wait.of(Cause.DeletionHook, "A hook is blocking the deletion of " + WHO)
                    .then(
                        "Wait for the owner of the hook. To continue without it",
                        annotate(machine, hook + "-")))
        .orElseGet(() -> deleting(machine));
  }

  private static Wait deleting(ObjectNode machine) {
    return Wait.of(Cause.MachineDeleting, WHO + " is being deleted")
        .then(Waits.BY_ITSELF, Facts.kubectl("describe", machine));
  }

  private static String annotate(ObjectNode machine, String change) {
    return Facts.kubectl("annotate", machine) + " " + Facts.word(change);
  }
}

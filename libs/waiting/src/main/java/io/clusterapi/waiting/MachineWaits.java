package io.clusterapi.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import io.clusterapi.model.conditions.Replacements;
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

  private static final String WHO = "{machine}";

  private static final String RESTART_KUBELET =
      "Check the Machine's instance, and restart the kubelet on it so that the Node registers again."
          + " To see the instance's addresses";
  private static final String GIVE_UP = "If the problem remains, delete the Machine";

  private record Entry(ObjectNode machine, Optional<ObjectNode> host, Wait answer) {}

  private final Facts facts;
  private final LastResorts resorts;
  private List<Entry> entries;

  MachineWaits(Facts facts) {
    this.facts = facts;
    this.resorts = new LastResorts(facts);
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
        .map(first -> {
          Wait wait = first.answer;
          long others =
              passing.stream().filter(one -> one.answer.cause() == wait.cause()).count() - 1;
          String who =
              Facts.title(first.machine) + (others == 0 ? "" : " (and " + others + " more)");
          return withDeadline(wait.text(wait.text().replace(WHO, who)), first);
        });
  }

  /** A deadline never decides which Machine is named, so it changes no cause. */
  private Wait withDeadline(Wait wait, Entry entry) {
    // A Machine that stays for its successor has the progress of the whole cluster.
    if (!Deadlines.isOpen(wait) || wait.cause() == Cause.SuccessorPending) {
      return wait;
    }
    ObjectNode machine = entry.machine;
    // An overdue drain may be skipped, so it needs its own time.
    Optional<Wait> looping =
        wait.cause() == Cause.Draining ? Optional.empty() : inLoop(wait, machine);
    if (looping.isPresent()) {
      return looping.get();
    }
    Optional<Instant> progress =
        facts.progress().ofMachine(machine, entry.host, facts.cluster(), wait.since());
    String timeout =
        switch (wait.cause()) {
          case Draining -> "nodeDrainTimeoutSeconds";
          case VolumesAttached -> "nodeVolumeDetachTimeoutSeconds";
          default -> "";
        };
    // The stage ends by itself after its timeout, so the user expects it to take that long.
    int declared = Math.max(0, machine.at("/spec/deletion").path(timeout).asInt());
    Wait judged =
        Deadlines.judge(wait, progress.map(time -> time.plusSeconds(declared)), facts.now());
    return wait.cause() == Cause.Draining ? resorts.offerSkipOfDrain(judged, machine) : judged;
  }

  /** Once a replacement has failed too, further Machines share one deadline. */
  private Optional<Wait> inLoop(Wait wait, ObjectNode machine) {
    String name = Facts.name(machine);
    for (ObjectNode check : facts.own(Groups.CLUSTER, "MachineHealthCheck")) {
      Reported loop = Reported.of(check, Replacements.TYPE);
      if (loop.isUnmet()
          && Facts.created(machine).compareTo(loop.since()) >= 0
          && check.at("/status/targets").valueStream().anyMatch(one -> one.asText().equals(name))) {
        return Optional.of(
            Deadlines.judge(
                wait.detail(loop.sentence())
                    .expecting(Promise.REPLACEMENT)
                    .unattended(false, Facts.kubectl("describe", check)),
                LatestProgress.parse(loop.since()),
                facts.now()));
      }
    }
    return Optional.empty();
  }

  private List<Entry> entries() {
    if (entries == null) {
      entries = new ArrayList<>();
      List<ObjectNode> unsettled = readUnsettled();
      NetworkWaits network = new NetworkWaits(facts, unsettled, facts.now());
      for (ObjectNode machine : unsettled) {
        boolean inspect = entries.size() < MOST_INSPECTED;
        Optional<ObjectNode> host =
            inspect ? facts.follow(machine.at("/spec/infrastructureRef")) : Optional.empty();
        entries.add(new Entry(machine, host, judge(machine, host, network, inspect)));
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
    return facts.unsettledMachines().stream()
        .sorted(
            Comparator.comparing((ObjectNode machine) -> !isControlPlane(machine))
                .thenComparing(machine -> !hasFault(machine)))
        .toList();
  }

  static boolean isUnsettled(ObjectNode machine) {
    return !Reported.of(machine, "Ready").isTrue()
        || Facts.isDeleting(machine)
        || hasFault(machine)
        || Trouble.among(machine, Stream.empty()).isPresent();
  }

  private static boolean hasFault(JsonNode object) {
    return Reported.of(object, Fault.TYPE).isUnmet();
  }

  private Wait judge(
      ObjectNode machine, Optional<ObjectNode> host, NetworkWaits network, boolean inspect) {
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
      return Pauses.ofObject(machine)
          .or(() -> failure)
          .or(() -> findErasure(machine, host))
          .orElseGet(() -> leaving(machine));
    }
    Optional<Wait> lasting = failure.filter(wait -> wait.need() == Need.Repair);
    return network
        .findFailedChart(machine, WHO)
        .or(() -> network.findMissing(machine, WHO))
        .filter(_ -> lasting.isEmpty())
        .or(() -> blockedRepair(machine))
        .or(() -> lasting.filter(wait -> wait.cause() != Cause.BootstrapFailed))
        .or(() -> ImageWaits.find(machine, host, WHO, facts))
        .or(() -> lasting)
        .or(() -> broken(machine))
        .or(() -> failure)
        .or(() -> Pauses.ofObject(machine))
        .or(() -> network.findStarting(machine, WHO))
        .or(() ->
            inspect && Reported.of(machine, "BootstrapConfigReady").isUnmet()
                ? findBlockedData(machine, machine.path("spec"), WHO, facts)
                : Optional.empty())
        .orElseGet(() -> network.adviseOnJoin(starting(machine, host)));
  }

  /**
   * @param spec the spec of a Machine, or that in a pool's template
   */
  static Optional<Wait> findBlockedData(JsonNode subject, JsonNode spec, String who, Facts facts) {
    Optional<ObjectNode> config = facts.follow(spec.at("/bootstrap/configRef"));
    return config
        .flatMap(found -> Reported.unmet(found, Fault.TYPE))
        .filter(fault -> fault.cause() == Cause.BootstrapDataBlocked)
        .map(fault ->
            Wait.of(
                    Cause.BootstrapDataBlocked,
                    "The bootstrap data of " + who + " cannot be generated")
                .about(subject)
                .because(fault)
                .look(
                    "Create or correct the object or field that the error refers to. To see the bootstrap configuration",
                    Facts.kubectl("describe", config.orElseThrow())));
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
                .filter(_ -> repair.status().isEmpty())
                .flatMap(rule -> Reported.unmet(rule, "RemediationAllowed").stream())
                .filter(limit -> limit.cause() == Cause.RepairBlocked)
                .findFirst()
                .map(limit -> wait.detail(check.sentence() + ". " + limit.sentence()));
    return blocked.map(found ->
        resorts.offerDeletion(
            found, machine, "Repair the Machine's instance, or delete the Machine"));
  }

  private Optional<Wait> broken(ObjectNode machine) {
    String look = Facts.kubectl("describe", machine);
    Reported fault = Reported.of(machine, Fault.TYPE);
    Reported check = Reported.of(machine, "HealthCheckSucceeded");
    if (fault.cause() == Cause.NodeLost) {
      Wait lost =
          Wait.of(Cause.NodeLost, "The Node of " + WHO + " is missing or not responding")
              .about(machine)
              .because(fault)
              .look(RESTART_KUBELET, look);
      return Optional.of(resorts.offerDeletionIfLasting(lost, fault, machine, GIVE_UP));
    }
    if (check.status().equals(Conditions.FALSE)) {
      Wait unhealthy =
          Wait.of(Cause.Unhealthy, WHO + " has failed its health check")
              .about(machine)
              .because(check);
      return Optional.of(
          resorts.offerDeletion(
              unhealthy, machine, "If the Machine is not replaced automatically, delete it"));
    }
    // machine-svc also counts a host that is no longer ready after its Node has joined.
    return Optional.of(fault)
        .filter(Reported::isUnmet)
        .filter(_ -> Trouble.among(machine, Stream.of(fault)).isEmpty())
        .map(_ ->
            Wait.of(Cause.ProviderFault, "The provider reports a failure of " + WHO)
                .about(machine)
                .detail(fault.withReason())
                .since(fault.since())
                .look("Repair the Machine's instance. To identify the instance", look))
        .map(wait -> resorts.offerDeletionIfLasting(wait, fault, machine, GIVE_UP));
  }

  private Wait starting(ObjectNode machine, Optional<ObjectNode> host) {
    Reported bootstrap = Reported.of(machine, "BootstrapConfigReady");
    Reported infrastructure = Reported.of(machine, "InfrastructureReady");
    String look = Facts.kubectl("describe", machine);
    if (machine.path("status").has("nodeRef")) {
      return joined(machine);
    }
    Wait wait;
    if (!bootstrap.isTrue()) {
      wait =
          Wait.of(Cause.BootstrapDataPending, WHO + " is waiting for its bootstrap data")
              .because(bootstrap)
              .unattended(bootstrap.isRoutine(), look);
    } else if (!infrastructure.isTrue()) {
      Reported step = host.flatMap(Waits::findStep).orElse(infrastructure);
      wait =
          Wait.of(Cause.HostPending, WHO + " is waiting for its instance to start and boot")
              .because(step)
              .unattended(step.isRoutine(), look);
    } else {
      wait =
          Wait.of(Cause.NodePending, WHO + " is waiting for its Node to join")
              .because(Reported.of(machine, "NodeHealthy"))
              .unattended(true, look);
    }
    return wait.about(machine).since(Facts.created(machine));
  }

  private static Wait joined(ObjectNode machine) {
    String look = Facts.kubectl("describe", machine);
    Wait wait =
        Wait.of(Cause.NodeNotReady, WHO + " is waiting for its Node to be ready").about(machine);
    Optional<Reported> unmet =
        Stream.of("InfrastructureReady", "NodeReady", "NodeHealthy")
            .flatMap(type -> Reported.unmet(machine, type).stream())
            .findFirst();
    if (unmet.isEmpty()) {
      boolean updating = Reported.of(machine, "Updating").isTrue();
      return wait.because(Reported.of(machine, "Ready"))
          .expecting(isControlPlane(machine) && !updating ? Promise.COMPONENTS : Promise.READINESS)
          .unattended(Reported.of(machine, "Updating").reason().equals("InPlaceUpdating"), look);
    }
    Reported node = unmet.get();
    // Pressure on a ready Node may never end.
    return node.reason().equals("NodeNotReady")
        ? wait.because(node)
            .look("If the cluster has no CNI plugin, install one. To see the Node's state", look)
        : wait.because(node)
            .unattended(node.isRoutine() && !node.type().equals("NodeHealthy"), look);
  }

  /** A defective server never finishes and reports no failure, so the answer does not reassure. */
  private static Optional<Wait> findErasure(ObjectNode machine, Optional<ObjectNode> host) {
    return Stream.concat(host.stream(), Stream.of(machine))
        .flatMap(Reported::all)
        .filter(one -> one.cause() == Cause.DisksErasing)
        .findFirst()
        .map(erasure ->
            Wait.of(Cause.DisksErasing, WHO + " is waiting for its server's disks to be erased")
                .about(machine)
                .because(erasure)
                .since(Facts.deleted(machine))
                .unattended(false, Facts.kubectl("describe", machine)));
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
          case SuccessorPending -> kept(machine);
          case Draining ->
              Wait.of(Cause.Draining, WHO + " is waiting for its Node to be drained")
                  .look(
                      "If Pods remain, add capacity for them, or relax their disruption budget",
                      look);
          case VolumesAttached ->
              Wait.of(Cause.VolumesAttached, WHO + " is waiting for its volumes to detach")
                  .look("If the volumes stay attached, check the cluster's CSI driver", look);
          default ->
              deleting.isRoutine()
                  ? deleting(machine)
                  : StatusWaits.unexplained(machine, WHO, deleting);
        };
    return wait.cause() == Cause.Unexplained
        ? wait
        : wait.about(machine).because(deleting).since(Facts.deleted(machine));
  }

  /** A replacement joins only a control plane that has a member with a Node. */
  private Wait kept(ObjectNode machine) {
    String look = Facts.kubectl("describe", machine);
    return Reported.of(machine, "NodeReady").cause() == Cause.NodeLost && resorts.isAlone()
        ? Wait.of(
                Cause.SuccessorBlocked,
                WHO
                    + " has lost its Node and is being deleted, but a replacement cannot join a control plane"
                    + " that has no Node")
            .look(RESTART_KUBELET, look)
        : Wait.of(
                Cause.SuccessorPending,
                "The deletion of "
                    + WHO
                    + " is delayed until the control plane can safely remove the Machine")
            .unattended(true, look);
  }

  /** The control plane has a hook of its own, which it removes when etcd is safe. */
  private Wait hooked(ObjectNode machine, String stage) {
    return machine
        .at("/metadata/annotations")
        .propertyStream()
        .map(annotation -> annotation.getKey())
        .filter(key -> key.startsWith(stage + "delete.hook.") && !key.endsWith("/kcp-cleanup"))
        .findFirst()
        .map(hook ->
            resorts.offerSkipOfHook(
                Wait.of(Cause.DeletionHook, "A hook is blocking the deletion of " + WHO)
                    .look(
                        "Wait until the hook's owner removes the hook. To see the Machine",
                        Facts.kubectl("describe", machine)),
                machine,
                hook))
        .orElseGet(() -> deleting(machine));
  }

  private static Wait deleting(ObjectNode machine) {
    return Wait.of(Cause.MachineDeleting, WHO + " is being deleted")
        .unattended(true, Facts.kubectl("describe", machine));
  }
}

package io.clusterapi.controlplane.planning.restore;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.members.ControlPlaneRemoval;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.RestoreMemory;
import io.clusterapi.controlplane.planning.state.RestoreMemory.Phase;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.EtcdRestoreStatus;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.order.Orders;
import io.clusterapi.planning.Activity;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Takes a restore through its phases. The control plane follows them in {@link Rebuild}. */
public final class EtcdRestoreController implements Controller<EtcdRestore> {
  private static final String FINALIZER = "operations.clusterapi.io/restore";

  /** The last snapshot is given up so long before the checks would time out. */
  private static final Duration LAST_MOMENT = Duration.ofMinutes(1);

  /** After this time, a Machine that does not serve has probably failed. */
  private static final Duration BOOT_TIME = Duration.ofMinutes(15);

  /** How long health checks spare the workers after the API server is back. */
  private static final Duration RECONNECT_TIME = Duration.ofMinutes(5);

  /** After so many tries, a copy stays in its store. Only the new Machine had its key. */
  private static final int DISCARD_TRIES = 10;

  @Override
  public Class<EtcdRestore> type() {
    return EtcdRestore.class;
  }

  @Override
  public boolean isAffectedBy(EtcdRestore restore, Object change) {
    return restore.getStatus() == null || restore.getStatus().finishedAt == null;
  }

  @Override
  public ResourcePlan<EtcdRestore> plan(EtcdRestore restore, ClusterSnapshot snapshot) {
    if (restore.getStatus() == null) {
      restore.setStatus(new EtcdRestoreStatus());
    }
    RestoreScope scope = new RestoreScope(restore, snapshot);
    // No object is planned again because of its own change, so a new phase begins in this plan.
    Phase planned;
    do {
      planned = scope.memory().phase();
      advance(scope);
    } while (scope.memory().phase() != planned);
    RestoreMemory memory = scope.memory();
    EtcdRestoreStatus status = restore.getStatus();
    status.phase = memory.phase().name();
    status.startedAt = restore.getMetadata().getCreationTimestamp();
    status.finishedAt =
        memory.phase().isFinal() ? Instant.ofEpochSecond(memory.since() / 1000).toString() : null;
    // A deletion waits: half a restore would leave the cluster without a control plane.
    Metadata.setFinalizer(restore, FINALIZER, memory.store() != null);
    return scope.build();
  }

  private static void advance(RestoreScope scope) {
    Phase phase = scope.memory().phase();
    Optional<Progress> lost = RestoreChecks.findLostTarget(scope);
    if (phase.isFinal()) {
      discardCopy(scope);
    } else if (phase == Phase.Checking) {
      if (scope.isAdmitted()) {
        lost.or(() -> RestoreChecks.findObstacle(scope))
            .ifPresentOrElse(scope::fail, () -> check(scope));
      }
    } else if (lost.isPresent()) {
      scope.end(Phase.Abandoned, lost.get());
    } else if (Orders.hasHold(scope.object())) {
      scope.operations().forEach(Operation::forget);
      scope
          .order()
          .findHold()
          .ifPresentOrElse(
              scope::report,
              () ->
                  scope.end(
                      Phase.Abandoned,
                      Progress.stalled(
                          "Cancelled", "The EtcdRestore was deleted while it was on hold")));
    } else if (!scope.obstacles().admit(Activity.Restore)) {
      scope.operations().forEach(Operation::forget);
      scope.obstacles().findWait(Activity.Restore).ifPresent(scope::reportWaiting);
    } else if (phase == Phase.RemovingMachines) {
      awaitRemoval(scope);
    } else if (phase == Phase.Booting) {
      awaitBoot(scope);
    } else {
      awaitWorkers(scope);
    }
  }

  private static void check(RestoreScope scope) {
    Instant deadline = CheckingTime.deadline(scope);
    if (!scope.now().isBefore(deadline)) {
      scope.fail(
          Progress.stalled(
              "CheckTimedOut",
              scope
                  .operation(Restores.COPY)
                  .describe(
                      "The snapshot was not checked within "
                          + CheckingTime.OWN.toMinutes()
                          + " minutes")));
      return;
    }
    scope.wakeAt(deadline);
    // Protection comes first, so that the undo of an upgrade is refused before it edits any spec.
    if (passes(RestoreChecks.findProtection(scope), scope)
        && hasNamedVersion(scope)
        && passes(NewMachineChecks.findMissingEtcdutl(scope), scope)
        && ensureCopy(scope)
        && Recovery.checkOriginal(scope)
        && passes(RestoreChecks.findUnusableSpec(scope), scope)
        && NewMachineChecks.ensureCloud(scope)
        && LastSnapshot.ensure(scope, deadline.minus(LAST_MOMENT))) {
      scope.enter(
          Phase.RemovingMachines,
          "The restore has passed its checks" + LastSnapshot.describe(scope));
    }
  }

  private static boolean passes(Optional<Progress> obstacle, RestoreScope scope) {
    obstacle.ifPresent(scope::fail);
    return obstacle.isEmpty();
  }

  /** A restore that names a version takes template and configuration from the spec that has it. */
  private static boolean hasNamedVersion(RestoreScope scope) {
    String named = scope.object().getSpec().version;
    String declared = scope.controlPlane().getSpec().version;
    if (named == null || named.equals(declared)) {
      return true;
    }
    // clusterctl edits the specs when it reads this cause, so the snapshot is checked first.
    if (ensureCopy(scope)) {
      scope.reportWaiting(
          "Waiting until KubeadmControlPlane %s has spec.version %s; it currently has %s"
              .formatted(Metadata.name(scope.controlPlane()), named, declared));
      Conditions.get(scope.object().getStatus().conditions, Progress.RECONCILING)
          .ifPresent(ConditionCause.of(ConditionCause.Code.VersionPending)::addTo);
    }
    return false;
  }

  /** Returns whether the store has a checked copy that a node can download for some hours. */
  private static boolean ensureCopy(RestoreScope scope) {
    Operation copying = scope.operation(Restores.COPY);
    if (copying.state().isEmpty()
        && scope.findScript().isPresent()
        && scope.now().toEpochMilli() - scope.memory().copy().madeAt()
            < Restores.COPY_LIFE.toMillis() / 2) {
      return true;
    }
    String name = scope.object().getSpec().snapshotName;
    Optional<EtcdSnapshot> source = scope.findSource();
    if (source.isEmpty()) {
      scope.fail(
          Progress.stalled(
              "SnapshotNotFound",
              "spec.snapshotName: Cluster %s has no EtcdSnapshot %s that is Ready; specify a Ready snapshot"
                  .formatted(scope.cluster().name(), name)));
      return false;
    }
    scope.remember(scope.memory().withStore(source.get().getSpec().storeName));
    ObjectNode request =
        scope
            .request()
            .put("store", scope.memory().store())
            .put("id", source.get().getStatus().id)
            .put("clusterUID", scope.cluster().uid())
            .put(
                "version",
                Objects.requireNonNullElse(
                    scope.object().getSpec().version, scope.specToBoot().getSpec().version));
    RestoredKeys.describe(request, scope);
    if (!scope.run(copying, request, "Checking and copying EtcdSnapshot " + name)) {
      return false;
    }
    copying.forget();
    scope.remember(scope.memory().withCopy(readCopy(copying)));
    return true;
  }

  private static RestoreMemory.Copy readCopy(Operation copying) {
    try {
      return Mapper.json()
          .readValue(
              copying.state().flatMap(OperationState::result).orElseThrow(),
              RestoreMemory.Copy.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the result of " + copying.type() + " is not valid JSON", e);
    }
  }

  /**
   * A Machine goes after its host, unless a user removes its finalizer. So the endpoint is asked
   * too.
   */
  private static void awaitRemoval(RestoreScope scope) {
    List<String> left = new ArrayList<>(scope.unownedMachines());
    scope.machines().forEach(machine -> left.add(machine.name()));
    Operation silence = scope.operation(Restores.CONFIRM_SILENCE);
    if (!left.isEmpty()) {
      silence.forget();
      scope.reportWaiting(
          "Waiting until these Machines and their instances are gone: " + String.join(", ", left));
    } else if (ensureCopy(scope)
        && scope.run(
            silence,
            scope.request(),
            "Checking that no API server of the old control plane still answers")
        && Recovery.takeKeys(scope)) {
      scope.enter(Phase.Booting, "The old control plane is gone");
    }
  }

  private static void awaitBoot(RestoreScope scope) {
    String name = scope.controlPlaneMemory().initConfig();
    Optional<ControlPlaneMachine> machine =
        scope.machines().stream().filter(found -> found.name().equals(name)).findFirst();
    if (scope.machines().isEmpty() && scope.memory().machine() == null) {
      return;
    }
    if (machine.isEmpty() || machine.get().deleting()) {
      scope.remember(scope.memory().withMachine(null));
      scope.enter(
          Phase.RemovingMachines, "Machine " + name + " was deleted; retrying with a new Machine");
      return;
    }
    scope.remember(scope.memory().withMachine(name));
    // A cloud's controller may be bound to an old Node, and the Machine needs it to find its Node.
    // So the operation begins before that. It begins anew with the connection and with the Node,
    // which ends its back-off.
    boolean hasNode = !machine.get().nodeName().isEmpty();
    Operation deletion =
        scope.operation(
            Restores.DELETE_OLD_NODES,
            name,
            Boolean.toString(hasNode),
            Boolean.toString(scope.isConnected()));
    scope.operations().stream()
        .filter(other -> !other.id().equals(deletion.id()))
        .forEach(Operation::forget);
    String act = "Waiting until Machine " + name + " runs an API server with the snapshot's data";
    if (!scope.run(deletion, nodesRequest(scope), act)) {
      if (isApiSilent(deletion)) {
        scope.reportWaiting(
            explainSilence(machine.get(), deletion, act, scope)
                + NewMachineChecks.describeUnusedEdit(scope));
      }
      return;
    }
    if (hasNode) {
      scope.enter(
          Phase.Reconnecting, "Machine " + name + " runs an API server with the snapshot's data");
    } else {
      scope.reportWaiting("Waiting until Machine " + name + " has its Node");
    }
  }

  private static boolean isApiSilent(Operation visit) {
    return visit
        .state()
        .flatMap(OperationState::problem)
        .filter(problem -> problem.reason().equals(Restores.API_SILENT))
        .isPresent();
  }

  /** Tells a Machine that is stuck from one that boots. */
  private static String explainSilence(
      ControlPlaneMachine machine, Operation visit, String act, RestoreScope scope) {
    String found =
        machine
            .hostProblem()
            .filter(problem -> !problem.getMessage().isEmpty())
            .map(problem -> act + ": " + problem.getMessage())
            .orElseGet(() -> visit.describe(act));
    Instant late = Instant.ofEpochMilli(scope.memory().since()).plus(BOOT_TIME);
    if (scope.now().isBefore(late)) {
      scope.wakeAt(late);
      return found;
    }
    return found
        + ". This is taking too long: read the Machine's boot log, fix the cause, and delete the"
        + " Machine so that the restore retries with a new one";
  }

  private static ObjectNode nodesRequest(RestoreScope scope) {
    RestoreMemory.Copy copy = scope.memory().copy();
    ObjectNode request =
        scope
            .request()
            .put("kubeSystemUID", copy.kubeSystemUID())
            .put("rotated", RestoredKeys.wereRotated(scope))
            .put("newServer", Recovery.findNewServer(scope).orElse(null))
            .put("revision", Restores.revisionAt(Restores.createdAt(scope.object()), copy));
    ArrayNode machines = request.putArray("machines");
    scope
        .snapshot()
        .views(MachineDesired.class)
        .forEach(machine -> machines.add(machine.getMeta().getName()));
    return request;
  }

  private static void awaitWorkers(RestoreScope scope) {
    Operation kubelets = scope.operation(Restores.AWAIT_KUBELETS);
    Instant deadline = Instant.ofEpochMilli(scope.memory().since()).plus(RECONNECT_TIME);
    String outcome = "The Cluster runs on EtcdSnapshot " + scope.object().getSpec().snapshotName;
    Optional<String> unready = findUnreadyNode(scope);
    if (!scope.now().isBefore(deadline)) {
      outcome +=
          kubelets
              .problem()
              .or(() -> unready.map(node -> "Node " + node + " is not ready"))
              .map(problem -> ", but " + problem)
              .orElse("");
    } else if (!scope.run(kubelets, nodesRequest(scope), "Waiting for the kubelets")) {
      scope.wakeAt(deadline);
      return;
    } else if (unready.isPresent()) {
      scope.reportWaiting("Waiting until Node " + unready.get() + " is ready");
      scope.wakeAt(deadline);
      return;
    }
    outcome +=
        Recovery.replaceWorkers(scope).orElseGet(() -> describeLostNodes(scope.snapshot()))
            + describeVersion(scope)
            + LastSnapshot.describe(scope);
    scope.end(Phase.Completed, Progress.ready("Restored", outcome));
  }

  /** A restore boots the version that ran, also while the spec asks for another. */
  private static String describeVersion(RestoreScope scope) {
    String declared = scope.controlPlane().getSpec().version;
    String booted = scope.specToBoot().getSpec().version;
    return declared.equals(booted)
        ? ""
        : ". Its control plane runs %s; the change to %s has not begun".formatted(booted, declared);
  }

  private static Optional<String> findUnreadyNode(RestoreScope scope) {
    return scope.machines().stream()
        .filter(machine ->
            machine.node().filter(node -> node.getReady() == ConditionStatus.TRUE).isEmpty())
        .map(ControlPlaneMachine::nodeName)
        .findFirst();
  }

  /** A kubelet registers its Node only when it starts. */
  private static String describeLostNodes(ClusterSnapshot snapshot) {
    List<String> machines =
        snapshot.views(MachineObserved.class).stream()
            .filter(machine -> !machine.getControlPlane() && !machine.getNodeName().isEmpty())
            .filter(machine ->
                snapshot.view(NodeObserved.class, "Node", machine.getNodeName()).isEmpty())
            .map(machine -> machine.getMeta().getName())
            .toList();
    return machines.isEmpty()
        ? ""
        : ". The snapshot does not contain the Nodes of these Machines; delete the Machines, or"
            + " let a MachineHealthCheck replace them: "
            + String.join(", ", ControlPlaneRemoval.shorten(machines));
  }

  private static void discardCopy(RestoreScope scope) {
    if (scope.memory().store() == null) {
      return;
    }
    String name = Restores.copyName(scope.uid());
    Note because =
        new Note(
            scope.memory().phase(),
            "the temporary copy of the snapshot for the restore is no longer needed");
    scope
        .snapshot()
        .named(Secret.class, name)
        .ifPresent(secret -> scope.effect(new Effect.Delete(secret, because)));
    Operation discard = scope.operation(Restores.DISCARD);
    if (discard.hasEnded()
        || discard.state().filter(state -> state.attempt() >= DISCARD_TRIES).isPresent()) {
      discard.forget();
      scope.remember(scope.memory().withStore(null));
    } else {
      discard.begin(
          Mapper.json()
              .createObjectNode()
              .put("namespace", scope.snapshot().namespace())
              .put("store", scope.memory().store())
              .toString(),
          because);
    }
  }
}

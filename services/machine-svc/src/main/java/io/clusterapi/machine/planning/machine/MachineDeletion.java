package io.clusterapi.machine.planning.machine;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.BootstrapObserved;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.DeprovisionMachine;
import io.clusterapi.events.DiscardBootstrap;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.machine.planning.state.Acts;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.Providers;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.MachineStatus;
import io.clusterapi.model.move.YoungerHost;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.planning.Unanswered;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Deletes a Machine in upstream's order: pre-drain hooks, drain, detaching of volumes,
 * pre-terminate hooks, host, bootstrap configuration, Node, finalizer. The Node is neither drained
 * nor deleted if the Cluster is being deleted too.
 */
public final class MachineDeletion {
  public static final String DELETE_NODE = "delete-node";

  /**
   * How long to wait for the first state of a host that was requested and then released. The
   * provider takes both commands in order, so no host is left if that state never arrives.
   */
  private static final Duration FIRST_STATE_WAIT = Duration.ofSeconds(10);

  private static final int NODE_DELETION_SECONDS = 10;

  /**
   * The shortest time for which the deletion of a Node is tried. For about this long, a load
   * balancer or a DNS name still leads to a deleted control-plane host. No other controller would
   * delete that Node later.
   */
  private static final Duration MIN_NODE_DELETION_TIME = Duration.ofSeconds(30);

  /** How long the deletion of an adopted Machine waits for the first state of its Node. */
  private static final Duration ADOPTED_NODE_WAIT = Duration.ofMinutes(2);

  private MachineDeletion() {}

  static void plan(MachineScope scope) {
    Machine machine = scope.object();
    MachineStatus status = machine.getStatus();
    if (status.deletion == null) {
      status.deletion = new MachineStatus.Deletion();
    }
    Optional<Machine> holder = Duplicates.findHolder(scope);
    if (holder.isPresent()) {
      NodeDrain.cancel(scope);
      String name = holder.get().getMetadata().getName();
      complete(
          scope,
          Note.of(
              MachineReason.Duplicate,
              "the instance and Node are kept, because Machine %s uses them",
              name));
      return;
    }
    if (MemberDeletionGuard.plan(othersStay(scope), scope)) {
      return;
    }
    rememberNode(scope);
    if (awaitsAdoptedNode(scope)) {
      setDeleting(
          scope,
          MachineReason.Deleting,
          "Waiting to find this Machine's Node in the workload cluster, because the Machine was"
              + " created for an existing instance");
      return;
    }
    boolean needsNodeCleanup = needsNodeCleanup(scope);
    boolean needsDrain = needsNodeCleanup && !scope.summary().nodeTaken();
    if (needsDrain && Objects.hasAnnotationPrefix(machine, Labels.PRE_DRAIN_HOOK)) {
      if (status.deletion.waitForPreDrainHookStartTime == null) {
        status.deletion.waitForPreDrainHookStartTime = timestamp(scope.now());
      }
      setDeleting(
          scope,
          MachineReason.WaitingForPreDrainHook,
          hooksMessage(machine, Labels.PRE_DRAIN_HOOK));
      return;
    }
    if (!needsDrain) {
      NodeDrain.cancel(scope);
    } else if (!NodeDrain.advance(scope)) {
      return;
    }
    if (Objects.hasAnnotationPrefix(machine, Labels.PRE_TERMINATE_HOOK)) {
      if (status.deletion.waitForPreTerminateHookStartTime == null) {
        status.deletion.waitForPreTerminateHookStartTime = timestamp(scope.now());
      }
      setDeleting(
          scope,
          MachineReason.WaitingForPreTerminateHook,
          hooksMessage(machine, Labels.PRE_TERMINATE_HOOK));
      return;
    }
    releaseHost(scope);
    if (hostRemains(scope)) {
      setDeleting(
          scope,
          MachineReason.WaitingForInfrastructureDeletion,
          deletionMessage(machine.getSpec().infrastructureRef));
      return;
    }
    discardBootstrap(scope);
    if (bootstrapRemains(scope)) {
      setDeleting(
          scope,
          MachineReason.WaitingForBootstrapDeletion,
          deletionMessage(machine.getSpec().bootstrap.configRef));
      return;
    }
    if (needsNodeCleanup && !scope.memory().nodeDeleted()) {
      deleteNode(scope);
      if (!scope.memory().nodeDeleted()) {
        setDeleting(scope, MachineReason.DeletingNode, "Node " + status.nodeRef.name);
        return;
      }
    }
    complete(
        scope,
        new Note(
            MachineReason.DeletionCompleted,
            "the instance, bootstrap configuration and Node are gone"));
  }

  private static void complete(MachineScope scope, Note because) {
    scope.because(because);
    setDeleting(scope, MachineReason.DeletionCompleted, "Deletion completed");
    Objects.removeFinalizer(scope.object(), Labels.MACHINE_FINALIZER);
  }

  private static String deletionMessage(ContractVersionedObjectReference object) {
    return "* " + object.kind + " " + object.name + ": being deleted";
  }

  /**
   * After the release of the host, the Node may be that of the host's next Machine. So the Machine
   * keeps the Node that it has, and takes a late one only if no other Machine may own it.
   */
  private static void rememberNode(MachineScope scope) {
    MachineMemory memory = scope.memory();
    if (memory.hostReturnedAt() == 0
        || (memory.node() == null && !Duplicates.sharesProviderId(scope))) {
      scope
          .summary()
          .node()
          .filter(node -> memory.hostReturnedAt() == 0 || !node.getProviderId().isEmpty())
          .ifPresent(node -> scope.remember(memory.withNode(NodeIdentity.of(node))));
    }
  }

  /**
   * A released cluster may delete a surplus before its Nodes are read, which would skip the drain.
   */
  private static boolean awaitsAdoptedNode(MachineScope scope) {
    Machine machine = scope.object();
    if (!Objects.annotations(machine).containsKey(YoungerHost.ADOPTED)
        || machine.getStatus().nodeInfo != null
        || !othersStay(scope)) {
      return false;
    }
    Instant deadline =
        Instant.parse(machine.getMetadata().getDeletionTimestamp()).plus(ADOPTED_NODE_WAIT);
    if (scope.now().isBefore(deadline)) {
      scope.wakeAt(deadline);
      return true;
    }
    return false;
  }

  /**
   * Whether the Node exists and the rest of its cluster stays. If the host passes to another
   * Machine during the deletion, the remembered {@link NodeIdentity} protects that Machine's Node.
   */
  private static boolean needsNodeCleanup(MachineScope scope) {
    return scope.object().getStatus().nodeRef != null
        && (scope.summary().node().isPresent() || scope.summary().nodeTaken())
        && scope.memory().node() != null
        && othersStay(scope)
        && !isLastOfControlPlane(scope)
        && !Duplicates.borrowsNode(scope);
  }

  private static boolean othersStay(MachineScope scope) {
    return scope.cluster().isPresent()
        && !scope.cluster().get().deleting()
        && !isDeletedWithControlPlane(scope);
  }

  /** The API server ends with this Machine's host, so the Node could not be deleted. */
  private static boolean isLastOfControlPlane(MachineScope scope) {
    return MachineController.isControlPlane(scope.object())
        && Machines.of(scope.snapshot()).count(MachineTraits::isControlPlane) == 1;
  }

  /**
   * A deleted or restored control plane loses all its Machines at once. After the second of three
   * hosts, etcd has no quorum, and a drain of the third Node would never end.
   */
  private static boolean isDeletedWithControlPlane(MachineScope scope) {
    return Objects.controller(scope.object())
        .map(owner ->
            scope.snapshot().views(ControlPlaneDesired.class).stream()
                .map(ControlPlaneDesired::getMeta)
                .anyMatch(meta ->
                    meta.getUid().equals(owner.getUid())
                        && (meta.getDeletedAt() != null
                            || meta.getAnnotations().containsKey(EtcdRestore.IN_PROGRESS))))
        .orElse(false);
  }

  private static void releaseHost(MachineScope scope) {
    Machine machine = scope.object();
    if (PoolHost.isOfPool(machine)) {
      // The pool releases the instance of a Machine that waits for it.
      return;
    }
    MachineMemory memory = scope.memory();
    if (memory.hostReturnedAt() > scope.now().toEpochMilli()) {
      // The clock was set back. Without this, the wait would begin only when the old time comes
      // again.
      scope.remember(memory.withHostReturnedAt(scope.now().toEpochMilli()));
      return;
    }
    boolean again = memory.hostReturnedAt() != 0;
    if (again
        ? !isReleaseOverdue(scope)
        : !memory.hostRequested() && !scope.summary().hostExists()) {
      return;
    }
    String uid = machine.getMetadata().getUid();
    String id =
        again
            ? ChildNames.token(uid, "deprovision", Long.toString(memory.hostReturnedAt()))
            : ChildNames.token(uid, "deprovision");
    Providers.commands(machine.getSpec().infrastructureRef)
        .ifPresent(topic ->
            scope.effect(
                new Effect.Send(
                    topic.name(),
                    DeprovisionMachine.newBuilder()
                        .setId(id)
                        .setAct(Acts.of(MachineReason.Deleting, "the Machine is being deleted"))
                        .setNamespace(machine.getMetadata().getNamespace())
                        .setCluster(machine.getSpec().clusterName)
                        .setName(machine.getSpec().infrastructureRef.name)
                        .setMachineUid(uid)
                        .build())));
    scope.because(
        Note.of(
            MachineReason.WaitingForInfrastructureDeletion,
            "releasing %s %s%s",
            machine.getSpec().infrastructureRef.kind,
            machine.getSpec().infrastructureRef.name,
            again ? " again, because its deletion has not begun" : ""));
    scope.remember(memory.withHostReturnedAt(scope.now().toEpochMilli()));
    scope.wakeAt(releaseRequest(scope.memory()).due(scope.now()));
  }

  /**
   * Whether the release of a host must be repeated, because its deletion has not begun. A forgotten
   * host costs money.
   */
  private static boolean isReleaseOverdue(MachineScope scope) {
    if (!isLive(scope.summary().host().map(InfraMachineObserved::getMeta))) {
      return false;
    }
    Instant due = releaseRequest(scope.memory()).due(scope.now());
    if (scope.now().isBefore(due)) {
      scope.wakeAt(due);
      return false;
    }
    return true;
  }

  private static Unanswered releaseRequest(MachineMemory memory) {
    return new Unanswered(memory.hostFirstReturnedAt(), memory.hostReturnedAt());
  }

  /** Whether the object exists and its deletion has not begun. */
  private static boolean isLive(Optional<Meta> object) {
    return object.map(meta -> meta.getDeletedAt() == null).orElse(false);
  }

  private static boolean hostRemains(MachineScope scope) {
    if (scope.summary().hostExists()) {
      return true;
    }
    MachineMemory memory = scope.memory();
    return memory.hostReturnedAt() != 0 && !memory.hostSeen() && awaitsFirstState(scope);
  }

  private static void discardBootstrap(MachineScope scope) {
    Machine machine = scope.object();
    MachineSummary summary = scope.summary();
    MachineMemory memory = scope.memory();
    if (machine.getSpec().bootstrap.configRef == null
        || Providers.isForeign(machine.getSpec().bootstrap.configRef)) {
      return;
    }
    boolean again = memory.bootstrapDiscardedAt() != 0;
    if (again
        ? !isLive(summary.bootstrap().map(BootstrapObserved::getMeta))
            || !MachineController.isOverdue(scope)
        : !memory.bootstrapRequested() && !summary.bootstrapExists()) {
      return;
    }
    scope.effect(
        new Effect.Send(
            Providers.bootstrapCommands(machine.getSpec().bootstrap.configRef).name(),
            DiscardBootstrap.newBuilder()
                .setId(ChildNames.token(machine.getMetadata().getUid(), "discard-bootstrap"))
                .setAct(Acts.of(MachineReason.Deleting, "the Machine is being deleted"))
                .setNamespace(machine.getMetadata().getNamespace())
                .setCluster(machine.getSpec().clusterName)
                .setName(machine.getSpec().bootstrap.configRef.name)
                .setMachineUid(machine.getMetadata().getUid())
                .build()));
    MachineController.awaitAnswer(memory.discardingBootstrap(scope.now()), scope);
  }

  private static boolean bootstrapRemains(MachineScope scope) {
    return scope.summary().bootstrapExists();
  }

  private static boolean awaitsFirstState(MachineScope scope) {
    Instant deadline = Instant.ofEpochMilli(scope.memory().hostReturnedAt()).plus(FIRST_STATE_WAIT);
    if (scope.now().isBefore(deadline)) {
      scope.wakeAt(deadline);
      return true;
    }
    return false;
  }

  private static void deleteNode(MachineScope scope) {
    Machine machine = scope.object();
    MachineMemory memory = scope.memory();
    Operation deletion = scope.operation(DELETE_NODE);
    boolean retrying =
        deletion.state().map(state -> state.phase() == OperationState.Phase.RETRYING).orElse(false);
    Instant begun =
        deletion.isUnderWay() ? Instant.ofEpochMilli(memory.nodeDeletionBegunAt()) : scope.now();
    Optional<Instant> deadline = nodeTimeout(machine).map(begun::plus);
    // A start in the future means that the clock was set back. Waiting could take an hour.
    boolean late =
        deadline.isPresent()
            && (!scope.now().isBefore(deadline.get()) || scope.now().isBefore(begun));
    if (deletion.hasEnded() || (late && retrying)) {
      deletion.forget();
      scope.remember(memory.withNodeDeleted(true));
      return;
    }
    deadline.filter(_ -> !late).ifPresent(scope::wakeAt);
    MachineStatus status = machine.getStatus();
    if (status.deletion == null) {
      status.deletion = new MachineStatus.Deletion();
    }
    status.deletion.nodeDeletionStartTime = begun.truncatedTo(ChronoUnit.SECONDS).toString();
    deletion.begin(
        nodeRequest(machine)
            .put("uid", memory.node().uid())
            .put("bootID", memory.node().bootId())
            .toString(),
        Note.of(MachineReason.DeletingNode, "deleting Node %s", machine.getStatus().nodeRef.name));
    if (!deletion.isUnderWay()) {
      scope.remember(memory.withNodeDeletionBegunAt(scope.now().toEpochMilli()));
    }
  }

  /** How long the deletion of the Node is tried, from its start; empty for no limit. */
  private static Optional<Duration> nodeTimeout(Machine machine) {
    MachineSpec.Deletion wanted = machine.getSpec().deletion;
    Integer seconds = wanted == null ? null : wanted.nodeDeletionTimeoutSeconds;
    int limit = seconds == null ? NODE_DELETION_SECONDS : seconds;
    return limit == 0
        ? Optional.empty()
        : Optional.of(Duration.ofSeconds(Math.max(limit, MIN_NODE_DELETION_TIME.toSeconds())));
  }

  static ObjectNode nodeRequest(Machine machine) {
    ObjectNode request = Mapper.json().createObjectNode();
    request.put("namespace", machine.getMetadata().getNamespace());
    request.put("cluster", machine.getSpec().clusterName);
    request.put("node", machine.getStatus().nodeRef.name);
    return request;
  }

  private static void setDeleting(MachineScope scope, MachineReason reason, String message) {
    MachineConditions.setDeleting(scope.object(), scope.now(), reason, message);
  }

  private static String hooksMessage(Machine machine, String prefix) {
    return "Waiting for these deletion hook annotations to be removed from the Machine: "
        + String.join(
            ", ",
            Objects.annotations(machine).keySet().stream()
                .filter(key -> key.equals(prefix) || key.startsWith(prefix + "/"))
                .sorted()
                .toList());
  }

  static String timestamp(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}

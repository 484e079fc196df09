package io.clusterapi.machine.planning;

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
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.MachineStatus;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.planning.Unanswered;
import io.clusterapi.schemas.Topics;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Deletes a Machine in upstream's order: pre-drain hooks, drain and the detaching of volumes,
 * pre-terminate hooks, host, bootstrap configuration, Node, finalizer. Draining and deleting the
 * Node are left out when the Cluster goes too or there is no Node.
 */
public final class MachineDeletion {
  public static final String DELETE_NODE = "delete-node";

  /**
   * How long to wait for word of a host that was asked for and given back before it was ever heard
   * of. The provider takes both commands in order, so nothing is lost if the word never comes.
   */
  private static final Duration HEARSAY = Duration.ofSeconds(10);

  private static final int NODE_DELETION_SECONDS = 10;

  /**
   * How long the deletion of a Node is tried at least. For about so long a load balancer or a name
   * still leads to a control plane's host that has just gone, and nobody else may delete its Node.
   */
  private static final Duration NODE_TRIED = Duration.ofSeconds(30);

  private MachineDeletion() {}

  static void plan(MachineScope scope) {
    Machine machine = scope.object();
    MachineStatus status = machine.getStatus();
    if (status.deletion == null) {
      status.deletion = new MachineStatus.Deletion();
    }
    boolean nodeMatters = nodeMatters(scope);
    if (nodeMatters && Objects.hasAnnotationPrefix(machine, Labels.PRE_DRAIN_HOOK)) {
      if (status.deletion.waitForPreDrainHookStartTime == null) {
        status.deletion.waitForPreDrainHookStartTime = text(scope.now());
      }
      condition(scope, MachineReason.WaitingForPreDrainHook, hooks(machine, Labels.PRE_DRAIN_HOOK));
      return;
    }
    if (!nodeMatters) {
      NodeDrain.end(scope);
    } else if (!NodeDrain.isDone(scope)) {
      return;
    }
    if (Objects.hasAnnotationPrefix(machine, Labels.PRE_TERMINATE_HOOK)) {
      if (status.deletion.waitForPreTerminateHookStartTime == null) {
        status.deletion.waitForPreTerminateHookStartTime = text(scope.now());
      }
      condition(
          scope,
          MachineReason.WaitingForPreTerminateHook,
          hooks(machine, Labels.PRE_TERMINATE_HOOK));
      return;
    }
    returnHost(scope);
    if (hostRemains(scope)) {
      condition(
          scope,
          MachineReason.WaitingForInfrastructureDeletion,
          beingDeleted(machine.getSpec().infrastructureRef));
      return;
    }
    discardBootstrap(scope);
    if (bootstrapRemains(scope)) {
      condition(
          scope,
          MachineReason.WaitingForBootstrapDeletion,
          beingDeleted(machine.getSpec().bootstrap.configRef));
      return;
    }
    if (nodeMatters && !scope.memory().nodeDeleted() && scope.summary().node().isPresent()) {
      deleteNode(scope);
      if (!scope.memory().nodeDeleted()) {
        condition(scope, MachineReason.DeletingNode, "Node " + status.nodeRef.name);
        return;
      }
    }
    scope.because(
        new Note(MachineReason.DeletionCompleted, "host, configuration and Node are gone"));
    condition(scope, MachineReason.DeletionCompleted, "Deletion completed");
    Objects.finalizer(machine, Labels.MACHINE_FINALIZER, false);
  }

  private static String beingDeleted(ContractVersionedObjectReference object) {
    return "* " + object.kind + " " + object.name + ": being deleted";
  }

  /** The Node is worth the trouble: it exists and the rest of its cluster lives on. */
  private static boolean nodeMatters(MachineScope scope) {
    return scope.object().getStatus().nodeRef != null
        && scope.summary().node().isPresent()
        && scope.cluster().isPresent()
        && !scope.cluster().get().deleting()
        && !goesWithControlPlane(scope)
        && !isLastOfControlPlane(scope);
  }

  /** The API server ends with this Machine's host, so nobody could delete the Node. */
  private static boolean isLastOfControlPlane(MachineScope scope) {
    return MachineController.isControlPlane(scope.object())
        && scope.snapshot().all(Machine.class).stream()
                .filter(MachineController::isControlPlane)
                .count()
            == 1;
  }

  /**
   * The Machines of a control plane that is deleted go all at once. With the second host of three
   * etcd has no majority any more, and a drain of the third Node would never end.
   */
  private static boolean goesWithControlPlane(MachineScope scope) {
    return Objects.controller(scope.object())
        .map(
            owner ->
                scope.snapshot().views(ControlPlaneDesired.class).stream()
                    .map(ControlPlaneDesired::getMeta)
                    .anyMatch(
                        meta ->
                            meta.getUid().equals(owner.getUid()) && meta.getDeletedAt() != null))
        .orElse(false);
  }

  private static void returnHost(MachineScope scope) {
    Machine machine = scope.object();
    MachineMemory memory = scope.memory();
    if (memory.hostReturnedAt() > scope.now().toEpochMilli()) {
      // The clock was set back: without this the wait begins when the old time has come again.
      scope.remember(memory.withHostReturnedAt(scope.now().toEpochMilli()));
      return;
    }
    boolean again = memory.hostReturnedAt() != 0;
    if (again ? !isDue(scope) : !memory.hostRequested() && !scope.summary().hostExists()) {
      return;
    }
    String uid = machine.getMetadata().getUid();
    String id =
        again
            ? ChildNames.token(uid, "deprovision", Long.toString(memory.hostReturnedAt()))
            : ChildNames.token(uid, "deprovision");
    Providers.commands(machine.getSpec().infrastructureRef.kind)
        .ifPresent(
            topic ->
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
            "%s %s is given back%s",
            machine.getSpec().infrastructureRef.kind,
            machine.getSpec().infrastructureRef.name,
            again ? " again: it is there and not being deleted" : ""));
    scope.remember(memory.withHostReturnedAt(scope.now().toEpochMilli()));
    scope.wakeAt(returned(scope.memory()).due(scope.now()));
  }

  /**
   * Whether a host that was given back is to be given back again, since it is there and not being
   * deleted: one that nobody wants costs money.
   */
  private static boolean isDue(MachineScope scope) {
    if (!isThere(scope.summary().host().map(InfraMachineObserved::getMeta))) {
      return false;
    }
    Instant due = returned(scope.memory()).due(scope.now());
    if (scope.now().isBefore(due)) {
      scope.wakeAt(due);
      return false;
    }
    return true;
  }

  private static Unanswered returned(MachineMemory memory) {
    return new Unanswered(memory.hostFirstReturnedAt(), memory.hostReturnedAt());
  }

  /** Nobody has begun to delete it. */
  private static boolean isThere(Optional<Meta> object) {
    return object.map(meta -> meta.getDeletedAt() == null).orElse(false);
  }

  private static boolean hostRemains(MachineScope scope) {
    if (scope.summary().hostExists()) {
      return true;
    }
    MachineMemory memory = scope.memory();
    return memory.hostReturnedAt() != 0 && !memory.hostSeen() && mayBeHeardOf(scope);
  }

  private static void discardBootstrap(MachineScope scope) {
    Machine machine = scope.object();
    MachineSummary summary = scope.summary();
    MachineMemory memory = scope.memory();
    if (machine.getSpec().bootstrap.configRef == null) {
      return;
    }
    boolean again = memory.bootstrapDiscardedAt() != 0;
    if (again
        ? !isThere(summary.bootstrap().map(BootstrapObserved::getMeta))
            || !MachineController.isOverdue(scope)
        : !memory.bootstrapRequested() && !summary.bootstrapExists()) {
      return;
    }
    scope.effect(
        new Effect.Send(
            Topics.BOOTSTRAP_COMMANDS.name(),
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
    return scope.memory().bootstrapDiscardedAt() != 0 && scope.summary().bootstrapExists();
  }

  private static boolean mayBeHeardOf(MachineScope scope) {
    Instant deadline = Instant.ofEpochMilli(scope.memory().hostReturnedAt()).plus(HEARSAY);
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
    Instant deadline = nodeDeadline(machine);
    // The host alone may take longer to go than the Node is given, so it is tried in any case.
    boolean late =
        deadline != null && (!scope.now().isBefore(deadline) || deletedLater(machine, scope.now()));
    boolean retrying =
        deletion.state().map(state -> state.phase() == OperationState.Phase.RETRYING).orElse(false);
    if (deletion.hasEnded() || (late && retrying && isTried(memory, scope.now()))) {
      deletion.forget();
      scope.remember(memory.withNodeDeleted(true));
      return;
    }
    if (deadline != null && !late) {
      scope.wakeAt(deadline);
    }
    deletion.begin(
        nodeRequest(machine).toString(),
        Note.of(
            MachineReason.DeletingNode, "Node %s is deleted", machine.getStatus().nodeRef.name));
    if (!deletion.isUnderWay()) {
      scope.remember(memory.withNodeDeletionBegunAt(scope.now().toEpochMilli()));
    }
  }

  // Begun at a time to come: the clock was set back since.
  private static boolean isTried(MachineMemory memory, Instant now) {
    Instant begun = Instant.ofEpochMilli(memory.nodeDeletionBegunAt());
    return now.isBefore(begun) || !now.isBefore(begun.plus(NODE_TRIED));
  }

  // The clock was set back since; waiting for the old time could take an hour.
  private static boolean deletedLater(Machine machine, Instant now) {
    return now.isBefore(Instant.parse(machine.getMetadata().getDeletionTimestamp()));
  }

  /** After that it is not tried for long any more; null tries for ever. Upstream measures it so. */
  private static Instant nodeDeadline(Machine machine) {
    MachineSpec.Deletion wanted = machine.getSpec().deletion;
    Integer seconds = wanted == null ? null : wanted.nodeDeletionTimeoutSeconds;
    int limit = seconds == null ? NODE_DELETION_SECONDS : seconds;
    return limit == 0
        ? null
        : Instant.parse(machine.getMetadata().getDeletionTimestamp()).plusSeconds(limit);
  }

  static ObjectNode nodeRequest(Machine machine) {
    ObjectNode request = Mapper.json().createObjectNode();
    request.put("namespace", machine.getMetadata().getNamespace());
    request.put("cluster", machine.getSpec().clusterName);
    request.put("node", machine.getStatus().nodeRef.name);
    return request;
  }

  private static void condition(MachineScope scope, MachineReason reason, String message) {
    MachineConditions.deleting(scope.object(), scope.now(), reason, message);
  }

  private static String hooks(Machine machine, String prefix) {
    return "Waiting for hooks to be removed: "
        + String.join(
            ", ",
            Objects.annotations(machine).keySet().stream()
                .filter(key -> key.equals(prefix) || key.startsWith(prefix + "/"))
                .sorted()
                .toList());
  }

  static String text(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}

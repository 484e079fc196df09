package io.clusterapi.machine.planning.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.events.BootstrapDesired;
import io.clusterapi.loop.plan.InPlaceOrder;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.loop.plan.InPlaceUpdater.Completion;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Takes a Machine through an update in place. Upstream's two annotations tell the step, so an
 * update survives a restart and a move:
 *
 * <ol>
 *   <li>The mark alone: the three objects get their new specs.
 *   <li>The mark and the pending hook: the extension works.
 *   <li>The hook alone: the other two objects lose their marks.
 * </ol>
 */
public final class MachineUpdate {
  public static final String PREPARE = "prepare-update";
  public static final String UPDATE = "update-machine";
  public static final String FINISH = "finish-update";

  /** The result of {@link #PREPARE} if the infrastructure machine has kept its template. */
  public static final String HOST_UNCHANGED = "{\"hostUnchanged\":true}";

  /**
   * The request of {@link #PREPARE}. Templates are named as {@code Kind.group/name}.
   *
   * @param bootstrapTemplate null if the configuration has its new spec already, or does not exist
   */
  public record Target(
      String machine,
      String version,
      String failureDomain,
      String hostTemplate,
      String bootstrapTemplate) {}

  /** The request of the later steps. */
  public record Subject(String machine) {}

  private MachineUpdate() {}

  public static boolean isUnderWay(Machine machine) {
    return InPlaceMarks.isUpdating(Objects.annotations(machine));
  }

  /** Whether the Machine counts as unavailable because of its update. */
  public static boolean isDisruptive(Machine machine) {
    return InPlaceMarks.isDisrupted(Objects.annotations(machine));
  }

  /** The message of the condition UpToDate while it is true. */
  static String describeResidue(Machine machine) {
    return Objects.annotations(machine).containsKey(InPlaceMarks.DIRTY)
        ? "The instance may differ from the Machine's spec, because the update extension reported"
            + " the status CompletedButDirty for the last in-place update"
        : "";
  }

  /** Plans the next step, and returns the condition Updating. */
  static Condition plan(MachineScope scope) {
    Optional<Operation> step = Optional.empty();
    if (scope.cluster().isPresent() && !Objects.isDeleting(scope.object())) {
      takeOrder(scope);
      // A step that has succeeded changes the annotations, and the next begins in the same plan.
      do {
        step = advance(scope);
      } while (step.filter(taken -> taken.progress() == Operation.Progress.SUCCEEDED).isPresent());
    }
    String wanted = step.filter(running -> !running.hasEnded()).map(Operation::id).orElse("");
    scope.operations().stream()
        .filter(other -> Stream.of(PREPARE, UPDATE, FINISH).anyMatch(other.type()::startsWith))
        .filter(other -> !other.id().equals(wanted))
        .forEach(Operation::forget);
    return isUnderWay(scope.object())
        ? describe(step.flatMap(Operation::state).flatMap(OperationState::problem))
        : Conditions.of("Updating", false, MachineReason.NotUpdating.name(), "");
  }

  private static void takeOrder(MachineScope scope) {
    Machine machine = scope.object();
    ContractVersionedObjectReference config = machine.getSpec().bootstrap.configRef;
    if (config == null || !MachineController.isControlPlane(machine) || isUnderWay(machine)) {
      return;
    }
    scope
        .snapshot()
        .view(BootstrapDesired.class, config.kind, config.name)
        .flatMap(seen ->
            InPlaceOrder.findOpen(seen.getMeta().getAnnotations(), Objects.annotations(machine)))
        .ifPresent(order -> {
          Objects.setAnnotation(machine, InPlaceOrder.ANNOTATION, order.text());
          Objects.setAnnotation(machine, InPlaceMarks.IN_PROGRESS, "");
          scope.because(
              new Note(
                  MachineReason.InPlaceUpdating,
                  "the control plane is updating the Machine in place"));
        });
  }

  private static Optional<Operation> advance(MachineScope scope) {
    Machine machine = scope.object();
    boolean marked = Objects.annotations(machine).containsKey(InPlaceMarks.IN_PROGRESS);
    if (!InPlaceMarks.isHookPending(Objects.annotations(machine))) {
      return marked ? findTarget(scope).map(target -> prepare(target, scope)) : Optional.empty();
    }
    if (!marked) {
      return Optional.of(finish(scope));
    }
    return machine.getStatus().nodeRef == null ? Optional.empty() : Optional.of(update(scope));
  }

  /** Empty for the Machine of a foreign control plane, which takes the first step itself. */
  private static Optional<Target> findTarget(MachineScope scope) {
    Machine machine = scope.object();
    String name = machine.getMetadata().getName();
    return Objects.controller(machine)
        .flatMap(owner -> scope.snapshot().named(MachineSet.class, owner.getName()))
        .filter(set -> Objects.isControlledBy(machine, set))
        .map(set -> SetMachines.machine(set, 0))
        .map(fresh ->
            new Target(
                name,
                fresh.getSpec().version,
                fresh.getSpec().failureDomain == null && ZoneSpread.isAskedBy(fresh)
                    ? machine.getSpec().failureDomain
                    : fresh.getSpec().failureDomain,
                Objects.annotations(fresh).get(Labels.INFRASTRUCTURE_TEMPLATE),
                Objects.annotations(fresh).get(Labels.BOOTSTRAP_TEMPLATE)))
        .or(() ->
            InPlaceOrder.find(Objects.annotations(machine))
                .map(order ->
                    new Target(
                        name,
                        order.version(),
                        machine.getSpec().failureDomain,
                        order.template(),
                        null)));
  }

  private static Operation prepare(Target target, MachineScope scope) {
    Machine machine = scope.object();
    Operation step =
        scope.operation(PREPARE, ChildNames.token(Mapper.valueToTree(target).toString()));
    if (ensureDone(
        step,
        target,
        "updating the specs of the infrastructure machine and the bootstrap configuration")) {
      machine.getSpec().version = target.version();
      machine.getSpec().failureDomain = target.failureDomain();
      JsonNode result =
          InPlaceUpdater.read(
              step.state().flatMap(OperationState::result).orElseThrow(), JsonNode.class);
      if (!result.has("hostUnchanged")) {
        Objects.setAnnotation(machine, Labels.INFRASTRUCTURE_TEMPLATE, target.hostTemplate());
      }
      Objects.setAnnotation(machine, Labels.BOOTSTRAP_TEMPLATE, target.bootstrapTemplate());
      setHookPending(machine, true);
      scope.because(
          new Note(
              MachineReason.InPlaceUpdating,
              "the specs of the infrastructure machine and the bootstrap configuration have been updated"));
    }
    return step;
  }

  private static Operation update(MachineScope scope) {
    Operation step = InPlaceUpdater.call(scope, UPDATE);
    if (ensureDone(step, subject(scope), "calling the hook UpdateMachine")) {
      Objects.setAnnotation(scope.object(), InPlaceMarks.IN_PROGRESS, null);
      boolean dirty =
          step.state()
              .flatMap(OperationState::result)
              .filter(result -> InPlaceUpdater.read(result, Completion.class).dirty())
              .isPresent();
      Objects.setAnnotation(scope.object(), InPlaceMarks.DIRTY, dirty ? "" : null);
      scope.because(
          new Note(
              MachineReason.InPlaceUpdating,
              "the update extension has finished updating the Machine in place"));
    }
    return step;
  }

  private static Operation finish(MachineScope scope) {
    Operation step = scope.operation(FINISH);
    if (ensureDone(step, subject(scope), "removing the annotations of the in-place update")) {
      setHookPending(scope.object(), false);
      Objects.setAnnotation(scope.object(), InPlaceMarks.KEEPS_AVAILABILITY, null);
      scope.because(new Note(MachineReason.InPlaceUpdated, "the in-place update is complete"));
    }
    return step;
  }

  private static Subject subject(MachineScope scope) {
    return new Subject(scope.object().getMetadata().getName());
  }

  private static boolean ensureDone(Operation step, Object request, String act) {
    if (step.progress() == Operation.Progress.NOT_BEGUN) {
      step.begin(
          Mapper.valueToTree(request).toString(), new Note(MachineReason.InPlaceUpdating, act));
    }
    return step.progress() == Operation.Progress.SUCCEEDED;
  }

  private static void setHookPending(Machine machine, boolean pending) {
    Set<String> hooks =
        new TreeSet<>(
            List.of(
                Objects.annotation(machine, InPlaceMarks.PENDING_HOOKS).orElse("").split(",", -1)));
    hooks.removeAll(Set.of("", InPlaceMarks.UPDATE_HOOK));
    if (pending) {
      hooks.add(InPlaceMarks.UPDATE_HOOK);
    }
    Objects.setAnnotation(
        machine, InPlaceMarks.PENDING_HOOKS, hooks.isEmpty() ? null : String.join(",", hooks));
  }

  private static Condition describe(Optional<OperationState.Problem> last) {
    String running = MachineReason.InPlaceUpdating.name();
    String detail =
        last.map(OperationState.Problem::message)
            .filter(text -> !text.isEmpty())
            .map(text -> ": " + text)
            .orElse("");
    String blocked = MachineReason.InPlaceUpdateBlocked.name();
    if (last.filter(problem -> problem.reason().equals(blocked)).isPresent()) {
      return Conditions.of("Updating", true, blocked, "In-place update is blocked" + detail);
    }
    return last.filter(problem -> !problem.reason().equals(running)).isPresent()
        ? Conditions.of(
            "Updating",
            true,
            MachineReason.InPlaceUpdateFailed.name(),
            "In-place update failed and will be retried" + detail)
        : Conditions.of("Updating", true, running, InPlaceMarks.MESSAGE + detail);
  }
}

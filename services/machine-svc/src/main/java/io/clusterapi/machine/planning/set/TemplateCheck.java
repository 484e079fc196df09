package io.clusterapi.machine.planning.set;

import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.usage.ObjectReferences;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import java.util.List;
import java.util.Optional;

/**
 * A repair, or a rollout with maxUnavailable, deletes a Machine before its replacement exists. They
 * first check that the replacement's templates exist.
 */
public final class TemplateCheck {
  public static final String OPERATION = "find-templates";
  static final String ACT = "checking that the templates of a new Machine exist";

  /** The request of the operation. */
  public record Request(List<UsedObject> templates) {}

  private TemplateCheck() {}

  /**
   * Whether Machines may be deleted for new ones of this set.
   *
   * @param occasion another value asks again
   */
  public static boolean passes(
      MachineSet set, String occasion, MachineReason cause, PlanningScope<?, ?> scope) {
    List<UsedObject> templates =
        ObjectReferences.of(Kinds.of(MachineSet.class), Mapper.toTree(set), "");
    String request = Mapper.valueToTree(new Request(templates)).toString();
    Operation check = scope.operation(OPERATION, ChildNames.token(occasion + request));
    scope.operations(OPERATION).stream()
        .filter(other -> !other.id().equals(check.id()))
        .forEach(Operation::forget);
    if (!check.hasEnded()) {
      check.begin(request, new Note(cause, ACT));
    }
    return check.hasEnded();
  }

  /** Says which template the open check misses. */
  public static Optional<String> findProblem(PlanningScope<?, ?> scope) {
    return scope.operations(OPERATION).stream()
        .filter(Operation::isUnderWay)
        .flatMap(check -> check.problem().stream())
        .findFirst();
  }

  public static void cancel(PlanningScope<?, ?> scope) {
    scope.operations(OPERATION).forEach(Operation::forget);
  }
}

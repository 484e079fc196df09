package io.clusterapi.provider.contract;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.ResourcePlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A provider's controller with the {@link Flaw}s that concern finalizers and deletions. */
final class FlawedController<T extends HasMetadata> implements Controller<T> {
  private final Controller<T> intact;
  private final Set<Flaw> flaws;

  /** UIDs of objects whose parts are being deleted or were. */
  private final Set<String> removing = new HashSet<>();

  FlawedController(Controller<T> intact, Set<Flaw> flaws) {
    this.intact = intact;
    this.flaws = flaws;
  }

  @Override
  public Class<T> type() {
    return intact.type();
  }

  @Override
  public ResourcePlan<T> plan(T object, ClusterSnapshot snapshot) {
    String uid = object.getMetadata().getUid();
    List<String> finalizers = List.copyOf(object.getMetadata().getFinalizers());
    if (flaws.contains(Flaw.DELETES_LAST)
        && snapshot.operations(uid).stream().anyMatch(OperationState::inFlight)
        && !removing.contains(uid)) {
      object.getMetadata().setDeletionTimestamp(null);
    }
    ResourcePlan<T> plan = intact.plan(object, snapshot);
    if (plan.effects().stream().anyMatch(FlawedController::beginsRemoval)) {
      removing.add(uid);
    }
    if (flaws.contains(Flaw.KEEPS_NO_FINALIZER)) {
      plan.next().getMetadata().setFinalizers(List.of());
    }
    if (flaws.contains(Flaw.LETS_GO_AFTER_A_REMOVAL_ONLY)
        && object.isMarkedForDeletion()
        && !removing.contains(uid)) {
      plan.next().getMetadata().setFinalizers(finalizers);
    }
    return plan;
  }

  private static boolean beginsRemoval(Effect effect) {
    return effect instanceof Effect.Begin begin
        && begin.operation().request().contains("\"DELETE\"");
  }
}

package io.clusterapi.provider.lifecycle;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.RevisedRemovals;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** Deletes the parts of a host, and then releases the objects that it has claimed. */
record HostRemoval<M extends HasMetadata, C extends HasMetadata>(
    InfraMachineController<M, ?, C> machines) {
  ResourcePlan<M> plan(M object, ClusterSnapshot snapshot, ResourcePlan.Builder<M> plan) {
    if (!Marks.hasFinalizer(object, machines.finalizer())) {
      return plan.build();
    }
    Parts remembered = snapshot.memory(object, Parts.class).orElse(Parts.NONE);
    Optional<C> infrastructure = machines.infrastructure(snapshot);
    if (infrastructure.isEmpty() && !remembered.empty()) {
      machines.reportWaiting(
          object,
          InfraMachineController.WAITING_FOR_CLUSTER_INFRASTRUCTURE,
          "The instance cannot be deleted, because the infrastructure cluster object that"
              + " specifies its account and region does not exist: create that object again",
          snapshot);
      return plan.build();
    }
    if (infrastructure.isPresent() && remembered.removable()) {
      Optional<String> denial = machines.denial(infrastructure.get(), remembered, snapshot);
      if (denial.isPresent()) {
        machines.reportWaiting(
            object, InfraMachineController.NOT_PERMITTED, denial.get(), snapshot);
        return plan.build();
      }
      RevisedRemovals revised =
          RevisedRemovals.of(
              remembered,
              snapshot.operations(object.getMetadata().getUid()),
              part -> machines.removalParameters(object, part));
      plan.effects(revised.effects());
      PartPlan parts =
          machines
              .graph(
                  object,
                  machines.account(object, infrastructure.get(), snapshot),
                  revised.parts(),
                  snapshot)
              .remove();
      plan.effects(parts.effects());
      parts.wakeAt().ifPresent(plan::wakeAt);
      machines.reportRemoval(object, parts, snapshot);
      if (!parts.parts().empty()) {
        return plan.effect(new Effect.Remember(object, parts.parts())).build();
      }
    }
    plan.effect(new Effect.Remember(object, null));
    if (!machines.release(object, snapshot, plan)) {
      return plan.build();
    }
    Marks.removeFinalizer(object, machines.finalizer());
    plan.because(
        Note.of(
            LifecycleReason.FinalizerRemoved, "This object has no resources left in the cloud"));
    return plan.build();
  }
}

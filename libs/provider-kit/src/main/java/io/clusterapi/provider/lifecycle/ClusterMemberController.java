package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.lifecycle.InfraPoolController.Obstacle;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartGraph;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartSituation;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.Sighting;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * Manages an object that has parts in a cluster's cloud and that no other object refers to, such as
 * a Fargate profile. Its label names the Cluster, which owns it. It is deleted with the workers.
 *
 * @param <O> the object
 * @param <C> the infrastructure cluster
 */
public abstract class ClusterMemberController<O extends HasMetadata, C> implements Controller<O> {
  protected abstract String finalizer();

  protected abstract Optional<C> infrastructure(ClusterSnapshot snapshot);

  protected abstract Account account(C cluster);

  /** Why the cluster's account may not delete these parts. */
  protected Optional<String> denial(C cluster, Parts parts, ClusterSnapshot snapshot) {
    return Optional.empty();
  }

  /** Why the provider makes no call for this object yet; empty if it may. */
  protected abstract Optional<Obstacle> obstacle(O object, C cluster, ClusterSnapshot snapshot);

  protected abstract DesiredParts desired(O object, C cluster, ClusterSnapshot snapshot);

  /** Writes the state into the object, which is ready if there is no obstacle. */
  protected abstract void report(O object, Optional<Obstacle> obstacle, Instant now);

  @Override
  public final ResourcePlan<O> plan(O object, ClusterSnapshot snapshot) {
    PlanningScope<O, Parts> scope = new PlanningScope<>(object, snapshot, Parts.class, Parts.NONE);
    Optional<ClusterDesired> cluster = snapshot.view(ClusterDesired.class);
    if (Marks.paused(object, cluster)) {
      return scope.build();
    }
    if (Marks.deleting(object)) {
      remove(scope);
    } else if (cluster.isPresent()
        && InfraClusterController.stage(snapshot, cluster.get()) != DeletionStage.NONE) {
      scope.effect(
          new Effect.Delete(
              object,
              Note.of(
                  LifecycleReason.ClusterDeleted,
                  "This object belonged to Cluster %s",
                  snapshot.cluster())));
    } else {
      cluster.ifPresent(owner -> adopt(scope, owner));
      report(
          object,
          cluster
              .flatMap(_ -> infrastructure(snapshot))
              .map(found -> build(scope, found))
              .orElseGet(() -> Optional.of(missing(snapshot, false))),
          scope.now());
    }
    return scope.build();
  }

  private void adopt(PlanningScope<O, Parts> scope, ClusterDesired cluster) {
    O object = scope.object();
    if (!Marks.ownedBy(object, cluster.getMeta().getUid())) {
      object
          .getMetadata()
          .setOwnerReferences(
              object.getMetadata().getOwnerReferences().stream()
                  .filter(owner -> !owner.getKind().equals("Cluster"))
                  .toList());
      Marks.addOwner(object, Marks.ownerOf(cluster, false));
      scope.because(
          Note.of(
              LifecycleReason.AdoptedByCluster,
              "This object refers to Cluster %s",
              cluster.getMeta().getName()));
    }
  }

  private Optional<Obstacle> build(PlanningScope<O, Parts> scope, C cluster) {
    O object = scope.object();
    Optional<Obstacle> obstacle = obstacle(object, cluster, scope.snapshot());
    if (obstacle.isPresent()) {
      return obstacle;
    }
    Redeclaration start =
        Redeclaration.ofMember(object, finalizer(), scope.snapshot(), scope.plan());
    if (start.refusal().isPresent()) {
      return Optional.of(new Obstacle(Redeclaration.REASON, start.refusal().get(), true));
    }
    if (start.parts().predecessor() != null) {
      scope.remember(start.parts());
    }
    if (!Marks.hasFinalizer(object, finalizer())) {
      Marks.addFinalizer(object, finalizer());
      scope.because(
          Note.of(
              LifecycleReason.FinalizerAdded,
              "The provider now manages this object's cloud resources"));
    }
    PartGraph graph = graph(scope, cluster);
    PartPlan plan =
        graph.plan(
            FailedCreation.desired(
                object,
                graph,
                _ -> desired(scope.memory().asMarked(object), cluster, scope.snapshot())));
    carryOut(plan, scope);
    FailedCreation.mark(object, FailedCreation.find(object, plan.parts(), _ -> true, false));
    return plan.problems().stream()
        .findFirst()
        .map(part ->
            new Obstacle(
                Objects.requireNonNullElse(part.reason(), "Failed"),
                part.key() + ": " + part.message(),
                true))
        .or(() ->
            plan.parts().parts().values().stream()
                .filter(part -> !part.ready())
                .findFirst()
                .map(part -> new Obstacle("Provisioning", "Waiting for " + part.key(), false)));
  }

  private void remove(PlanningScope<O, Parts> scope) {
    O object = scope.object();
    if (!Marks.hasFinalizer(object, finalizer())) {
      return;
    }
    Optional<C> cluster = infrastructure(scope.snapshot());
    if (cluster.isPresent() && scope.memory().removable()) {
      Optional<String> denial = denial(cluster.get(), scope.memory(), scope.snapshot());
      if (denial.isPresent()) {
        report(
            object,
            denial.map(why -> new Obstacle(InfraMachineController.NOT_PERMITTED, why, true)),
            scope.now());
        return;
      }
      PartPlan plan = graph(scope, cluster.get()).remove();
      carryOut(plan, scope);
      if (!plan.parts().empty()) {
        report(
            object,
            Optional.of(new Obstacle("Deleting", plan.blockers(), !plan.blockers().isEmpty())),
            scope.now());
        return;
      }
    } else if (!scope.memory().empty()) {
      report(object, Optional.of(missing(scope.snapshot(), true)), scope.now());
      return;
    }
    scope.remember(Parts.NONE);
    Marks.removeFinalizer(object, finalizer());
    scope.because(
        Note.of(
            LifecycleReason.FinalizerRemoved, "This object has no resources left in the cloud"));
  }

  private static Obstacle missing(ClusterSnapshot snapshot, boolean failure) {
    return new Obstacle(
        InfraMachineController.WAITING_FOR_CLUSTER_INFRASTRUCTURE,
        "Waiting for Cluster %s and its infrastructure object, which specifies the cloud account and region"
            .formatted(snapshot.cluster()),
        failure);
  }

  private static void carryOut(PartPlan plan, PlanningScope<?, Parts> scope) {
    scope.remember(plan.parts());
    plan.effects().forEach(scope::effect);
    plan.wakeAt().ifPresent(scope::wakeAt);
  }

  private PartGraph graph(PlanningScope<O, Parts> scope, C cluster) {
    ClusterSnapshot snapshot = scope.snapshot();
    return new PartGraph(
        PartSituation.of(
            PartOwner.of(scope.object(), snapshot.cluster()),
            account(cluster),
            scope.memory(),
            snapshot));
  }

  @Override
  public boolean isAffectedBy(O object, Object change) {
    return change instanceof Sighting sighting
        ? sighting.ownerUid().equals(object.getMetadata().getUid())
        : !(change instanceof MachineDesired || change instanceof MachineObserved);
  }
}

package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.Act;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.events.ReportedCondition;
import io.clusterapi.loop.messaging.Metas;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.rollout.PoolSettings;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartGraph;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartSituation;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Manages the group of one MachinePool in a cloud. The provider sets the group's size and the
 * configuration of new instances, reports the instances, and ends those that machine-svc releases.
 * A smaller size must not end an instance, unless {@link Limits#cloudReplaces} says so.
 *
 * @param <P> the infrastructure pool
 * @param <C> the infrastructure cluster
 */
public abstract class InfraPoolController<P extends HasMetadata, C extends HasMetadata>
    implements Controller<P> {
  static final String OWNER = "MachinePool";

  /**
   * The context of a pool.
   *
   * @param cluster the infrastructure cluster
   * @param clusterParts its parts
   * @param request the instances that the MachinePool requests; it has a launch
   */
  public record PoolContext<C>(
      C cluster, Parts clusterParts, PoolInstancesDesired request, String clusterName) {}

  /** The fields of the same names in {@code PoolInstancesObserved}. */
  public record Limits(
      int minSize, int maxSize, int maxSurge, int maxUnavailable, boolean cloudReplaces) {}

  /**
   * @param capacity the size that the cloud aims at
   */
  public record Group(int capacity, List<PoolInstance> instances) {}

  /** Why a pool is not ready. A failure needs a person; other obstacles pass. */
  public record Obstacle(String reason, String message, boolean failure) {}

  protected abstract String finalizer();

  /** Why the cluster's account may make no call for these parts, not even a deletion. */
  protected Optional<String> denial(C cluster, Parts parts, ClusterSnapshot snapshot) {
    return Optional.empty();
  }

  protected abstract Class<C> clusterType();

  protected abstract Account account(C cluster, ClusterSnapshot snapshot);

  /** Why the provider makes no call for this pool, in one sentence; empty if it may. */
  protected abstract Optional<String> refusal(
      P object, PoolContext<C> context, Parts parts, ClusterSnapshot snapshot);

  protected abstract DesiredParts desired(P object, PoolContext<C> context, Parts parts);

  /** Why the group differs from its declaration although no call fails, in one sentence. */
  protected abstract Optional<String> problem(P object, PoolContext<C> context, Parts parts);

  /**
   * @param replicas of the MachinePool, for limits in percent
   */
  protected abstract Limits limits(P object, int replicas);

  /**
   * The group with all its instances; empty while they are unknown.
   *
   * @param request empty if the MachinePool is gone
   */
  protected abstract Optional<Group> group(
      P object, Optional<PoolInstancesDesired> request, Parts parts);

  /** Whether the provider keeps back an update by which the cloud would replace the instances. */
  protected boolean holdsUpdate(P object, PoolContext<C> context, Parts parts) {
    return false;
  }

  /** The parts worth storing. A pool whose instances are parts forgets those that have ended. */
  protected Parts prune(Parts parts) {
    return parts;
  }

  /** Writes the known state into the object. */
  protected abstract void report(P object, Parts parts, Optional<Obstacle> obstacle, Instant now);

  @Override
  public final ResourcePlan<P> plan(P object, ClusterSnapshot snapshot) {
    PlanningScope<P, Parts> scope = new PlanningScope<>(object, snapshot, Parts.class, Parts.NONE);
    if (Marks.paused(object, snapshot.view(ClusterDesired.class))) {
      return scope.build();
    }
    if (Marks.deleting(object)) {
      remove(scope);
    } else {
      request(object, snapshot)
          .ifPresent(
              request -> {
                if (request.getDiscarded()) {
                  scope.effect(
                      new Effect.Delete(
                          object,
                          Note.of(
                              LifecycleReason.PoolDeleted,
                              "MachinePool %s is being deleted",
                              request.getMeta().getName())));
                } else {
                  show(scope, build(scope, request));
                }
              });
    }
    return scope.build();
  }

  private Optional<Obstacle> build(PlanningScope<P, Parts> scope, PoolInstancesDesired request) {
    P object = scope.object();
    ClusterSnapshot snapshot = scope.snapshot();
    Optional<C> cluster = infrastructure(snapshot).filter(InfraContract::isClusterProvisioned);
    if (cluster.isEmpty()) {
      return Optional.of(
          new Obstacle(
              InfraMachineController.WAITING_FOR_CLUSTER_INFRASTRUCTURE,
              "Waiting for the network and the API endpoint of cluster " + snapshot.cluster(),
              false));
    }
    if (request.getLaunch() == null) {
      return Optional.of(
          new Obstacle(
              InfraMachineController.WAITING_FOR_BOOTSTRAP_DATA,
              "Waiting for the control plane and the bootstrap data of MachinePool "
                  + request.getMeta().getName(),
              false));
    }
    PoolContext<C> context = context(cluster.get(), request, snapshot);
    Redeclaration start = Redeclaration.ofMember(object, finalizer(), snapshot, scope.plan());
    if (start.refusal().isPresent()) {
      return Optional.of(new Obstacle(Redeclaration.REASON, start.refusal().get(), true));
    }
    if (start.parts().predecessor() != null) {
      scope.remember(start.parts());
    }
    // Until the group exists, its user may correct it at once.
    Parts known = scope.memory();
    if (known.settings() != null
        || request.getMeta().getAnnotations().containsKey(PoolSettings.RELEASED)) {
      scope.remember(
          HeldSettings.follow(
              object,
              request,
              group(object, Optional.of(request), known).isPresent()
                  ? known
                  : known.withSettings(null)));
    }
    Optional<String> refusal = refusal(permitted(scope), context, scope.memory(), snapshot);
    if (refusal.isPresent()) {
      return Optional.of(new Obstacle(InfraMachineController.NOT_PERMITTED, refusal.get(), true));
    }
    if (!Marks.hasFinalizer(object, finalizer())) {
      Marks.addFinalizer(object, finalizer());
      scope.because(
          Note.of(
              LifecycleReason.FinalizerAdded, "The provider takes charge of its cloud resources"));
    }
    PartGraph graph = graph(scope, cluster.get());
    P marked = scope.memory().asMarked(permitted(scope));
    PartPlan plan = graph.plan(desired(marked, context, graph.parts()));
    carryOut(plan, scope);
    return plan.problems().stream()
        .findFirst()
        .map(
            part ->
                new Obstacle(
                    part.reason() == null ? "Failed" : part.reason(),
                    part.key() + ": " + part.message(),
                    true))
        .or(
            () ->
                problem(marked, context, plan.parts())
                    .map(message -> new Obstacle("ScalingFailed", message, true)))
        .or(
            () ->
                group(object, Optional.of(request), plan.parts()).isPresent()
                    ? Optional.empty()
                    : Optional.of(
                        new Obstacle("Provisioning", "The group is being created", false)));
  }

  private void remove(PlanningScope<P, Parts> scope) {
    P object = scope.object();
    if (!Marks.hasFinalizer(object, finalizer())) {
      return;
    }
    Optional<C> cluster = infrastructure(scope.snapshot());
    if (cluster.isEmpty() && !scope.memory().empty()) {
      show(
          scope,
          Optional.of(
              new Obstacle(
                  InfraMachineController.WAITING_FOR_CLUSTER_INFRASTRUCTURE,
                  "The infrastructure cluster, which names the account and region of this pool, does not exist: create it again so that the pool can be deleted",
                  true)));
      return;
    }
    if (cluster.isPresent() && scope.memory().removable()) {
      Optional<String> denial = denial(cluster.get(), scope.memory(), scope.snapshot());
      if (denial.isPresent()) {
        show(
            scope,
            Optional.of(new Obstacle(InfraMachineController.NOT_PERMITTED, denial.get(), true)));
        return;
      }
      PartPlan plan = graph(scope, cluster.get()).remove();
      carryOut(plan, scope);
      if (!plan.parts().empty()) {
        show(
            scope,
            Optional.of(new Obstacle("Deleting", plan.blockers(), !plan.blockers().isEmpty())));
        return;
      }
    }
    scope.remember(Parts.NONE);
    Marks.removeFinalizer(object, finalizer());
    scope.because(
        Note.of(LifecycleReason.FinalizerRemoved, "It has no resources left in the cloud"));
  }

  private void carryOut(PartPlan plan, PlanningScope<?, Parts> scope) {
    scope.remember(
        plan.parts().with(prune(plan.parts()).parts()).withSettings(scope.memory().settings()));
    plan.effects().forEach(scope::effect);
    plan.wakeAt().ifPresent(scope::wakeAt);
  }

  private void show(PlanningScope<P, Parts> scope, Optional<Obstacle> obstacle) {
    report(scope.object(), scope.memory(), obstacle, scope.now());
    publish(scope, obstacle);
  }

  private void publish(PlanningScope<P, Parts> scope, Optional<Obstacle> obstacle) {
    P object = scope.object();
    Optional<OwnerReference> owner = Marks.owner(object, OWNER);
    if (owner.isEmpty()) {
      return;
    }
    Meta meta = Metas.identity(object, scope.snapshot().cluster());
    meta.setOwners(
        List.of(
            io.clusterapi.events.Owner.newBuilder()
                .setApiVersion(owner.get().getApiVersion())
                .setKind(OWNER)
                .setName(owner.get().getName())
                .setUid(owner.get().getUid())
                .setController(true)
                .build()));
    request(object, scope.snapshot())
        .filter(request -> request.getMeta().getAnnotations().containsKey(PoolSettings.RELEASED))
        .ifPresent(
            request ->
                meta.setAnnotations(
                    Map.of(
                        PoolSettings.ANNOTATION,
                        Mapper.valueToTree(settings(scope, request)).toString())));
    Limits limits =
        limits(
            object,
            scope
                .snapshot()
                .view(MachinePoolDesired.class, OWNER, owner.get().getName())
                .map(MachinePoolDesired::getReplicas)
                .orElse(0));
    Optional<Group> group =
        group(permitted(scope), request(object, scope.snapshot()), scope.memory());
    List<PoolInstance> instances = group.map(Group::instances).orElse(List.of());
    scope.effect(
        new Effect.Publish(
            Topics.POOLINSTANCES_OBSERVED.name(),
            PoolInstancesObserved.newBuilder()
                .setMeta(meta)
                .setActs(
                    List.of(
                        Act.newBuilder()
                            .setReason(LifecycleReason.InstancesListed.name())
                            .setMessage("the group has %d instances".formatted(instances.size()))
                            .build()))
                .setCapacity(group.map(Group::capacity).orElse(null))
                .setInstances(instances)
                .setMinSize(limits.minSize())
                .setMaxSize(limits.maxSize())
                .setMaxSurge(limits.maxSurge())
                .setMaxUnavailable(limits.maxUnavailable())
                .setCloudReplaces(limits.cloudReplaces())
                .setReady(
                    ReportedCondition.newBuilder()
                        .setType("Ready")
                        .setStatus(
                            obstacle.isEmpty() ? ConditionStatus.TRUE : ConditionStatus.FALSE)
                        .setReason(obstacle.map(Obstacle::reason).orElse("Ready"))
                        .setMessage(obstacle.map(Obstacle::message).orElse(""))
                        .build())
                .build()));
  }

  private P permitted(PlanningScope<P, Parts> scope) {
    return HeldSettings.apply(scope.object(), type(), scope.memory());
  }

  private PoolContext<C> context(
      C cluster, PoolInstancesDesired request, ClusterSnapshot snapshot) {
    return new PoolContext<>(
        cluster,
        snapshot.memory(cluster, Parts.class).orElse(Parts.NONE),
        request,
        snapshot.cluster());
  }

  private PoolSettings settings(PlanningScope<P, Parts> scope, PoolInstancesDesired request) {
    Parts parts = scope.memory();
    PoolLaunch launch = request.getLaunch();
    boolean atRest =
        launch != null
            && parts.parts().values().stream()
                .allMatch(
                    part ->
                        part.operation() == null
                            && part.failures() == 0
                            && (part.ready() || !part.exists()));
    boolean kept =
        !ReplacingFields.fingerprint(permitted(scope))
            .equals(ReplacingFields.fingerprint(scope.object()));
    return new PoolSettings(
        ReplacingFields.fingerprint(parts.asMarked(scope.object())),
        atRest ? PoolSettings.launchOf(launch.getVersion(), launch.getBootstrapRevision()) : null,
        kept
            || (launch != null
                && infrastructure(scope.snapshot())
                    .filter(
                        cluster ->
                            holdsUpdate(
                                parts.asMarked(scope.object()),
                                context(cluster, request, scope.snapshot()),
                                parts))
                    .isPresent()));
  }

  private static Optional<PoolInstancesDesired> request(
      HasMetadata object, ClusterSnapshot snapshot) {
    return Marks.owner(object, OWNER)
        .flatMap(owner -> snapshot.view(PoolInstancesDesired.class, OWNER, owner.getName()))
        .filter(
            request ->
                refersTo(request, object) && Marks.ownedBy(object, request.getMeta().getUid()));
  }

  private static boolean refersTo(PoolInstancesDesired request, HasMetadata object) {
    return request.getInfrastructureRef().getKind().equals(object.getKind())
        && request.getInfrastructureRef().getName().equals(object.getMetadata().getName());
  }

  /** The object that has the cluster's network and account. */
  protected Optional<C> infrastructure(ClusterSnapshot snapshot) {
    return snapshot
        .view(ClusterDesired.class)
        .map(ClusterDesired::getInfrastructureRef)
        .flatMap(reference -> snapshot.named(clusterType(), reference.getName()))
        .or(() -> snapshot.all(clusterType()).stream().findFirst());
  }

  private PartGraph graph(PlanningScope<P, Parts> scope, C cluster) {
    ClusterSnapshot snapshot = scope.snapshot();
    String uid = scope.uid();
    return new PartGraph(
        new PartSituation(
            PartOwner.of(scope.object(), snapshot.cluster()),
            account(cluster, snapshot),
            scope.memory(),
            snapshot.operations(uid),
            key -> snapshot.observation(Sighting.class, Sighting.observationKey(uid, key)),
            snapshot.now()));
  }

  @Override
  public boolean isAffectedBy(P object, Object change) {
    if (change instanceof Sighting sighting) {
      return sighting.ownerUid().equals(object.getMetadata().getUid());
    }
    if (change instanceof PoolInstancesDesired request) {
      return refersTo(request, object);
    }
    if (change instanceof HasMetadata) {
      return clusterType().isInstance(change)
          || !Kinds.of(((HasMetadata) change).getClass()).namespaced();
    }
    return !(change instanceof MachineDesired
        || change instanceof MachineObserved
        || change instanceof PoolInstancesObserved);
  }
}

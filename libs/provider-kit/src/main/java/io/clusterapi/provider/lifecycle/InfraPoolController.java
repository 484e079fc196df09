package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.image.ImageChoice;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.PoolImages;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartGraph;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartSituation;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.rollout.PoolSettings;
import io.clusterapi.rollout.PoolTerms;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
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
   * @param request the instances that the MachinePool requests; it has a launch, unless the pool
   *     {@link #mayComeWithCluster}
   * @param image what the Cluster's pin demands. It must make no instance outdated.
   */
  public record PoolContext<C>(
      C cluster,
      Parts clusterParts,
      PoolInstancesDesired request,
      ClusterSnapshot snapshot,
      ImageChoice image) {
    public PoolContext(
        C cluster, Parts clusterParts, PoolInstancesDesired request, ClusterSnapshot snapshot) {
      this(cluster, clusterParts, request, snapshot, ImageChoice.FREE);
    }

    PoolContext<C> with(ImageChoice choice) {
      return new PoolContext<>(cluster, clusterParts, request, snapshot, choice);
    }

    public String clusterName() {
      return snapshot.cluster();
    }

    /** Whether an update that replaces this pool's instances waits for a permit or a window. */
    public boolean holds(HasMetadata pool) {
      return PoolSettings.isHeld(request.getMeta().getAnnotations(), pool);
    }
  }

  /** The fields of the same names in {@code PoolInstancesObserved}. */
  public record Limits(
      int minSize, int maxSize, int maxSurge, int maxUnavailable, boolean cloudReplaces) {}

  /**
   * @param capacity the size that the cloud aims at
   */
  public record Group(int capacity, List<PoolInstance> instances) {}

  /** Why a pool is not ready. A failure needs a person; other obstacles pass. */
  public record Obstacle(String reason, String message, boolean failure, String field) {
    /** An obstacle that concerns no single field of the spec. */
    public Obstacle(String reason, String message, boolean failure) {
      this(reason, message, failure, "");
    }
  }

  protected abstract String finalizer();

  /** Why the cluster's account may make no call for these parts, not even a deletion. */
  protected Optional<String> denial(C cluster, Parts parts, ClusterSnapshot snapshot) {
    return Optional.empty();
  }

  protected abstract Class<C> clusterType();

  protected abstract Account account(C cluster, ClusterSnapshot snapshot);

  /** Why the provider makes no call for this pool, in one sentence; empty if it may. */
  protected abstract Optional<Diagnosis> refusal(
      P object, PoolContext<C> context, Parts parts, ClusterSnapshot snapshot);

  protected abstract DesiredParts desired(P object, PoolContext<C> context, Parts parts);

  /** Why the group differs from its declaration although no call fails, in one sentence. */
  protected abstract Optional<Diagnosis> problem(P object, PoolContext<C> context, Parts parts);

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

  /**
   * Whether the cluster's creation may make the group. The provider then takes charge of the pool
   * before the cluster is ready.
   */
  protected boolean mayComeWithCluster() {
    return false;
  }

  /** Whether most immutable fields describe this part. */
  protected boolean isMain(PartState part) {
    return true;
  }

  /** The cluster's part whose creation may include the group. */
  protected Optional<PartState> findCreator(Parts clusterParts) {
    return Optional.empty();
  }

  /** The group's name in the cloud, if its user can choose it. */
  protected Optional<String> nameInCloud(P object, ClusterSnapshot snapshot) {
    return Optional.empty();
  }

  /** What messages call the field that has the {@link #nameInCloud}. */
  protected String nameField() {
    return "name";
  }

  /** Whether this service is still writing the bootstrap data of the request's launch. */
  protected boolean awaitsData(PoolInstancesDesired request, ClusterSnapshot snapshot) {
    return false;
  }

  /** An obstacle that is no failure of the pool's parts. */
  protected Optional<Obstacle> findWait(P object, PoolContext<C> context, Parts parts) {
    return Optional.empty();
  }

  /** Present if a managed service bootstraps the instances, and upgrades them in place. */
  protected Optional<PoolTerms> terms(P object, Parts parts, ClusterSnapshot snapshot) {
    return Optional.empty();
  }

  /**
   * The parts that the pool's deletion removes. Empty while the creation of the cluster may still
   * add a part.
   */
  protected Optional<Parts> findRemovable(P object, Parts parts, ClusterSnapshot snapshot) {
    return Optional.of(parts);
  }

  /** Whether the cloud would reject the deletion of the group, which has not begun. */
  protected boolean isIndispensable(P object, Parts parts, ClusterSnapshot snapshot) {
    return false;
  }

  /** The parts worth storing. A pool whose instances are parts forgets those that have ended. */
  protected Parts prune(Parts parts) {
    return parts;
  }

  /** Asks for the images that the pool may boot; empty if the provider cannot list them. */
  protected Optional<ImageQuery> imageQuery(P object, PoolContext<C> context, Account account) {
    return Optional.empty();
  }

  protected PoolImages images(Parts parts) {
    return PoolImages.UNKNOWN;
  }

  /** Writes the known state into the object. */
  protected abstract void report(P object, Parts parts, Optional<Obstacle> obstacle, Instant now);

  @Override
  public final ResourcePlan<P> plan(P object, ClusterSnapshot snapshot) {
    PlanningScope<P, Parts> scope = new PlanningScope<>(object, snapshot, Parts.class, Parts.NONE);
    if (Marks.paused(object, snapshot.view(ClusterDesired.class))) {
      return scope.build();
    }
    PoolRemoval<P, C> removal = new PoolRemoval<>(this);
    if (Marks.deleting(object) && !removal.hold(scope)) {
      removal.remove(scope);
    } else {
      request(object, snapshot)
          .ifPresent(request -> {
            if (request.getDiscarded()) {
              scope.effect(
                  new Effect.Delete(
                      object,
                      Note.of(
                          LifecycleReason.PoolDeleted,
                          "MachinePool %s is being deleted",
                          request.getMeta().getName())));
            } else {
              Optional<Obstacle> obstacle = build(scope, request);
              FailedCreation.mark(object, new PoolCreation<>(this).findNotCreated(scope, obstacle));
              new PoolPublishing<>(this).show(scope, obstacle);
            }
          });
    }
    return scope.build();
  }

  private Optional<Obstacle> build(PlanningScope<P, Parts> scope, PoolInstancesDesired request) {
    P object = scope.object();
    ClusterSnapshot snapshot = scope.snapshot();
    Optional<C> cluster =
        infrastructure(snapshot)
            .filter(found -> mayComeWithCluster() || InfraContract.isClusterProvisioned(found));
    if (cluster.isEmpty()) {
      return Optional.of(
          new Obstacle(
              InfraMachineController.WAITING_FOR_CLUSTER_INFRASTRUCTURE,
              "Waiting for the %s of cluster %s"
                  .formatted(
                      mayComeWithCluster()
                          ? clusterType().getSimpleName()
                          : "network and the API endpoint",
                      snapshot.cluster()),
              false));
    }
    if ((request.getLaunch() == null && !mayComeWithCluster()) || awaitsData(request, snapshot)) {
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
    Optional<String> refusal =
        new PoolCreation<>(this)
            .findNamesake(object, snapshot)
            .or(() ->
                refusal(permitted(scope), context, scope.memory(), snapshot)
                    .map(Diagnosis::message));
    if (refusal.isPresent()) {
      return Optional.of(new Obstacle(InfraMachineController.NOT_PERMITTED, refusal.get(), true));
    }
    if (!Marks.hasFinalizer(object, finalizer())) {
      Marks.addFinalizer(object, finalizer());
      scope.because(
          Note.of(
              LifecycleReason.FinalizerAdded,
              "The provider now manages this object's cloud resources"));
    }
    PartGraph graph = graph(scope, cluster.get());
    P marked = scope.memory().asMarked(permitted(scope));
    PoolContext<C> pinned =
        findImage(scope).map(found -> context.with(found.use().choose())).orElse(context);
    PartPlan plan =
        graph.plan(FailedCreation.desired(object, graph, parts -> desired(marked, pinned, parts)));
    carryOut(plan, scope);
    Optional<PoolImageUse> image = findImage(scope);
    image.ifPresent(found -> scope.effect(found.follow(object)));
    return plan.problems().stream()
        .findFirst()
        .map(part ->
            new Obstacle(
                part.reason() == null ? "Failed" : part.reason(),
                part.key() + ": " + part.message(),
                true))
        .or(() ->
            problem(marked, context, plan.parts())
                .map(found -> new Obstacle("ScalingFailed", found.message(), true, found.field())))
        .or(() -> image.flatMap(PoolImageUse::findObstacle))
        .or(() -> findWait(marked, context, plan.parts()))
        .or(() ->
            group(object, Optional.of(request), plan.parts()).isPresent()
                ? Optional.empty()
                : Optional.of(
                    new Obstacle(
                        "Provisioning", "The pool's instance group is being created", false)));
  }

  final void carryOut(PartPlan plan, PlanningScope<?, Parts> scope) {
    scope.remember(
        plan.parts().with(prune(plan.parts()).parts()).withSettings(scope.memory().settings()));
    plan.effects().forEach(scope::effect);
    plan.wakeAt().ifPresent(scope::wakeAt);
  }

  final Optional<PoolImageUse> findImage(PlanningScope<P, Parts> scope) {
    return PoolImageUse.find(this, scope.object(), scope.memory(), scope.snapshot());
  }

  final P permitted(PlanningScope<P, Parts> scope) {
    return HeldSettings.apply(scope.object(), type(), scope.memory());
  }

  final PoolContext<C> context(C cluster, PoolInstancesDesired request, ClusterSnapshot snapshot) {
    return new PoolContext<>(
        cluster, snapshot.memory(cluster, Parts.class).orElse(Parts.NONE), request, snapshot);
  }

  static Optional<PoolInstancesDesired> request(HasMetadata object, ClusterSnapshot snapshot) {
    return Marks.owner(object, OWNER)
        .flatMap(owner -> snapshot.view(PoolInstancesDesired.class, OWNER, owner.getName()))
        .filter(request ->
            refersTo(request, object) && Marks.ownedBy(object, request.getMeta().getUid()));
  }

  private static boolean refersTo(PoolInstancesDesired request, HasMetadata object) {
    return request.getInfrastructureRef().getKind().equals(object.getKind())
        && request.getInfrastructureRef().getName().equals(object.getMetadata().getName());
  }

  protected static boolean isClusterDeleted(ClusterSnapshot snapshot) {
    return snapshot
        .view(ClusterDesired.class)
        .filter(cluster ->
            cluster.getMeta().getDeletedAt() != null
                || InfraClusterController.stage(snapshot, cluster) != DeletionStage.NONE)
        .isPresent();
  }

  /** The object that has the cluster's network and account. */
  protected Optional<C> infrastructure(ClusterSnapshot snapshot) {
    return snapshot
        .view(ClusterDesired.class)
        .map(ClusterDesired::getInfrastructureRef)
        .flatMap(reference -> snapshot.named(clusterType(), reference.getName()))
        .or(() -> snapshot.all(clusterType()).stream().findFirst());
  }

  final PartGraph graph(PlanningScope<P, Parts> scope, C cluster) {
    ClusterSnapshot snapshot = scope.snapshot();
    return new PartGraph(
        PartSituation.of(
            PartOwner.of(scope.object(), snapshot.cluster()),
            account(cluster, snapshot),
            scope.memory(),
            snapshot));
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
      return (type().isInstance(change) && FailedCreation.isMarked(object))
          || clusterType().isInstance(change)
          || !Kinds.of(((HasMetadata) change).getClass()).namespaced();
    }
    return !(change instanceof MachineDesired
        || change instanceof MachineObserved
        || change instanceof PoolInstancesObserved);
  }
}

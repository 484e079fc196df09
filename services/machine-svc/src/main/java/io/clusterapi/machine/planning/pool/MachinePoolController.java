package io.clusterapi.machine.planning.pool;

import io.clusterapi.events.BootstrapObserved;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Controller.Gone;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.loop.plan.RefreshGate;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.machine.planning.machine.MachineController;
import io.clusterapi.machine.planning.machine.PoolHost;
import io.clusterapi.machine.planning.set.PreflightChecks;
import io.clusterapi.machine.planning.state.ClusterSummary;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.RotatedWorkers;
import io.clusterapi.model.Groups;
import io.clusterapi.model.bootstrap.PoolBootstrap;
import io.clusterapi.model.bootstrap.PoolToken;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachinePoolSpec;
import io.clusterapi.model.core.MachinePoolStatus;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.PoolTerms;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans a MachinePool. The cloud starts the instances, and each becomes a Machine. An instance
 * leaves by the deletion of its Machine, so its Node is drained first.
 */
public final class MachinePoolController implements Controller<MachinePool> {
  private static final Duration TIME_TO_JOIN = Duration.ofMinutes(15);

  @Override
  public Class<MachinePool> type() {
    return MachinePool.class;
  }

  @Override
  public boolean isAffectedBy(MachinePool pool, Object change) {
    MachineSpec template = pool.getSpec().template.spec;
    if (change instanceof Machine machine) {
      return MachineController.isControlPlane(machine)
          || PoolHost.refersTo(machine, template.infrastructureRef);
    }
    if (change instanceof PoolInstancesObserved report) {
      return report.getMeta().getName().equals(template.infrastructureRef.name);
    }
    if (change instanceof BootstrapObserved bootstrap) {
      // The pool also owns a configuration that it named before a held edit.
      return (template.bootstrap.configRef != null
              && bootstrap.getMeta().getName().equals(template.bootstrap.configRef.name))
          || bootstrap.getMeta().getOwners().stream()
              .anyMatch(owner -> owner.getUid().equals(pool.getMetadata().getUid()));
    }
    return change instanceof ClusterDesired
        || change instanceof ClusterObserved
        || change instanceof ControlPlaneDesired
        || change instanceof ControlPlaneObserved
        || (change instanceof Gone gone && !gone.kind().equals("Node"));
  }

  @Override
  public ResourcePlan<MachinePool> plan(MachinePool pool, ClusterSnapshot snapshot) {
    PoolScope scope = new PoolScope(pool, snapshot);
    Optional<ClusterSummary> cluster = ClusterSummary.of(snapshot);
    if (pool.getStatus() == null) {
      pool.setStatus(new MachinePoolStatus());
    }
    if (!Objects.isDeleting(pool)) {
      Objects.addFinalizer(pool, Labels.MACHINEPOOL_FINALIZER);
      Objects.setLabel(pool, Labels.CLUSTER, pool.getSpec().clusterName);
    }
    if (cluster.isPresent() && Obstacles.of(pool, snapshot).stopAll()) {
      PoolConditions.setPaused(scope);
      return scope.build();
    }
    List<Machine> machines = PoolMachines.claim(scope);
    List<String> blocked = List.of();
    if (Objects.isDeleting(pool)) {
      delete(machines, scope);
    } else if (cluster.isPresent()) {
      Objects.ensureClusterOwner(pool, pool.getSpec().clusterName, cluster.get().uid());
      if (cluster.get().removesWorkers()) {
        scope.effect(
            new Effect.Delete(
                pool, new Note(MachineReason.ClusterDeleting, "the Cluster is being deleted")));
      } else if (!cluster.get().deleting()) {
        blocked = maintain(machines, scope);
      }
    }
    PoolConditions.updateStatus(scope, machines, blocked);
    return scope.build();
  }

  /**
   * @return why missing instances are not requested yet
   */
  private static List<String> maintain(List<Machine> machines, PoolScope scope) {
    RotatedWorkers.follow(scope.object(), scope.snapshot());
    RefreshGate.follow(scope.object(), scope.snapshot());
    scope.terms().ifPresent(terms -> followAutoscaler(terms, scope));
    PoolHold before = new PoolHold(scope, machines);
    Optional<MachineSet> held = before.findHeldVersion();
    List<String> failing =
        PreflightChecks.failing(
            held.orElseGet(() -> PoolMachines.asJoining(scope.template().version, scope)),
            scope.snapshot());
    updateLaunch(
        failing.isEmpty() && held.isEmpty(),
        before.findHeldSource().or(scope::declaredSource),
        scope);
    followGroup(scope);
    List<Machine> listed = PoolMachines.followInstances(machines, scope);
    PoolHold hold = new PoolHold(scope, machines);
    hold.writeReport();
    List<String> blocked =
        new PoolScaling(
                scope,
                machines,
                listed,
                Stream.concat(failing.stream(), findExpiredToken(scope).stream()).toList(),
                hold.gate().isStopped() || new PoolRefresh(scope).awaitsImage(),
                hold.gate().checks().findSuspectSince().isPresent())
            .plan();
    PoolRequests.publish(scope, machines, false);
    return blocked;
  }

  /** After an outage or a pause, the data may have a token with which no instance can join. */
  private static Optional<String> findExpiredToken(PoolScope scope) {
    return Optional.ofNullable(scope.memory().source())
        .flatMap(scope::bootstrap)
        .flatMap(data -> PoolToken.find(data.getMeta().getAnnotations(), data.getDataSecretName()))
        .filter(token -> token.expiresAt().isBefore(scope.now().plus(TIME_TO_JOIN)))
        .map(_ ->
            "the MachinePool's bootstrap token has expired or expires soon, and has not been renewed yet");
  }

  /**
   * A new version waits for the control plane, and then for its bootstrap data. Until then the
   * cloud starts instances of the previous version. The first launch also waits for the provider's
   * report, so a pool without a report has nothing in the cloud.
   */
  private static void updateLaunch(
      boolean mayStart, Optional<BootstrapSource> source, PoolScope scope) {
    if (mayStart || scope.memory().version() == null) {
      String declared = scope.template().version;
      scope.remember(scope.memory().withVersion(declared == null ? "" : declared));
    }
    Optional<PoolMemory.Launch> launch =
        source.flatMap(found -> currentLaunch(found, scope)).map(found -> addRestart(found, scope));

    if (scope.memory().launch() != null || (mayStart && scope.report().isPresent())) {
      launch.ifPresent(ready ->
          scope.remember(scope.memory().withLaunch(ready).withSource(source.orElseThrow())));
    }
  }

  /** A restart is a new revision, so each provider reports its instances as outdated. */
  private static PoolMemory.Launch addRestart(PoolMemory.Launch launch, PoolScope scope) {
    String revision =
        PoolHold.restartTimes(scope.object())
            .reduce(launch.bootstrapRevision(), (before, time) -> ChildNames.token(before, time));
    return new PoolMemory.Launch(launch.version(), launch.dataSecretName(), revision);
  }

  private static Optional<PoolMemory.Launch> currentLaunch(
      BootstrapSource source, PoolScope scope) {
    String version = scope.memory().version();
    if (source.namesSecret()) {
      return Optional.of(new PoolMemory.Launch(version, source.name(), source.name()));
    }
    return scope
        .bootstrap(source)
        .filter(BootstrapObserved::getDataSecretCreated)
        .filter(data ->
            version.equals(
                data.getMeta().getAnnotations().getOrDefault(PoolBootstrap.VERSION, version)))
        .map(data ->
            new PoolMemory.Launch(version, data.getDataSecretName(), chooseRevision(data, scope)));
  }

  /** A configuration that was deleted and applied again replaces no instance. */
  private static String chooseRevision(BootstrapObserved data, PoolScope scope) {
    Map<String, String> annotations = data.getMeta().getAnnotations();
    String digest = annotations.get(PoolBootstrap.DIGEST);
    PoolMemory.Bootstrap known = scope.memory().bootstrap();
    if (known != null && known.digest().equals(digest)) {
      return known.revision();
    }
    String revision = annotations.getOrDefault(PoolBootstrap.REVISION, data.getDataSecretName());
    scope.remember(
        scope
            .memory()
            .withBootstrap(digest == null ? null : new PoolMemory.Bootstrap(digest, revision)));
    return revision;
  }

  /** Names the cloud's autoscaler while that is on. The name of another autoscaler stays. */
  private static void followAutoscaler(PoolTerms terms, PoolScope scope) {
    String key = Groups.REPLICAS_MANAGED_BY_ANNOTATION;
    if (terms.autoscaled() && !scope.isAutoscaled()) {
      Objects.setAnnotation(scope.object(), key, terms.autoscaler());
    } else if (!terms.autoscaled()
        && terms.autoscaler().equals(Objects.annotations(scope.object()).get(key))) {
      Objects.setAnnotation(scope.object(), key, null);
    }
  }

  /** Writes the group's instances into the spec, and its size if an autoscaler owns that. */
  private static void followGroup(PoolScope scope) {
    MachinePoolSpec spec = scope.object().getSpec();
    scope
        .group()
        .ifPresent(group -> {
          spec.providerIDList =
              group.getInstances().isEmpty()
                  ? null
                  : group.getInstances().stream()
                      .map(PoolInstance::getProviderId)
                      .sorted()
                      .toList();
          if (scope.isAutoscaled() && !group.getCapacity().equals(spec.replicas)) {
            scope.because(
                Note.of(
                    MachineReason.Autoscaled,
                    "the size of the instance group in the cloud is %d",
                    group.getCapacity()));
            spec.replicas = group.getCapacity();
          }
        });
  }

  /**
   * Drains all Nodes, then deletes the group as a whole. So the deletion also ends if the provider
   * cannot change the group.
   */
  private static void delete(List<Machine> machines, PoolScope scope) {
    Optional<String> user = scope.findKeep().map(_ -> "Cluster " + scope.snapshot().cluster());
    UsageMarks.setWaiting(scope.object().getMetadata(), user);
    if (user.isPresent() || PoolMachines.awaitsSuccessors(machines, scope)) {
      return;
    }
    machines.forEach(machine ->
        PoolMachines.delete(
            machine,
            new Note(MachineReason.OwnerDeleting, "its MachinePool is being deleted"),
            scope));
    if (machines.isEmpty() && scope.report().isEmpty() && scope.bootstrap().isEmpty()) {
      Objects.removeFinalizer(scope.object(), Labels.MACHINEPOOL_FINALIZER);
      return;
    }
    // An instance without a Machine needs its drain too. Later, a missing Machine means that a user
    // has removed it by force, so that the deletion goes on.
    boolean created = !scope.isDraining() && PoolMachines.createMissing(machines, scope);
    if (created) {
      // No change follows if another owner has the Machine of that name.
      scope.wakeAfter(Duration.ofSeconds(5));
    }
    PoolRequests.publish(
        scope, machines, !created && machines.stream().allMatch(PoolMachines::isReleased));
  }
}

package io.clusterapi.docker.lifecycle;

import io.clusterapi.docker.planning.DockerNames;
import io.clusterapi.docker.planning.PoolMember;
import io.clusterapi.docker.planning.PoolParts;
import io.clusterapi.events.Address;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevMachinePool;
import io.clusterapi.model.infrastructure.docker.DevMachinePoolSpec;
import io.clusterapi.model.infrastructure.docker.DevMachinePoolStatus;
import io.clusterapi.provider.lifecycle.InfraPoolController;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.Parts;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps the containers of a MachinePool. */
public final class DevPoolController extends InfraPoolController<DevMachinePool, DevCluster> {
  private static final String REPLICAS_READY = "ReplicasReady";

  /** A cluster's network is a /24, which also holds its control plane. */
  private static final int MOST_REPLICAS = 240;

  private final Set<String> allowedMounts;

  /**
   * @param allowedMounts the paths of the engine's host that an instance may mount
   */
  public DevPoolController(Set<String> allowedMounts) {
    this.allowedMounts = allowedMounts;
  }

  @Override
  public Class<DevMachinePool> type() {
    return DevMachinePool.class;
  }

  @Override
  protected String finalizer() {
    return "devmachinepool.infrastructure.cluster.x-k8s.io";
  }

  @Override
  protected Class<DevCluster> clusterType() {
    return DevCluster.class;
  }

  @Override
  protected Account account(DevCluster cluster, ClusterSnapshot snapshot) {
    return DevClusterController.ACCOUNT;
  }

  /** A pool that has instances goes on ending the released ones. */
  @Override
  protected Optional<Diagnosis> refusal(
      DevMachinePool pool, PoolContext<DevCluster> context, Parts parts, ClusterSnapshot snapshot) {
    return parts.empty() ? refuseMounts(pool) : Optional.empty();
  }

  @Override
  protected Optional<Diagnosis> problem(
      DevMachinePool pool, PoolContext<DevCluster> context, Parts parts) {
    return refuseMounts(pool);
  }

  private Optional<Diagnosis> refuseMounts(DevMachinePool pool) {
    return DevMachineController.findForbidden(PoolParts.mounts(pool), allowedMounts)
        .map(path ->
            Diagnosis.at(
                    "spec.backend.docker.extraMounts",
                    "the host path %s is not allowed".formatted(path))
                .fix(
                    "remove the mount, or ask the administrator to add the path to the provider's setting"
                        + " capi.docker.allowed-mounts"));
  }

  @Override
  protected DesiredParts desired(
      DevMachinePool pool, PoolContext<DevCluster> context, Parts parts) {
    return new PoolParts(pool, context).desired(parts, refuseMounts(pool).isEmpty());
  }

  @Override
  protected Parts prune(Parts parts) {
    return PoolParts.withoutEnded(parts);
  }

  @Override
  protected Limits limits(DevMachinePool pool, int replicas) {
    return new Limits(0, MOST_REPLICAS, 1, 0, false);
  }

  @Override
  protected Optional<Group> group(
      DevMachinePool pool, Optional<PoolInstancesDesired> request, Parts parts) {
    if (!pool.hasFinalizer(finalizer())) {
      return Optional.empty();
    }
    // No instance is outdated while its replacement could not start.
    Optional<String> revision =
        request
            .map(PoolInstancesDesired::getLaunch)
            .filter(_ -> refuseMounts(pool).isEmpty())
            .map(launch -> PoolParts.revision(pool, launch));
    return Optional.of(
        new Group(
            request.map(PoolInstancesDesired::getCapacity).orElse(0),
            listed(parts).stream().map(member -> instance(member, revision)).toList()));
  }

  private static List<PoolMember> listed(Parts parts) {
    return PoolMember.all(parts).stream()
        .filter(PoolMember::isListed)
        .sorted(Comparator.comparing(PoolMember::providerId))
        .toList();
  }

  private static PoolInstance instance(PoolMember member, Optional<String> revision) {
    return PoolInstance.newBuilder()
        .setProviderId(member.providerId())
        .setVersion(member.container().version())
        .setAddresses(
            List.of(
                address("Hostname", member.container().hostname()),
                address("InternalIP", member.address()),
                address("ExternalIP", member.address())))
        .setState(member.state())
        .setRunning(member.state().equals("running"))
        .setTerminating(member.isEnding())
        .setOutdated(revision.filter(own -> !own.equals(member.container().revision())).isPresent())
        .build();
  }

  private static Address address(String type, String value) {
    return Address.newBuilder().setType(type).setAddress(value).build();
  }

  @Override
  protected void report(
      DevMachinePool pool, Parts parts, Optional<Obstacle> obstacle, Instant now) {
    if (pool.getStatus() == null) {
      pool.setStatus(new DevMachinePoolStatus());
    }
    DevMachinePoolStatus status = pool.getStatus();
    if (pool.hasFinalizer(finalizer())) {
      if (pool.getSpec() == null) {
        pool.setSpec(new DevMachinePoolSpec());
      }
      List<String> ids = listed(parts).stream().map(PoolMember::providerId).toList();
      pool.getSpec().providerID = DockerNames.providerId(parts.asMarked(pool));
      pool.getSpec().providerIDList = ids.isEmpty() ? null : ids;
      status.ready = true;
      status.replicas = ids.size();
    }
    status.conditions =
        DevConditions.update(
            status.conditions,
            pool,
            now,
            obstacle
                .map(found -> Conditions.of(REPLICAS_READY, false, found.reason(), found.message()))
                .orElseGet(() -> Conditions.of(REPLICAS_READY, true, "Ready", "")));
  }
}

package io.clusterapi.azure.lifecycle.aks;

import io.clusterapi.azure.planning.aks.AgentPool;
import io.clusterapi.azure.planning.aks.AgentPoolPart;
import io.clusterapi.azure.planning.aks.AgentPoolState;
import io.clusterapi.azure.planning.aks.AgentPoolState.Member;
import io.clusterapi.azure.planning.aks.AksCluster;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.events.Address;
import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.Groups;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.provider.check.planning.Inquiry;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.provider.lifecycle.InfraMachineController;
import io.clusterapi.provider.lifecycle.InfraPoolController;
import io.clusterapi.provider.lifecycle.InfraPoolController.Limits;
import io.clusterapi.provider.lifecycle.InfraPoolController.Obstacle;
import io.clusterapi.provider.lifecycle.InfraPoolController.PoolContext;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.managed.ManagedKind;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.rollout.PoolTerms;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.model.annotation.Group;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the agent pool of a MachinePool. AKS itself drains surplus machines, and upgrades the
 * others in place.
 *
 * @param <P> the infrastructure pool
 * @param <C> the control plane
 */
public final class AgentPoolController<P extends HasMetadata, C extends HasMetadata>
    extends InfraPoolController<P, C> {
  private static final int MOST_MACHINES = 1000;

  private final PoolAdapter<P> adapter;
  private final AksFamily<?, C> family;

  public AgentPoolController(PoolAdapter<P> adapter, AksFamily<?, C> family) {
    this.adapter = adapter;
    this.family = family;
  }

  @Override
  public Class<P> type() {
    return adapter.type();
  }

  @Override
  protected String finalizer() {
    return adapter.finalizer();
  }

  @Override
  protected Class<C> clusterType() {
    return family.plane().type();
  }

  @Override
  protected Optional<C> infrastructure(ClusterSnapshot snapshot) {
    return family.findPlane(snapshot);
  }

  @Override
  protected boolean mayComeWithCluster() {
    return true;
  }

  @Override
  protected Optional<PartState> findCreator(Parts clusterParts) {
    return clusterParts.part(AksParams.KEY_CLUSTER);
  }

  @Override
  protected Optional<String> nameInCloud(P pool, ClusterSnapshot snapshot) {
    return DeclaredPool.of(pool, adapter, snapshot).map(DeclaredPool::name);
  }

  @Override
  protected Account account(C plane, ClusterSnapshot snapshot) {
    return family.describe(plane, snapshot).account();
  }

  @Override
  protected Optional<String> denial(C plane, Parts parts, ClusterSnapshot snapshot) {
    return family.plane().denial(plane, snapshot);
  }

  @Override
  public boolean isAffectedBy(P pool, Object change) {
    return family.cluster().type().isInstance(change)
        || change instanceof AzureClusterIdentity
        || super.isAffectedBy(pool, change);
  }

  private AksCluster cluster(PoolContext<C> context) {
    return family.describe(context.cluster(), context.clusterParts(), context.snapshot());
  }

  private Optional<AgentPoolPart> part(P pool, PoolContext<C> context) {
    return DeclaredPool.of(pool, adapter, context.snapshot())
        .map(declared -> declared.part(cluster(context), context.request()));
  }

  /** Judges the stored pool, since a held version contradicts no declaration. */
  @Override
  protected Optional<Diagnosis> refusal(
      P pool, PoolContext<C> context, Parts parts, ClusterSnapshot snapshot) {
    P stored = snapshot.named(type(), pool.getMetadata().getName()).orElse(pool);
    return family
        .plane()
        .refusal(context.cluster(), snapshot)
        .map(Refusal::diagnosis)
        .or(() ->
            DeclaredPool.of(stored, adapter, snapshot)
                .flatMap(declared ->
                    declared
                        .part(cluster(context), context.request())
                        .findMistake(declared.owner()))
                .map(Diagnosis::of));
  }

  @Override
  protected DesiredParts desired(P pool, PoolContext<C> context, Parts parts) {
    return DesiredParts.soFar(
        part(pool, context)
            .filter(_ -> !isClusterLeaving(context.snapshot()))
            .flatMap(part -> part.desired(parts, context.holds(pool)))
            .map(AgentPool::toPart)
            .stream()
            .toList());
  }

  @Override
  protected boolean holdsUpdate(P pool, PoolContext<C> context, Parts parts) {
    return part(pool, context).filter(part -> part.awaitsUpgrade(parts)).isPresent();
  }

  @Override
  protected Optional<Diagnosis> problem(P pool, PoolContext<C> context, Parts parts) {
    return parts
        .part(AgentPool.KEY)
        .map(part -> part.attribute(AgentPoolState.PROBLEM))
        .filter(problem -> !problem.isEmpty())
        .or(() -> part(pool, context).flatMap(part -> part.findChangedZones(parts)))
        .map(Diagnosis::of);
  }

  @Override
  protected Optional<Obstacle> findWait(P pool, PoolContext<C> context, Parts parts) {
    Optional<DeclaredPool> declared =
        DeclaredPool.of(pool, adapter, context.snapshot())
            .filter(_ -> !isClusterLeaving(context.snapshot()));
    return declared
        .flatMap(found -> found.findNeed(parts, adapter))
        .map(why -> new Obstacle("PoolStillNeeded", why, true))
        .or(() -> declared.flatMap(DeclaredPool::owner).flatMap(AgentPoolController::refuseRestart))
        .or(() ->
            part(pool, context)
                .flatMap(part -> part.findAwaited().or(part::findSkew))
                .map(why -> new Obstacle("WaitingForControlPlane", why, false)));
  }

  private static Optional<Obstacle> refuseRestart(MachinePoolDesired owner) {
    return Optional.of(Groups.RESTARTED_AT_ANNOTATION)
        .filter(owner.getMeta().getAnnotations()::containsKey)
        .map(key ->
            new Obstacle(
                InfraMachineController.NOT_PERMITTED,
                ("AKS does not support a rolling restart of MachinePool %s: remove the annotation %s from"
                        + " the MachinePool. To replace its Machines, delete them one at a time")
                    .formatted(owner.getMeta().getName(), key),
                true));
  }

  /** A System pool is kept until the provider has seen its deletion, and another System pool. */
  @Override
  protected Optional<PoolTerms> terms(P pool, Parts parts, ClusterSnapshot snapshot) {
    Optional<DeclaredPool> declared = DeclaredPool.of(pool, adapter, snapshot);
    boolean system =
        AgentPoolState.of(parts).filter(state -> !state.systemPools().isEmpty()).isPresent();
    Optional<String> kept =
        declared
            .filter(_ -> system && !isClusterLeaving(snapshot))
            .flatMap(found ->
                found.isLeaving()
                    ? found.findNeed(parts, adapter)
                    : Optional.of("Checking that the cluster will still have another System pool"));
    return Optional.of(
        new PoolTerms(
            "aks",
            declared.filter(found -> AgentPool.hasAutoscaler(found.resource().spec())).isPresent(),
            kept.orElse(null)));
  }

  @Override
  protected boolean isIndispensable(P pool, Parts parts, ClusterSnapshot snapshot) {
    boolean begun =
        parts.part(AgentPool.KEY).filter(part -> part.phase() == PartPhase.TERMINATING).isPresent();
    return !begun
        && !isClusterLeaving(snapshot)
        && family
            .describe(infrastructure(snapshot).orElseThrow(), snapshot)
            .part()
            .filter(cluster -> cluster.exists() || cluster.phase() == PartPhase.INTENDED)
            .isPresent()
        && DeclaredPool.of(pool, adapter, snapshot)
            .filter(declared -> declared.isLastSystemPool(parts, adapter))
            .isPresent();
  }

  private boolean isClusterLeaving(ClusterSnapshot snapshot) {
    return isClusterDeleted(snapshot) || infrastructure(snapshot).map(Marks::deleting).orElse(true);
  }

  /**
   * AKS deletes the pools with their cluster. A pool without a part may have been created with it.
   */
  @Override
  protected Optional<Parts> findRemovable(P pool, Parts parts, ClusterSnapshot snapshot) {
    if (isClusterLeaving(snapshot)) {
      return Optional.of(Parts.NONE);
    }
    AksCluster cluster = family.describe(infrastructure(snapshot).orElseThrow(), snapshot);
    if (parts.removable()) {
      return Optional.of(parts);
    }
    if (cluster.part().filter(part -> part.phase() == PartPhase.INTENDED).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        cluster
            .declaration()
            .parts()
            .findParameter(AksParams.KEY_CLUSTER, "id")
            .flatMap(id ->
                adapter
                    .resource(pool, snapshot)
                    .map(resource -> resource.kind().id(id, resource.azureName())))
            .map(id -> parts.suspecting(AgentPool.named(id).toPart()))
            .orElse(parts));
  }

  @Override
  protected Limits limits(P pool, int replicas) {
    return new Limits(0, MOST_MACHINES, 0, 0, true);
  }

  @Override
  protected Optional<Group> group(P pool, Optional<PoolInstancesDesired> request, Parts parts) {
    String sent = AgentPool.of(parts).map(AgentPool::version).orElse("");
    return AgentPoolState.of(parts)
        .map(state -> {
          boolean outdated = AgentPool.isNewer(sent, state.version());
          return new Group(
              state.count(),
              state.members().stream().map(member -> instance(member, state, outdated)).toList());
        });
  }

  /** AKS tells no state of a single machine, so its Node alone shows its health. */
  private static PoolInstance instance(Member member, AgentPoolState state, boolean outdated) {
    return PoolInstance.newBuilder()
        .setProviderId(member.providerId())
        .setVersion(ManagedKind.normalize(state.version()))
        .setAddresses(
            Stream.concat(
                    Stream.of(address("Hostname", member.name())),
                    member.addresses().stream().map(ip -> address("InternalIP", ip)))
                .toList())
        .setState(state.upgrading() ? PoolTerms.UPGRADING : "Listed")
        .setRunning(true)
        .setOutdated(outdated)
        .build();
  }

  private static Address address(String type, String value) {
    return Address.newBuilder().setType(type).setAddress(value).build();
  }

  @Override
  protected void report(P pool, Parts parts, Optional<Obstacle> obstacle, Instant now) {
    adapter.report(
        pool,
        new PoolFindings(
            AgentPoolState.of(parts)
                .map(state -> state.members().stream().map(Member::providerId).toList()),
            obstacle),
        now);
  }

  /** The questions of a check, if the Cluster has the control plane of this kind of pool. */
  public Optional<Inquiry> findInquiry(CheckRequest request, ClusterSnapshot snapshot) {
    return AksInquiry.of(family, adapter, request, snapshot);
  }
}

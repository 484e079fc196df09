package io.clusterapi.azure.lifecycle;

import io.clusterapi.azure.planning.PoolParts;
import io.clusterapi.azure.planning.ScaleSet;
import io.clusterapi.azure.planning.ScaleSet.Member;
import io.clusterapi.events.Address;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.infrastructure.azure.AzureMachinePool;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolSpec.RollingUpdate;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolStatus;
import io.clusterapi.model.infrastructure.azure.AzureMachinePoolStatus.InstanceStatus;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.PoolImages;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.provider.lifecycle.InfraPoolController;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions.Severity;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps the scale set of a MachinePool. */
public final class AzurePoolController extends InfraPoolController<AzureMachinePool, AzureCluster> {
  private static final String RUNNING = "ScaleSetRunning";
  private static final int MOST_INSTANCES = 1000;

  @Override
  public Class<AzureMachinePool> type() {
    return AzureMachinePool.class;
  }

  @Override
  protected String finalizer() {
    return "azuremachinepool.infrastructure.cluster.x-k8s.io";
  }

  @Override
  protected Class<AzureCluster> clusterType() {
    return AzureCluster.class;
  }

  @Override
  protected Optional<String> denial(AzureCluster cluster, Parts parts, ClusterSnapshot snapshot) {
    return Identities.denial(cluster, snapshot);
  }

  @Override
  protected Account account(AzureCluster cluster, ClusterSnapshot snapshot) {
    return AzureClusterController.accountOf(cluster);
  }

  @Override
  public boolean isAffectedBy(AzureMachinePool pool, Object change) {
    return super.isAffectedBy(pool, change) || change instanceof AzureClusterIdentity;
  }

  /** An existing scale set stays where it is, so that it still scales. */
  @Override
  protected Optional<Diagnosis> refusal(
      AzureMachinePool pool,
      PoolContext<AzureCluster> context,
      Parts parts,
      ClusterSnapshot snapshot) {
    return Identities.refusal(context.cluster(), snapshot)
        .map(Refusal::diagnosis)
        .or(() ->
            parts.empty() ? new PoolParts(pool, context).misplacement(parts) : Optional.empty());
  }

  @Override
  protected DesiredParts desired(
      AzureMachinePool pool, PoolContext<AzureCluster> context, Parts parts) {
    return new PoolParts(pool, context).desired(parts);
  }

  @Override
  protected Optional<Diagnosis> problem(
      AzureMachinePool pool, PoolContext<AzureCluster> context, Parts parts) {
    return new PoolParts(pool, context)
        .misplacement(parts)
        .or(() ->
            ScaleSet.State.of(parts).stream()
                .flatMap(state -> state.members().stream())
                .filter(member -> !member.failure().isEmpty() && !member.runs())
                .findFirst()
                .map(member ->
                    "Azure could not start instance %s; delete its Machine to try again: %s"
                        .formatted(member.number(), member.failure()))
                .map(Diagnosis::of));
  }

  @Override
  protected Optional<ImageQuery> imageQuery(
      AzureMachinePool pool, PoolContext<AzureCluster> context, Account account) {
    return new PoolParts(pool, context).imageQuery(account);
  }

  @Override
  protected PoolImages images(Parts parts) {
    Optional<ScaleSet.State> state = ScaleSet.State.of(parts);
    return new PoolImages(
        state.map(ScaleSet.State::booted).map(Set::copyOf), state.map(ScaleSet.State::image));
  }

  @Override
  protected Limits limits(AzureMachinePool pool, int replicas) {
    RollingUpdate rolling =
        Optional.ofNullable(pool.getSpec().strategy)
            .map(strategy -> strategy.rollingUpdate)
            .orElseGet(RollingUpdate::new);
    int surge = resolve(rolling.maxSurge, 1, replicas, true);
    int unavailable = resolve(rolling.maxUnavailable, 0, replicas, false);
    // A percentage that rounds to 0 must not stop the rollout.
    return new Limits(0, MOST_INSTANCES, surge, surge + unavailable == 0 ? 1 : unavailable, false);
  }

  private static int resolve(IntOrString limit, int usual, int replicas, boolean roundUp) {
    if (limit == null) {
      return usual;
    }
    String text = String.valueOf(limit.getValue());
    int number = Integer.parseInt(text.replace("%", ""));
    return text.endsWith("%") ? (replicas * number + (roundUp ? 99 : 0)) / 100 : number;
  }

  /** Azure's capacity counts the surplus until it has ended, so it is only an autoscaler's aim. */
  @Override
  protected Optional<Group> group(
      AzureMachinePool pool, Optional<PoolInstancesDesired> request, Parts parts) {
    return ScaleSet.State.of(parts)
        .map(state ->
            new Group(
                request
                    .filter(found -> !found.getAutoscaled())
                    .map(PoolInstancesDesired::getCapacity)
                    .orElse(state.capacity()),
                state.members().stream().map(member -> instance(member, parts)).toList()));
  }

  private static String providerId(Member member, Parts parts) {
    return PoolParts.providerId(parts.id(ScaleSet.KEY).orElseThrow(), member.number());
  }

  private static PoolInstance instance(Member member, Parts parts) {
    boolean settled = member.provisioningState().equals("Succeeded") && !member.power().isEmpty();
    return PoolInstance.newBuilder()
        .setProviderId(providerId(member, parts))
        .setVersion(member.version())
        .setFailureDomain(member.zone())
        .setAddresses(
            member.hostname().isEmpty()
                ? List.of()
                : List.of(
                    Address.newBuilder()
                        .setType("InternalDNS")
                        .setAddress(member.hostname())
                        .build()))
        .setState(settled ? member.power() : member.provisioningState())
        .setRunning(member.runs())
        .setTerminating(member.leaves())
        .setOutdated(member.outdated())
        .build();
  }

  @Override
  protected void report(
      AzureMachinePool pool, Parts parts, Optional<Obstacle> obstacle, Instant now) {
    if (pool.getStatus() == null) {
      pool.setStatus(new AzureMachinePoolStatus());
    }
    AzureMachinePoolStatus status = pool.getStatus();
    ScaleSet.State.of(parts)
        .ifPresent(state -> {
          pool.getSpec().providerID =
              parts.id(ScaleSet.KEY).map(PoolParts::providerId).orElse(null);
          pool.getSpec().providerIDList =
              state.members().stream().map(member -> providerId(member, parts)).toList();
          status.ready = true;
          status.replicas = (int) state.members().stream().filter(Member::runs).count();
          status.version = state.version();
          status.provisioningState = state.provisioningState();
          status.instances = state.members().stream().map(member -> status(member, parts)).toList();
        });
    V1Beta1Conditions conditions = new V1Beta1Conditions(status.conditions, now);
    obstacle.ifPresentOrElse(
        found ->
            conditions.isFalse(
                RUNNING,
                found.failure() ? Severity.Warning : Severity.Info,
                found.reason(),
                found.message()),
        () -> conditions.isTrue(RUNNING));
    obstacle
        .filter(found -> !found.field().isEmpty())
        .ifPresent(found ->
            conditions.addCause(RUNNING, ConditionCause.Code.FieldRejected, found.field()));
    status.conditions = conditions.summarize(List.of(RUNNING)).list();
  }

  private static InstanceStatus status(Member member, Parts parts) {
    InstanceStatus status = new InstanceStatus();
    status.providerID = providerId(member, parts);
    status.instanceID = member.number();
    status.instanceName = member.hostname();
    status.provisioningState = member.provisioningState();
    status.version = member.version();
    status.latestModelApplied = !member.outdated();
    return status;
  }

  @Override
  protected boolean isMain(PartState part) {
    return part.key().equals(ScaleSet.KEY);
  }
}

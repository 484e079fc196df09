package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.AwsNames;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.aws.planning.PoolParts;
import io.clusterapi.events.Address;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachinePool;
import io.clusterapi.model.infrastructure.aws.AWSMachinePoolSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachinePoolStatus;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.NodeadmConfig;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.PoolImages;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraPoolController;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.model.annotation.Group;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps the Auto Scaling group of a MachinePool. */
public final class AwsPoolController extends InfraPoolController<AWSMachinePool, AWSCluster> {
  private static final String GROUP_READY = "ASGReady";

  @Override
  public Class<AWSMachinePool> type() {
    return AWSMachinePool.class;
  }

  @Override
  protected Optional<String> denial(AWSCluster cluster, Parts parts, ClusterSnapshot snapshot) {
    return PrincipalUsage.denial(cluster, parts, snapshot);
  }

  @Override
  protected String finalizer() {
    return "awsmachinepool.infrastructure.cluster.x-k8s.io";
  }

  @Override
  protected Class<AWSCluster> clusterType() {
    return AWSCluster.class;
  }

  @Override
  protected Optional<AWSCluster> infrastructure(ClusterSnapshot snapshot) {
    return AwsClusters.find(snapshot);
  }

  @Override
  public boolean isAffectedBy(AWSMachinePool pool, Object change) {
    return change instanceof AWSManagedControlPlane
        || (change instanceof NodeadmConfig config
            && Marks.owner(config, NodeadmController.POOL).isPresent())
        || super.isAffectedBy(pool, change);
  }

  @Override
  protected boolean awaitsData(PoolInstancesDesired request, ClusterSnapshot snapshot) {
    return NodeadmController.isReadingSecrets(request, snapshot);
  }

  @Override
  protected Account account(AWSCluster cluster, ClusterSnapshot snapshot) {
    return AwsClusterController.accountOf(cluster);
  }

  /** An existing group keeps its subnets when a zone is wrong, so that it still scales. */
  @Override
  protected Optional<Diagnosis> refusal(
      AWSMachinePool pool, PoolContext<AWSCluster> context, Parts parts, ClusterSnapshot snapshot) {
    return PrincipalUsage.refusal(context.cluster(), snapshot)
        .map(InfraClusterController.Refusal::diagnosis)
        .or(() -> parts.empty() ? new PoolParts(pool, context).obstacle() : Optional.empty());
  }

  @Override
  protected DesiredParts desired(
      AWSMachinePool pool, PoolContext<AWSCluster> context, Parts parts) {
    return new PoolParts(pool, context).desired(parts);
  }

  @Override
  protected Optional<Diagnosis> problem(
      AWSMachinePool pool, PoolContext<AWSCluster> context, Parts parts) {
    return new PoolParts(pool, context)
        .obstacle()
        .or(() -> state(parts).map(PoolParams.GroupState::problem).map(Diagnosis::of));
  }

  @Override
  protected Optional<ImageQuery> imageQuery(
      AWSMachinePool pool, PoolContext<AWSCluster> context, Account account) {
    return new PoolParts(pool, context).imageQuery(account);
  }

  @Override
  protected PoolImages images(Parts parts) {
    return PoolParts.images(parts, state(parts).map(PoolParams.GroupState::members));
  }

  @Override
  protected Limits limits(AWSMachinePool pool, int replicas) {
    AWSMachinePoolSpec spec = pool.getSpec();
    AWSMachinePoolSpec.RefreshPreferences refresh =
        spec.refreshPreferences == null
            ? new AWSMachinePoolSpec.RefreshPreferences()
            : spec.refreshPreferences;
    if (Boolean.TRUE.equals(refresh.disable)) {
      return new Limits(PoolParts.minSize(spec), PoolParts.maxSize(spec), 0, 0, false);
    }
    int unavailable =
        refresh.minHealthyPercentage == null
            ? 0
            : replicas * (100 - refresh.minHealthyPercentage) / 100;
    int surge =
        refresh.maxHealthyPercentage == null
            ? 1
            : replicas * (refresh.maxHealthyPercentage - 100) / 100;
    // As in an instance refresh, limits that allow nothing still replace one instance at a time.
    return new Limits(
        PoolParts.minSize(spec),
        PoolParts.maxSize(spec),
        surge + unavailable == 0 ? 1 : surge,
        unavailable,
        false);
  }

  @Override
  protected Optional<Group> group(
      AWSMachinePool pool, Optional<PoolInstancesDesired> request, Parts parts) {
    // While a new version is being written, instances of both revisions may start.
    Set<String> current = new HashSet<>();
    parts
        .part(PartKinds.KEY_LAUNCH_TEMPLATE)
        .filter(PartState::ready)
        .ifPresent(template -> {
          current.add(template.attribute(PoolParams.REVISION));
          PoolParams.read(template.parameters(), PoolParams.LaunchTemplate.class)
              .ifPresent(wanted -> current.add(wanted.revision()));
        });
    return state(parts)
        .map(state ->
            new Group(
                state.capacity(),
                state.members().stream().map(member -> instance(member, current)).toList()));
  }

  private static Optional<PoolParams.GroupState> state(Parts parts) {
    return parts
        .part(PartKinds.KEY_SCALING_GROUP)
        .flatMap(group ->
            PoolParams.read(group.attribute(PoolParams.STATE), PoolParams.GroupState.class));
  }

  /**
   * @param current the revisions that are up to date; empty without a launch template
   */
  static PoolInstance instance(PoolParams.Member member, Set<String> current) {
    return PoolInstance.newBuilder()
        .setProviderId(AwsNames.providerId(member.zone(), member.id()))
        .setVersion(member.version())
        .setFailureDomain(member.zone())
        .setAddresses(
            Stream.concat(
                    member.addresses().entrySet().stream(),
                    Stream.ofNullable(member.ipv6()).map(ipv6 -> Map.entry("InternalIP", ipv6)))
                .map(address ->
                    Address.newBuilder()
                        .setType(address.getKey())
                        .setAddress(address.getValue())
                        .build())
                .toList())
        .setState(member.state())
        .setRunning(member.state().equals("running"))
        .setTerminating(member.terminating())
        .setOutdated(!current.isEmpty() && !current.contains(member.revision()))
        .build();
  }

  @Override
  protected void report(
      AWSMachinePool pool, Parts parts, Optional<Obstacle> obstacle, Instant now) {
    if (pool.getStatus() == null) {
      pool.setStatus(new AWSMachinePoolStatus());
    }
    AWSMachinePoolStatus status = pool.getStatus();
    parts
        .ready(PartKinds.KEY_LAUNCH_TEMPLATE)
        .ifPresent(template -> {
          status.launchTemplateID = template.id();
          status.launchTemplateVersion = template.attribute(PoolParams.VERSION);
        });
    state(parts)
        .ifPresent(state -> {
          pool.getSpec().providerID = state.arn();
          pool.getSpec().providerIDList =
              state.members().stream()
                  .map(member -> AwsNames.providerId(member.zone(), member.id()))
                  .sorted()
                  .toList();
          status.ready = true;
          status.replicas = state.members().size();
          status.instances = state.members().stream().map(AwsPoolController::status).toList();
        });
    status.conditions = V1Beta1Conditions.ofObstacle(status.conditions, GROUP_READY, obstacle, now);
  }

  private static AWSMachinePoolStatus.InstanceStatus status(PoolParams.Member member) {
    AWSMachinePoolStatus.InstanceStatus status = new AWSMachinePoolStatus.InstanceStatus();
    status.instanceID = member.id();
    status.version = member.version();
    return status;
  }
}

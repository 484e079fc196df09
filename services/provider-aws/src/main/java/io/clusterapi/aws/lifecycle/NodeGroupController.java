package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.AwsNames;
import io.clusterapi.aws.planning.EksNetwork;
import io.clusterapi.aws.planning.NodeGroupParams;
import io.clusterapi.aws.planning.NodeGroupParts;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.aws.planning.PoolParts;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.core.MachinePoolSpec;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePool;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePoolSpec;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePoolStatus;
import io.clusterapi.model.infrastructure.aws.EksVersion;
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
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the EKS node group of a MachinePool. EKS itself drains and ends surplus and outdated
 * instances.
 */
public final class NodeGroupController
    extends InfraPoolController<AWSManagedMachinePool, AWSCluster> {
  private static final String GROUP_READY = "EKSNodegroupReady";

  @Override
  public Class<AWSManagedMachinePool> type() {
    return AWSManagedMachinePool.class;
  }

  @Override
  protected Optional<String> denial(AWSCluster cluster, Parts parts, ClusterSnapshot snapshot) {
    return PrincipalUsage.denial(cluster, parts, snapshot);
  }

  @Override
  protected String finalizer() {
    return "awsmanagedmachinepools.infrastructure.cluster.x-k8s.io";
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
  public boolean isAffectedBy(AWSManagedMachinePool pool, Object change) {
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

  @Override
  protected Optional<Diagnosis> refusal(
      AWSManagedMachinePool pool,
      PoolContext<AWSCluster> context,
      Parts parts,
      ClusterSnapshot snapshot) {
    if (!(context.cluster() instanceof EksNetwork)) {
      return Optional.of(
          Diagnosis.of("An AWSManagedMachinePool needs a cluster with an AWSManagedControlPlane")
              .fix("use an AWSMachinePool"));
    }
    return PrincipalUsage.refusal(context.cluster(), snapshot)
        .map(InfraClusterController.Refusal::diagnosis)
        .or(() -> parts.empty() ? new NodeGroupParts(pool, context).obstacle() : Optional.empty());
  }

  @Override
  protected DesiredParts desired(
      AWSManagedMachinePool pool, PoolContext<AWSCluster> context, Parts parts) {
    return new NodeGroupParts(pool, context).desired(parts);
  }

  @Override
  protected Optional<Diagnosis> problem(
      AWSManagedMachinePool pool, PoolContext<AWSCluster> context, Parts parts) {
    return state(parts)
        .map(NodeGroupParams.State::problem)
        .or(() -> new NodeGroupParts(pool, context).findChangedZones(parts))
        .map(Diagnosis::of);
  }

  @Override
  protected boolean holdsUpdate(
      AWSManagedMachinePool pool, PoolContext<AWSCluster> context, Parts parts) {
    return context.cluster() instanceof EksNetwork
        && new NodeGroupParts(pool, context).holdsRelease(parts);
  }

  @Override
  protected Optional<ImageQuery> imageQuery(
      AWSManagedMachinePool pool, PoolContext<AWSCluster> context, Account account) {
    return context.cluster() instanceof EksNetwork
        ? new NodeGroupParts(pool, context).imageQuery(account)
        : Optional.empty();
  }

  @Override
  protected PoolImages images(Parts parts) {
    return PoolParts.images(
        parts,
        state(parts)
            .map(state -> state.nodes().stream().map(NodeGroupParams.Node::member).toList()));
  }

  @Override
  protected Limits limits(AWSManagedMachinePool pool, int replicas) {
    Optional<AWSManagedMachinePoolSpec.Scaling> scaling =
        Optional.ofNullable(pool.getSpec().scaling);
    return new Limits(
        scaling.map(limits -> limits.minSize).orElse(0),
        scaling.map(limits -> limits.maxSize).orElse(MachinePoolSpec.MAX_REPLICAS),
        0,
        0,
        true);
  }

  @Override
  protected Optional<Group> group(
      AWSManagedMachinePool pool, Optional<PoolInstancesDesired> request, Parts parts) {
    String requested =
        request.map(PoolInstancesDesired::getLaunch).map(PoolLaunch::getVersion).orElse("");
    return state(parts)
        .map(state ->
            new Group(
                state.capacity(),
                state.nodes().stream()
                    .map(node ->
                        PoolInstance.newBuilder(AwsPoolController.instance(node.member(), Set.of()))
                            .setVersion(version(node, requested))
                            .setOutdated(node.outdated())
                            .build())
                    .toList()));
  }

  /** EKS chooses the patch release, so the requested version counts once the minor one fits. */
  private static String version(NodeGroupParams.Node node, String requested) {
    if (requested.isEmpty() || !node.member().version().isEmpty()) {
      return node.member().version();
    }
    return EksVersion.parse(requested).equals(EksVersion.parse(node.version()))
        ? requested
        : "v" + node.version() + ".0";
  }

  /** A group that EKS is still creating may yet fail, so its instances get no Machines. */
  private static Optional<NodeGroupParams.State> state(Parts parts) {
    return parts
        .part(NodeGroupParams.KEY)
        .flatMap(part ->
            PoolParams.read(part.attribute(NodeGroupParams.STATE), NodeGroupParams.State.class))
        .filter(state -> !state.status().equals("CREATING"));
  }

  @Override
  protected void report(
      AWSManagedMachinePool pool, Parts parts, Optional<Obstacle> obstacle, Instant now) {
    if (pool.getStatus() == null) {
      pool.setStatus(new AWSManagedMachinePoolStatus());
      pool.getStatus().ready = false;
    }
    AWSManagedMachinePoolStatus status = pool.getStatus();
    parts
        .ready(PartKinds.KEY_LAUNCH_TEMPLATE)
        .ifPresent(template -> {
          status.launchTemplateID = template.id();
          status.launchTemplateVersion = template.attribute(PoolParams.VERSION);
        });
    state(parts)
        .ifPresent(state -> {
          pool.getSpec().providerIDList =
              state.nodes().stream()
                  .map(node -> AwsNames.providerId(node.member().zone(), node.member().id()))
                  .sorted()
                  .toList();
          status.ready = true;
          status.replicas = state.nodes().size();
        });
    status.conditions = V1Beta1Conditions.ofObstacle(status.conditions, GROUP_READY, obstacle, now);
  }

  @Override
  protected boolean isMain(PartState part) {
    return part.key().equals(NodeGroupParams.KEY);
  }

  @Override
  protected Optional<String> nameInCloud(AWSManagedMachinePool pool, ClusterSnapshot snapshot) {
    return Optional.ofNullable(pool.getSpec().eksNodegroupName);
  }

  @Override
  protected String nameField() {
    return "spec.eksNodegroupName";
  }
}

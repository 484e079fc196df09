package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.AwsIdentity;
import io.clusterapi.aws.planning.ClusterParts;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSMachinePool;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.lifecycle.TemplateCapacities;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/** Builds and removes the network and the load balancer of a cluster. */
public final class AwsClusterController extends InfraClusterController<AWSCluster> {
  public static final String FINALIZER = "awscluster.infrastructure.cluster.x-k8s.io";

  @Override
  public Class<AWSCluster> type() {
    return AWSCluster.class;
  }

  @Override
  protected String finalizer() {
    return FINALIZER;
  }

  @Override
  protected Class<? extends HasMetadata> machineType() {
    return AWSMachine.class;
  }

  @Override
  protected Account account(AWSCluster object) {
    return accountOf(object);
  }

  static Account accountOf(AWSCluster object) {
    return AwsIdentity.of(object.getSpec().identityRef).in(object.getSpec().region);
  }

  @Override
  protected Optional<Refusal> refusal(AWSCluster object, Parts parts, ClusterSnapshot snapshot) {
    return Unsupported.in(object, parts).or(() -> PrincipalUsage.refusal(object, snapshot));
  }

  @Override
  protected DesiredParts desired(
      AWSCluster object, ClusterDesired cluster, Parts parts, ClusterSnapshot snapshot) {
    return new ClusterParts(object, cluster.getMeta().getName(), port(cluster), parts)
        .withPods(cluster.getPodCidrs())
        .desired();
  }

  @Override
  protected Optional<TemplateCapacities<?>> capacities(AWSCluster object) {
    return Optional.of(AwsCapacities.of(object));
  }

  private static int port(ClusterDesired cluster) {
    return cluster.getApiServerPort() == null
        ? InfraContract.DEFAULT_PORT
        : cluster.getApiServerPort();
  }

  @Override
  protected void report(
      AWSCluster object, ClusterDesired cluster, PartPlan plan, ClusterSnapshot snapshot) {
    new ClusterReporting(object, plan.parts(), snapshot.now())
        .report(plan, cluster.getMeta().getName(), port(cluster));
  }

  @Override
  protected Optional<String> resourcesCondition() {
    return Optional.of(AwsConditions.VPC);
  }

  @Override
  protected void reportRefusal(AWSCluster object, Refusal refusal, ClusterSnapshot snapshot) {
    new ClusterReporting(object, Parts.NONE, snapshot.now())
        .refused(refusal.condition(), refusal.reason(), refusal.message());
  }

  @Override
  protected void reportRemoval(AWSCluster object, String waitingFor, ClusterSnapshot snapshot) {
    new ClusterReporting(object, Parts.NONE, snapshot.now()).removing(waitingFor);
  }

  @Override
  protected List<Class<? extends HasMetadata>> poolTypes() {
    return List.of(AWSMachinePool.class);
  }
}

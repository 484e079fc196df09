package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.AwsIdentity;
import io.clusterapi.aws.planning.ClusterParts;
import io.clusterapi.aws.planning.ServerPort;
import io.clusterapi.aws.planning.cleanup.ServiceCleanup;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ControlPlaneDesired;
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
  protected Optional<String> denial(AWSCluster cluster, Parts parts, ClusterSnapshot snapshot) {
    return PrincipalUsage.denial(cluster, parts, snapshot);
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
  protected Account account(AWSCluster object, ClusterSnapshot snapshot) {
    return accountOf(object);
  }

  static Account accountOf(AWSCluster object) {
    return AwsIdentity.of(object.getSpec().identityRef).in(object.getSpec().region);
  }

  @Override
  protected Optional<Refusal> refusal(AWSCluster object, Parts parts, ClusterSnapshot snapshot) {
    return Unsupported.in(object, parts)
        .or(() -> Unsupported.sameBalancerName(object, snapshot.cluster(), parts))
        .or(() ->
            snapshot
                .view(ClusterDesired.class)
                .map(ServerPort::ofEndpoint)
                .flatMap(port -> Unsupported.listenerAtApiPort(object, port)))
        .or(() -> PrincipalUsage.refusal(object, snapshot));
  }

  @Override
  protected DesiredParts desired(
      AWSCluster object, ClusterDesired cluster, Parts parts, ClusterSnapshot snapshot) {
    String name = cluster.getMeta().getName();
    return ServerPort.find(cluster, parts, snapshot)
        .map(port ->
            new ClusterParts(object, name, ServerPort.ofEndpoint(cluster), port, parts)
                .withPods(cluster.getPodCidrs())
                .desired())
        .orElseGet(() -> DesiredParts.soFar(List.of()));
  }

  @Override
  public boolean isAffectedBy(AWSCluster object, Object change) {
    return change instanceof ControlPlaneDesired
        ? !InfraContract.isClusterProvisioned(object)
        : super.isAffectedBy(object, change);
  }

  @Override
  protected Optional<TemplateCapacities<?>> capacities(AWSCluster object) {
    return Optional.of(AwsCapacities.of(object));
  }

  @Override
  protected void report(
      AWSCluster object, ClusterDesired cluster, PartPlan plan, ClusterSnapshot snapshot) {
    ClusterReporting reporting = new ClusterReporting(object, plan.parts(), snapshot.now());
    if (ServerPort.find(cluster, plan.parts(), snapshot).isPresent()) {
      reporting.report(plan, cluster.getMeta().getName(), ServerPort.ofEndpoint(cluster));
    } else {
      reporting.waitsForControlPlane(cluster.getControlPlaneRef().getName());
    }
  }

  @Override
  protected Optional<String> resourcesCondition() {
    return Optional.of(AwsConditions.VPC);
  }

  @Override
  protected Optional<String> credentialsCondition() {
    return Optional.of(AwsConditions.CREDENTIALS);
  }

  @Override
  protected void reportRefusal(AWSCluster object, Refusal refusal, ClusterSnapshot snapshot) {
    new ClusterReporting(object, Parts.NONE, snapshot.now())
        .refused(refusal.condition(), refusal.reason(), refusal.message());
  }

  @Override
  protected void reportRemoval(AWSCluster object, String waitingFor, ClusterSnapshot snapshot) {
    new ClusterReporting(object, Parts.NONE, snapshot.now())
        .removing(waitingFor, !waitingFor.isEmpty());
  }

  @Override
  protected void reportAwaitedMachines(
      AWSCluster object, String message, ClusterSnapshot snapshot) {
    new ClusterReporting(object, Parts.NONE, snapshot.now()).removing(message, false);
  }

  @Override
  protected List<Class<? extends HasMetadata>> poolTypes() {
    return List.of(AWSMachinePool.class);
  }

  @Override
  protected Parts withoutKept(AWSCluster object, Parts parts, ClusterSnapshot snapshot) {
    return ServiceCleanup.addTo(parts, object);
  }
}

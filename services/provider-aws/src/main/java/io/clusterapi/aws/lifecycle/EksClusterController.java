package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.AwsIdentity;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSManagedCluster;
import io.clusterapi.model.infrastructure.aws.AWSManagedClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSManagedClusterStatus;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions.Severity;
import io.clusterapi.provider.managed.ManagedClusterController;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/**
 * An AWSManagedCluster has no parts. It is ready at once, and repeats facts of the control plane.
 */
public final class EksClusterController
    extends ManagedClusterController<AWSManagedCluster, AWSManagedControlPlane> {
  public EksClusterController() {
    super(EksControlPlaneController.KIND);
  }

  @Override
  public Class<AWSManagedCluster> type() {
    return AWSManagedCluster.class;
  }

  @Override
  protected String finalizer() {
    return "awsmanagedcluster.infrastructure.cluster.x-k8s.io";
  }

  @Override
  protected Class<? extends HasMetadata> machineType() {
    return AWSMachine.class;
  }

  @Override
  protected Account account(AWSManagedCluster object, ClusterSnapshot snapshot) {
    return AwsIdentity.OWN.in("");
  }

  @Override
  protected DesiredParts desired(
      AWSManagedCluster object, ClusterDesired cluster, Parts parts, ClusterSnapshot snapshot) {
    return DesiredParts.all(List.of());
  }

  @Override
  protected void reportWith(
      AWSManagedCluster object,
      Optional<AWSManagedControlPlane> readyPlane,
      PartPlan plan,
      ClusterSnapshot snapshot) {
    AWSManagedClusterStatus status = status(object);
    status.ready = true;
    status.conditions =
        new V1Beta1Conditions(status.conditions, snapshot.now())
            .isTrue(V1Beta1Conditions.READY)
            .list();
    readyPlane.ifPresent(plane -> {
      object.setSpec(new AWSManagedClusterSpec());
      object.getSpec().controlPlaneEndpoint = plane.getSpec().controlPlaneEndpoint;
      status.failureDomains = plane.getStatus().failureDomains;
    });
  }

  @Override
  protected Optional<String> resourcesCondition() {
    return Optional.empty();
  }

  @Override
  protected void reportRefusal(
      AWSManagedCluster object, Refusal refusal, ClusterSnapshot snapshot) {
    setNotReady(object, Severity.Error, refusal.reason(), refusal.message(), snapshot);
  }

  @Override
  protected void reportRemoval(
      AWSManagedCluster object, String waitingFor, ClusterSnapshot snapshot) {
    setNotReady(object, Severity.Info, AwsConditions.DELETING, waitingFor, snapshot);
  }

  private static void setNotReady(
      AWSManagedCluster object,
      Severity severity,
      String reason,
      String message,
      ClusterSnapshot snapshot) {
    AWSManagedClusterStatus status = status(object);
    status.conditions =
        new V1Beta1Conditions(status.conditions, snapshot.now())
            .isFalse(V1Beta1Conditions.READY, severity, reason, message)
            .list();
  }

  private static AWSManagedClusterStatus status(AWSManagedCluster object) {
    if (object.getStatus() == null) {
      object.setStatus(new AWSManagedClusterStatus());
    }
    return object.getStatus();
  }
}

package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.EksNetwork;
import io.clusterapi.aws.planning.FargateParts;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSFargateProfile;
import io.clusterapi.model.infrastructure.aws.AWSFargateProfileStatus;
import io.clusterapi.provider.lifecycle.ClusterMemberController;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.lifecycle.InfraMachineController;
import io.clusterapi.provider.lifecycle.InfraPoolController.Obstacle;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.Parts;
import java.time.Instant;
import java.util.Optional;

/** Creates and deletes a Fargate profile of an EKS cluster. */
public final class FargateProfileController
    extends ClusterMemberController<AWSFargateProfile, AWSCluster> {
  private static final String PROFILE_READY = "EKSFargateProfileReady";

  @Override
  public Class<AWSFargateProfile> type() {
    return AWSFargateProfile.class;
  }

  @Override
  protected Optional<String> denial(AWSCluster cluster, Parts parts, ClusterSnapshot snapshot) {
    return PrincipalUsage.denial(cluster, parts, snapshot);
  }

  @Override
  protected String finalizer() {
    return "awsfargateprofile.infrastructure.cluster.x-k8s.io";
  }

  @Override
  protected Optional<AWSCluster> infrastructure(ClusterSnapshot snapshot) {
    return AwsClusters.find(snapshot);
  }

  @Override
  protected Account account(AWSCluster cluster) {
    return AwsClusterController.accountOf(cluster);
  }

  @Override
  protected Optional<Obstacle> obstacle(
      AWSFargateProfile profile, AWSCluster cluster, ClusterSnapshot snapshot) {
    if (!(cluster instanceof EksNetwork)) {
      return Optional.of(
          refused(
              ("spec.clusterName: Cluster %s has no AWSManagedControlPlane, but a Fargate profile"
                      + " requires an EKS cluster")
                  .formatted(snapshot.cluster())));
    }
    if (!InfraContract.isClusterProvisioned(cluster)) {
      return Optional.of(
          new Obstacle(
              "WaitingForEKSControlPlane",
              "Waiting for the control plane of cluster " + snapshot.cluster(),
              false));
    }
    if (FargateParts.subnets(profile.getSpec(), partsOf(cluster, snapshot)).isEmpty()) {
      return Optional.of(
          refused(
              "spec.subnetIDs: Fargate needs private subnets, and the cluster has none:"
                  + " create a new profile that lists private subnets"));
    }
    return PrincipalUsage.refusal(cluster, snapshot).map(refusal -> refused(refusal.message()));
  }

  private static Obstacle refused(String message) {
    return new Obstacle(InfraMachineController.NOT_PERMITTED, message, true);
  }

  private static Parts partsOf(AWSCluster cluster, ClusterSnapshot snapshot) {
    return snapshot.memory(cluster, Parts.class).orElse(Parts.NONE);
  }

  @Override
  protected DesiredParts desired(
      AWSFargateProfile profile, AWSCluster cluster, ClusterSnapshot snapshot) {
    return FargateParts.desired(profile, (EksNetwork) cluster, partsOf(cluster, snapshot));
  }

  @Override
  protected void report(AWSFargateProfile profile, Optional<Obstacle> obstacle, Instant now) {
    if (profile.getStatus() == null) {
      profile.setStatus(new AWSFargateProfileStatus());
    }
    AWSFargateProfileStatus status = profile.getStatus();
    status.ready = obstacle.isEmpty();
    status.conditions =
        V1Beta1Conditions.ofObstacle(status.conditions, PROFILE_READY, obstacle, now);
  }
}

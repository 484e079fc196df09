package io.clusterapi.aws;

import io.clusterapi.model.infrastructure.aws.AWSFargateProfile;
import io.clusterapi.model.infrastructure.aws.AWSFargateProfileStatus;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePool;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.secret.BootstrapData;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.smallrye.mutiny.Uni;
import java.nio.charset.StandardCharsets;
import java.util.List;
import software.amazon.awssdk.services.eks.model.FargateProfile;
import software.amazon.awssdk.services.eks.model.Nodegroup;

/** EKS with node groups that have launch templates. */
class NodeGroupFixture extends EksFixture {
  private static final String USER_DATA =
      "MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=\"b\"\n\n--b\nContent-Type: text/cloud-config\n\n#cloud-config\n{}\n--b--\n";

  static AWSManagedMachinePool nodeGroup(String name, String spec) {
    return admit(AWSManagedMachinePool.class, name, "{" + spec + "}");
  }

  static AWSFargateProfile profile(String name) {
    return admit(
        AWSFargateProfile.class, name, "{clusterName: demo, selectors: [{namespace: default}]}");
  }

  @Override
  BootstrapData bootstrapData(Surroundings around) {
    return (_, _) -> Uni.createFrom().item(USER_DATA.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public List<HasMetadata> declared() {
    return List.of(controlPlane(NAME, ""), template());
  }

  @Override
  public HasMetadata declarePool(String name) {
    return nodeGroup(name, "awsLaunchTemplate: {instanceType: m5.large}");
  }

  @Override
  public boolean cloudReplaces() {
    return true;
  }

  @Override
  public List<String> creatingCalls() {
    return List.of("ec2:CreateLaunchTemplate", "eks:CreateNodegroup");
  }

  @Override
  public List<String> changingCalls() {
    return List.of(
        "eks:CreateNodegroup",
        "ec2:CreateLaunchTemplateVersion",
        "eks:UpdateNodegroupVersion",
        resizingCall(),
        releasingCall(),
        "eks:DeleteNodegroup");
  }

  @Override
  public List<String> readingCalls() {
    return List.of(
        "eks:DescribeNodegroup", "eks:DescribeUpdate", "autoscaling:DescribeAutoScalingGroups");
  }

  @Override
  public String resizingCall() {
    return "eks:UpdateNodegroupConfig";
  }

  Nodegroup describe(ProviderRun run, String pool) {
    return eks(run)
        .describeNodegroup(r -> r.clusterName("default_demo").nodegroupName("default_" + pool))
        .join()
        .nodegroup();
  }

  FargateProfile describeProfile(ProviderRun run, String name) {
    return eks(run)
        .describeFargateProfile(
            r -> r.clusterName("default_demo").fargateProfileName("default_" + name))
        .join()
        .fargateProfile();
  }

  static boolean isReady(ProviderRun run, String profile) {
    AWSFargateProfileStatus status = run.object(AWSFargateProfile.class, profile).getStatus();
    return status != null && status.ready;
  }
}

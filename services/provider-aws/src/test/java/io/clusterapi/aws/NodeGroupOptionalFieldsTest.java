package io.clusterapi.aws;

import io.clusterapi.model.Kind;
import io.clusterapi.model.infrastructure.aws.AWSFargateProfile;
import io.clusterapi.model.infrastructure.aws.AWSManagedMachinePool;
import io.clusterapi.provider.contract.OptionalFieldsContract;
import io.clusterapi.provider.part.PartRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/** Every optional field of node groups and Fargate profiles may be left out. */
@Tag("ci")
class NodeGroupOptionalFieldsTest extends OptionalFieldsContract {
  private static final String POOL = "AWSManagedMachinePool spec.";

  NodeGroupOptionalFieldsTest() {
    super(
        new AwsService(),
        List.of(
            EksFixture.controlPlane("demo", ""),
            AwsFixture.template(),
            NodeGroupFixture.nodeGroup("pool", ""),
            NodeGroupFixture.profile("pods")));
  }

  static boolean isCovered(Kind kind) {
    return kind.type() == AWSManagedMachinePool.class || kind.type() == AWSFargateProfile.class;
  }

  @Override
  protected boolean isSampled() {
    return true;
  }

  @Override
  protected boolean covers(Kind kind) {
    return isCovered(kind);
  }

  @Override
  protected Map<String, String> attributes(PartRequest request) {
    return EksOptionalFieldsTest.describe(request);
  }

  @Override
  protected Map<String, String> values() {
    String volume = "{\"deviceName\":\"/dev/sdb\",\"size\":20,\"type\":\"gp3\",\"throughput\":125}";
    return Map.of(
        POOL + "awsLaunchTemplate.rootVolume",
        volume,
        POOL + "awsLaunchTemplate.nonRootVolumes",
        "[" + volume + "]",
        POOL + "awsLaunchTemplate.additionalSecurityGroups",
        "[{\"id\":\"sg-0a11\"}]",
        POOL + "roleAdditionalPolicies",
        "[\"arn:aws:iam::aws:policy/A\"]",
        POOL + "updateConfig",
        "{\"maxUnavailable\":2}");
  }

  /** It excludes maxUnavailable. {@link NodeGroupTest} has it. */
  @Override
  protected Set<String> never() {
    return Set.of(POOL + "updateConfig.maxUnavailablePercentage");
  }
}

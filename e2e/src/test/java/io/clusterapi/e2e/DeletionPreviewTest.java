package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.CloudLedger;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The preview of a deletion through all services. {@link TestCluster} compares it with the ledger.
 */
@Tag("ci")
@Simulated
class DeletionPreviewTest {
  private static final String TAG =
      "&TagSpecification.1.ResourceType=%s&TagSpecification.1.Tag.1.Key=kubernetes.io/cluster/shop&TagSpecification.1.Tag.1.Value=owned";

  private final Stack stack;

  DeletionPreviewTest(Stack stack) {
    this.stack = stack;
  }

  @Test
  void thePreviewListsWhatGoesWithTheNetworkAndWhatRemains() throws Exception {
    TestCluster cluster = new TestCluster(stack, "shop", "shop").apply(1, 1).awaitReady(1, 1);
    String region =
        stack
            .api()
            .get(TestCluster.AWS, "AWSCluster", "shop", "shop")
            .orElseThrow()
            .at("/spec/region")
            .asText();
    SimulatedClouds clouds = new SimulatedClouds(stack);
    clouds.callAws(
        region,
        "ec2",
        "Action=CreateVolume&Size=100&AvailabilityZone=" + region + "a" + TAG.formatted("volume"));
    String vpc = stack.ledger().live("shop", "vpc").getFirst().id();
    String group =
        clouds
            .callAws(
                region,
                "ec2",
                "Action=CreateSecurityGroup&GroupName=k8s-elb-a1&GroupDescription=web&VpcId="
                    + vpc
                    + TAG.formatted("security-group"))
            .replaceFirst("(?s).*<groupId>(.*?)</groupId>.*", "$1");

    assertThat(preview())
        .containsSubsequence(
            "In the cloud",
            "aws/security-group " + group,
            "may cost money",
            "aws/volume vol-",
            "(100 GiB)")
        .doesNotContain("incomplete");

    clouds
        .rule("ec2:DescribeSecurityGroups", "error")
        .put("status", 403)
        .put("code", "UnauthorizedOperation");
    clouds.begin();
    assertThat(preview())
        .contains("aws/vpc " + vpc, "This preview is incomplete", "could not be listed");
    clouds.end();
    clouds.rule("ec2:DescribeVolumes", "delay").put("millis", 15_000);
    clouds.begin();
    assertThat(preview()).contains("aws/vpc " + vpc, "could not all be listed within 8 s");
    clouds.end();

    cluster.delete();
    cluster.awaitGone();
    assertThat(stack.ledger().live()).map(CloudLedger.Entry::type).containsExactly("volume");
  }

  private String preview() {
    return Commands.clusterctl(
        stack.local().kubeconfig(), 0, "delete cluster shop -n shop --dry-run");
  }
}

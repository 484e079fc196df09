package io.clusterapi.aws;

import static io.clusterapi.aws.AwsFixture.ACCOUNT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.simulator.cloud.Strictness;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The simulator's own actions accept these requests; only AWS's models know better. */
class ServiceModelsTest extends OnSimulator<AwsFixture> {
  ServiceModelsTest() {
    super(new AwsFixture());
  }

  private static void assertRefused(CompletableFuture<?> call, String... words) {
    assertThatThrownBy(call::join).hasMessageContainingAll(words);
  }

  @Test
  void aRequestThatBreaksTheModelIsRefusedAndHasNoEffect() {
    cloud
        .simulator()
        .faults()
        .enforce(
            new Strictness() {
              @Override
              public boolean checksModels() {
                return true;
              }
            });
    AwsClients aws = fixture.clients(cloud.simulator());

    assertRefused(
        aws.ec2(ACCOUNT).createVpc(r -> r.cidrBlock("10.0.0.0/16").instanceTenancy("shared")),
        "InstanceTenancy must be one of");
    assertRefused(
        aws.loadBalancing(ACCOUNT).describeLoadBalancers(r -> r.pageSize(401)),
        "PageSize must have a value of at most 400");
    assertRefused(
        aws.autoScaling(ACCOUNT).describeAutoScalingGroups(r -> r.autoScalingGroupNames("a\1")),
        "AutoScalingGroupNames[] must match");
    assertRefused(
        aws.secrets(ACCOUNT)
            .createSecret(r ->
                r.name("one")
                    .secretString("text")
                    .description("d".repeat(2_049))
                    .addReplicaRegions(replica -> replica.region("Mars"))),
        "Description must have a length of at most 2048",
        "AddReplicaRegions[].Region must match");
    assertRefused(
        aws.parameters(ACCOUNT)
            .putParameter(
                r -> r.name("/one").value("text").type("String").tags(tag -> tag.key("team"))),
        "Tags[].Value is required");
    assertThat(live()).isEmpty();
  }
}

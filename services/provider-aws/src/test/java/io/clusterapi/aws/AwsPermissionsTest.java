package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2AsyncClient;

/** Faults refuse calls that the policy of upstream's {@code clusterawsadm} does not allow. */
class AwsPermissionsTest extends OnSimulator<AwsFixture> {
  AwsPermissionsTest() {
    super(new AwsFixture());
  }

  private static Fault denied(String action) {
    return new Fault(
        action, Fault.Kind.ERROR, null, 0, null, 0, 400, "AccessDeniedException", null, null);
  }

  @Test
  void bootstrapDataIsWrittenThoughAnAnswerIsLostOrOldDataExists() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    faults(
        denied("secretsmanager:PutSecretValue"),
        once("secretsmanager:CreateSecret", Fault.Kind.FAIL_AFTER));
    run.provision("w-0", false, "");
    run.until("it runs", () -> run.provisioned("w-0"));
    assertThat(made("secret")).isEqualTo(1);

    run.provision("w-1", false, "");
    String uid = run.object(AWSMachine.class, "w-1").getMetadata().getUid();
    UUID name = UUID.nameUUIDFromBytes(("user-data\n" + uid).getBytes(StandardCharsets.UTF_8));
    clients()
        .secrets(AwsFixture.ACCOUNT)
        .createSecret(r ->
            r.name("aws.cluster.x-k8s.io/" + name + "-0")
                .secretBinary(SdkBytes.fromUtf8String("other")))
        .join();
    run.until("it runs", () -> run.provisioned("w-1"));
    assertThat(made("secret")).as("of w-0, the other data, of w-1").isEqualTo(3);
  }

  @Test
  void tagsDeclaredLaterReachTheLoadBalancer() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    faults(
        denied("elasticloadbalancing:ModifyListener"),
        denied("elasticloadbalancing:ModifyTargetGroup"));
    run.edit(
        run.object(AWSCluster.class, AwsFixture.NAME),
        next -> next.getSpec().additionalTags = Map.of("cost", "7"));
    run.restart();
    List<String> arns =
        Stream.of("load-balancer", "target-group", "listener")
            .map(key -> run.clusterParts().get(key).id())
            .toList();
    run.until(
        "load balancer, target group and listener have it",
        () ->
            v2().describeTags(r -> r.resourceArns(arns)).join().tagDescriptions().stream()
                .allMatch(one -> one.tags().stream().anyMatch(tag -> tag.key().equals("cost"))));
  }

  @Test
  void aRegionThatIsNoLabelOfAHostNameGetsNoCall() {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().region = "example.invalid/";

    untilSaid(
        run(cluster, AwsFixture.template()), "spec.region", "which is not a valid region name");

    assertThat(cloud.simulator().faults().calls()).isEmpty();
  }

  private AwsClients clients() {
    return fixture.clients(cloud.simulator());
  }

  private ElasticLoadBalancingV2AsyncClient v2() {
    return clients().loadBalancing(AwsFixture.ACCOUNT);
  }
}

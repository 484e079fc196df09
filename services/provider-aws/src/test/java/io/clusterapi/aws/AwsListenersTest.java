package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.ec2.model.IpPermission;

/** The ports of the API servers' load balancer. */
@Tag("ci")
class AwsListenersTest extends OnSimulator<AwsFixture> {
  AwsListenersTest() {
    super(new AwsFixture());
  }

  @ParameterizedTest
  @CsvSource({"nlb, api.example", "classic, api.example", "nlb, ''"})
  void thePortOfADeclaredEndpointLeadsToTheApiServers(String type, String host) {
    ProviderRun run =
        run(
            cluster(
                "controlPlaneEndpoint: {host: '%s', port: 443}, controlPlaneLoadBalancer: {loadBalancerType: %s}"
                    .formatted(host, type)),
            AwsFixture.template());
    run.create();
    run.until("nothing is wrong", () -> run.complaints().isEmpty());

    assertThat(run.cluster().getControlPlaneEndpoint().getPort()).isEqualTo(443);
    assertThat(openPorts(run, "apiserver-lb")).contains(443);
    assertThat(targetPorts(run, 443)).containsExactly(6443);
    run.delete();
  }

  private static AWSCluster cluster(String more) {
    return EksFixture.admit(
        AWSCluster.class,
        AwsFixture.NAME,
        "{region: eu-central-1, network: {vpc: {availabilityZoneUsageLimit: 1}}, %s}"
            .formatted(more));
  }

  /** The ports of the machines to which the load balancer forwards a port. */
  private List<Integer> targetPorts(ProviderRun run, int port) {
    String id = run.clusterParts().get("load-balancer").id();
    var clients = fixture.clients(cloud.simulator());
    if (!id.startsWith("arn:")) {
      return clients
          .classic(AwsFixture.ACCOUNT)
          .describeLoadBalancers(r -> r.loadBalancerNames(id))
          .join()
          .loadBalancerDescriptions()
          .get(0)
          .listenerDescriptions()
          .stream()
          .filter(one -> one.listener().loadBalancerPort() == port)
          .map(one -> one.listener().instancePort())
          .toList();
    }
    var elb = clients.loadBalancing(AwsFixture.ACCOUNT);
    List<String> groups = new ArrayList<>();
    elb.describeListenersPaginator(r -> r.loadBalancerArn(id))
        .listeners()
        .filter(listener -> listener.port() == port)
        .subscribe(listener -> groups.add(listener.defaultActions().get(0).targetGroupArn()))
        .join();
    return groups.stream()
        .flatMap(
            group ->
                elb
                    .describeTargetHealth(r -> r.targetGroupArn(group))
                    .join()
                    .targetHealthDescriptions()
                    .stream())
        .map(one -> one.target().port())
        .toList();
  }

  private List<Integer> openPorts(ProviderRun run, String role) {
    String group = run.clusterParts().get("group-" + role).id();
    return fixture
        .ec2(run)
        .describeSecurityGroups(r -> r.groupIds(group))
        .join()
        .securityGroups()
        .get(0)
        .ipPermissions()
        .stream()
        .map(IpPermission::fromPort)
        .toList();
  }
}

package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Reference;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.part.PartState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.ec2.model.IpPermission;

/** The ports and subnets of the API servers' load balancer. */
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

  @ParameterizedTest
  @CsvSource({"nlb, 6443", "classic, 6443", "nlb, 443", "classic, 443"})
  void theClustersPortLeadsToTheBindPort(String type, int bindPort) {
    ProviderRun run = atPort443(type);
    run.until("it waits", () -> !run.complaints().isEmpty());
    assertThat(run.complaints()).anyMatch(text -> text.contains("KubeadmControlPlane plane"));
    assertThat(run.clusterParts()).isEmpty();

    tellBindPort(run, bindPort);
    run.create();
    run.until("nothing is wrong", () -> run.complaints().isEmpty());

    assertThat(run.cluster().getControlPlaneEndpoint().getPort()).isEqualTo(443);
    assertThat(openPorts(run, "apiserver-lb")).containsExactly(443);
    assertThat(targetPorts(run, 443)).containsExactly(bindPort);
    assertThat(openPorts(run, "controlplane")).containsOnlyOnce(bindPort);
    run.delete();
  }

  /** Release 0.3 tells no bindPort, and has forwarded to the Cluster's port. */
  @ParameterizedTest
  @CsvSource({"nlb", "classic"})
  void anExistingLoadBalancerKeepsItsPorts(String type) {
    ProviderRun run = atPort443(type);
    tellBindPort(run, null);
    run.create();
    run.until("nothing is wrong", () -> run.complaints().isEmpty());
    List<String> before = parameters(run);
    assertThat(before).noneMatch(stored -> stored.contains("instancePort"));

    tellBindPort(run, 6443);
    run.during(Duration.ofSeconds(30));

    assertThat(parameters(run)).containsAll(before);
    assertThat(targetPorts(run, 443)).containsExactly(443);
    run.delete();
  }

  @Test
  void anAdditionalListenerMayHave6443IfTheClusterHasAnotherPort() {
    ProviderRun run =
        run(
            cluster(
                "controlPlaneLoadBalancer: {loadBalancerType: nlb, additionalListeners: [{port: 6443}]}"),
            AwsFixture.template());
    tellPort443(run);
    tellBindPort(run, 6443);
    run.create();
    run.until("nothing is wrong", () -> run.complaints().isEmpty());

    assertThat(targetPorts(run, 443)).containsExactly(6443);
    assertThat(targetPorts(run, 6443)).containsExactly(6443);
  }

  private static List<String> parameters(ProviderRun run) {
    return run.clusterParts().values().stream().map(PartState::parameters).toList();
  }

  private ProviderRun atPort443(String type) {
    ProviderRun run =
        run(
            cluster("controlPlaneLoadBalancer: {loadBalancerType: %s}".formatted(type)),
            AwsFixture.template());
    tellPort443(run);
    return run;
  }

  static void tellPort443(ProviderRun run) {
    ClusterDesired cluster = run.snapshot().view(ClusterDesired.class).orElseThrow();
    cluster.setApiServerPort(443);
    cluster.setControlPlaneRef(
        Reference.newBuilder()
            .setApiGroup("controlplane.cluster.x-k8s.io")
            .setKind("KubeadmControlPlane")
            .setName("plane")
            .build());
  }

  static void tellBindPort(ProviderRun run, Integer port) {
    Meta cluster = run.snapshot().view(ClusterDesired.class).orElseThrow().getMeta();
    run.snapshot()
        .publish(
            ControlPlaneDesired.newBuilder()
                .setMeta(
                    Meta.newBuilder(cluster)
                        .setKind("KubeadmControlPlane")
                        .setName("plane")
                        .build())
                .setReplicas(1)
                .setVersion("v1.35.3")
                .setBindPort(port)
                .build());
    run.restart();
  }

  @Test
  void anAdditionalListenerComesChangesAndGoes() {
    ProviderRun run =
        run(cluster("controlPlaneLoadBalancer: {loadBalancerType: nlb}"), AwsFixture.template());
    run.create();

    declare(run, "[{port: 9345}]");
    run.until("the machine is behind it", () -> targetPorts(run, 9345).equals(List.of(9345)));
    declare(run, "[{port: 9345, healthCheck: {port: '9346'}}]");
    run.during(Duration.ofSeconds(30));
    String group = run.clusterParts().get("target-group-9345").id();
    assertThat(
            fixture
                .clients(cloud.simulator())
                .loadBalancing(AwsFixture.ACCOUNT)
                .describeTargetGroups(r -> r.targetGroupArns(group))
                .join()
                .targetGroups()
                .getFirst()
                .healthCheckPort())
        .isEqualTo("9346");
    assertThat(openPorts(run, "lb")).containsExactlyInAnyOrder(6443, 9345, 9346);

    declare(run, "[]");
    run.during(Duration.ofSeconds(30));
    assertThat(run.clusterParts().get("target-group-9345").exists()).isFalse();
    assertThat(targetPorts(run, 9345)).isEmpty();
    assertThat(targetPorts(run, 6443)).containsExactly(6443);
    assertThat(openPorts(run, "lb")).containsExactly(6443);
    assertThat(run.complaints()).isEmpty();
    run.delete();
  }

  @Test
  void theLoadBalancerTakesTheDeclaredSubnets() {
    String spec =
        """
        {region: eu-central-1, controlPlaneLoadBalancer: {subnets: [api]}, network: {subnets: [
          {id: edge, cidrBlock: 10.0.0.0/24, availabilityZone: eu-central-1a, isPublic: true},
          {id: api, cidrBlock: 10.0.1.0/24, availabilityZone: eu-central-1a, isPublic: true}]}}
        """;
    ProviderRun run =
        provisioned(
            EksFixture.admit(AWSCluster.class, AwsFixture.NAME, spec), AwsFixture.template());
    String api = stored(run).getSpec().network.subnets.get(1).resourceID;
    assertThat(classicSubnets()).containsExactly(api);

    String vpc = run.clusterParts().get("vpc").id();
    String other =
        fixture
            .ec2(run)
            .createSubnet(
                r -> r.vpcId(vpc).cidrBlock("10.0.2.0/24").availabilityZone("eu-central-1b"))
            .join()
            .subnet()
            .subnetId();
    run.edit(
        stored(run), next -> next.getSpec().controlPlaneLoadBalancer.subnets = List.of(api, other));
    run.restart();
    run.during(Duration.ofSeconds(30));

    assertThat(classicSubnets()).containsExactlyInAnyOrder(api, other);
    assertThat(stored(run).getStatus().networkStatus.apiServerElb.availabilityZones)
        .containsExactly("eu-central-1a", "eu-central-1b");
  }

  private List<String> classicSubnets() {
    return fixture
        .clients(cloud.simulator())
        .classic(AwsFixture.ACCOUNT)
        .describeLoadBalancers(r -> r.loadBalancerNames("demo-apiserver"))
        .join()
        .loadBalancerDescriptions()
        .getFirst()
        .subnets();
  }

  private static AWSCluster stored(ProviderRun run) {
    return run.object(AWSCluster.class, AwsFixture.NAME);
  }

  private static void declare(ProviderRun run, String listeners) {
    run.edit(
        stored(run),
        next ->
            next.getSpec().controlPlaneLoadBalancer =
                cluster(
                        "controlPlaneLoadBalancer: {loadBalancerType: nlb, additionalListeners: %s}"
                            .formatted(listeners))
                    .getSpec()
                    .controlPlaneLoadBalancer);
    run.restart();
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
          .getFirst()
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
        .subscribe(listener -> groups.add(listener.defaultActions().getFirst().targetGroupArn()))
        .join();
    return groups.stream()
        .flatMap(group ->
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
        .getFirst()
        .ipPermissions()
        .stream()
        .map(IpPermission::fromPort)
        .toList();
  }
}

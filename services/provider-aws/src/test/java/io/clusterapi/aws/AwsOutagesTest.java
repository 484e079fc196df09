package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.part.PartState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;

/** Somebody stops or deletes the cloud resources of a running cluster. */
@Tag("ci")
class AwsOutagesTest extends OnSimulator<AwsFixture> {
  AwsOutagesTest() {
    super(new AwsFixture());
  }

  @Test
  void aNatGatewayReturnsWithTheAddressThatHasReplacedItsOwn() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    PartState gateway = ofKind(run, PartKinds.NAT_GATEWAY);
    String address = ofKind(run, PartKinds.ELASTIC_IP).id();

    ec2().deleteNatGateway(r -> r.natGatewayId(gateway.id())).join();
    run.until(
        "the address is released",
        () ->
            ec2()
                .releaseAddress(r -> r.allocationId(address))
                .handle((_, failure) -> failure == null)
                .join());
    run.until(
        "another gateway is ready",
        () -> {
          PartState now = ofKind(run, PartKinds.NAT_GATEWAY);
          return now.ready() && !now.id().equals(gateway.id());
        });

    assertThat(ofKind(run, PartKinds.NAT_GATEWAY).inputs()).doesNotContainValue(address);
    run.until("nothing is wrong", () -> run.complaints().isEmpty());
    run.delete();
  }

  @Test
  void aStoppedOrTerminatedInstanceIsNotReadyButStaysProvisioned() {
    ProviderRun run = run(AwsFixture.oneZone(), AwsFixture.template());
    run.create();
    String instance = run.machineParts("w-0").get(PartKinds.KEY_INSTANCE).id();

    ec2().stopInstances(r -> r.instanceIds(instance)).join();
    untilInstanceIs(run, "stopped", false);
    ec2().startInstances(r -> r.instanceIds(instance)).join();
    untilInstanceIs(run, "running", true);
    ec2().terminateInstances(r -> r.instanceIds(instance)).join();
    untilInstanceIs(run, "terminated", false);

    run.delete();
  }

  private static void untilInstanceIs(ProviderRun run, String state, boolean ready) {
    run.until(state, () -> run.machine("w-0").getInstanceState().equals(state));
    assertThat(run.object(AWSMachine.class, "w-0").getStatus().ready).as(state).isEqualTo(ready);
    assertThat(run.provisioned("w-0")).as(state).isTrue();
  }

  @Test
  void aStoppedBastionIsNotReadyButItsClusterIs() {
    AWSCluster declared = AwsFixture.oneZone();
    declared.getSpec().bastion = new AWSClusterSpec.Bastion();
    declared.getSpec().bastion.enabled = true;
    ProviderRun run = provisioned(declared, AwsFixture.template());
    String bastion = run.clusterParts().get(PartKinds.KEY_BASTION).id();

    ec2().stopInstances(r -> r.instanceIds(bastion)).join();
    run.until(
        "it is stopped", () -> cluster(run).getStatus().bastion.instanceState.equals("stopped"));

    Condition stopped = condition(run, "BastionHostReady");
    assertThat(stopped.getReason()).isEqualTo("BastionStopped");
    assertThat(condition(run, "Ready").getStatus()).isEqualTo(ConditionStatus.TRUE);
    run.during(Duration.ofMinutes(15));
    assertThat(condition(run, "BastionHostReady")).isEqualTo(stopped);
    assertThat(run.clusterParts().get(PartKinds.KEY_BASTION).id()).isEqualTo(bastion);
    ec2().startInstances(r -> r.instanceIds(bastion)).join();
    run.until("nothing is wrong", () -> run.complaints().isEmpty());
    run.delete();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nlb", "classic"})
  void aDeletedLoadBalancerWhoseNameIsTheEndpointIsNamed(String type) {
    ProviderRun run = provisioned(withBalancer(type), AwsFixture.template());
    String name = cluster(run).getStatus().networkStatus.apiServerElb.name;

    deleteBalancer(run);
    run.during(Duration.ofMinutes(25));

    Condition ready = condition(run, "Ready");
    assertThat(ready.getReason()).isEqualTo("LoadBalancerDeleted");
    assertThat(ready.getMessage())
        .contains(name, run.cluster().getControlPlaneEndpoint().getHost(), "snapshot");
    assertThat(run.clusterParts().get(PartKinds.KEY_LOAD_BALANCER).id()).isNull();
    run.delete();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nlb", "classic"})
  void aDeletedLoadBalancerIsRecreatedForADeclaredHost(String type) {
    AWSCluster declared = withBalancer(type);
    declared.getSpec().controlPlaneEndpoint = new AWSClusterSpec.ControlPlaneEndpoint();
    declared.getSpec().controlPlaneEndpoint.host = "api.example.com";
    declared.getSpec().controlPlaneEndpoint.port = 6443;
    ProviderRun run = run(declared, AwsFixture.template());
    run.create();
    String before = dnsName(run).orElseThrow();
    Set<String> servers = Set.of(run.machineParts("cp-0").get(PartKinds.KEY_INSTANCE).id());

    deleteBalancer(run);
    run.until(
        "another load balancer leads to the API server",
        () ->
            dnsName(run)
                .filter(name -> !name.equals(before))
                .flatMap(name -> cloud.simulator().endpoints().targets(name, 6443))
                .equals(Optional.of(servers)));
    run.until("nothing is wrong", () -> run.complaints().isEmpty());

    assertThat(condition(run, "LoadBalancerReady").getMessage())
        .contains("api.example.com", dnsName(run).orElseThrow());
    assertThat(run.cluster().getControlPlaneEndpoint().getHost()).isEqualTo("api.example.com");
    run.delete();
  }

  private static AWSCluster withBalancer(String type) {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().controlPlaneLoadBalancer.loadBalancerType = type;
    cluster.getSpec().controlPlaneLoadBalancer.healthCheckProtocol = "TCP";
    return cluster;
  }

  private static void deleteBalancer(ProviderRun run) {
    run.deleteBehindItsBack(
        run.clusterObject(), run.clusterParts().get(PartKinds.KEY_LOAD_BALANCER));
  }

  private static Optional<String> dnsName(ProviderRun run) {
    return Optional.ofNullable(cluster(run).getStatus().networkStatus.apiServerElb)
        .map(balancer -> balancer.dnsName);
  }

  private static PartState ofKind(ProviderRun run, String kind) {
    return run.clusterParts().values().stream()
        .filter(part -> part.kind().equals(kind))
        .findFirst()
        .orElseThrow();
  }

  private static Condition condition(ProviderRun run, String type) {
    List<Condition> all = run.cluster().getConditions();
    return all.stream().filter(one -> one.getType().equals(type)).findFirst().orElseThrow();
  }

  private static AWSCluster cluster(ProviderRun run) {
    return run.object(AWSCluster.class, AwsFixture.NAME);
  }

  private Ec2AsyncClient ec2() {
    return fixture.clients(cloud.simulator()).ec2(AwsFixture.ACCOUNT);
  }
}

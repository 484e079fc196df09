package io.clusterapi.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.events.Endpoint;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.core.APIEndpoint;
import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The way from the services to a cluster's load balancer. */
class PublishedPortsOnSimulatorTest extends OnSimulator<DockerFixture> {
  PublishedPortsOnSimulatorTest() {
    super(new DockerFixture());
  }

  @Test
  void aLoadBalancerThatAnswersAtItsAddressIsCalledThere() {
    ProviderRun run = provisioned(DockerFixture.cluster(), DockerFixture.template());
    assertThat(run.cluster().getPublishedEndpoint()).isNull();
    assertThat(inspect(run).path("HostConfig").has("PortBindings")).isFalse();
    assertThat(run.clusterParts().get(PartKinds.LOAD_BALANCER).parameters())
        .doesNotContain("published");
    assertThat(run.clusterParts().get(PartKinds.ROUTE).parameters()).isEqualTo("{\"port\":6443}");
  }

  @Test
  void aHiddenLoadBalancerIsCalledOnLoopbackAndStaysTheEndpointOfTheNodes() {
    ProviderRun run = published();
    Endpoint published = run.cluster().getPublishedEndpoint();
    assertThat(published.getHost()).isEqualTo("127.0.0.1");
    assertThat(inspect(run).at("/HostConfig/PortBindings").path("6443/tcp"))
        .isEqualTo(
            Mapper.json()
                .valueToTree(
                    List.of(Map.of("HostIp", "127.0.0.1", "HostPort", "" + published.getPort()))));
    assertThat(run.cluster().getControlPlaneEndpoint().getHost()).matches("10.213.\\d+.254");
  }

  @Test
  void thePortOutlivesAStopAndTheContainer() {
    ProviderRun run = published();
    Endpoint before = run.cluster().getPublishedEndpoint();
    stop(run);
    run.until("it runs again", () -> inspect(run).at("/State/Running").asBoolean());
    replace(run, 3);
    assertThat(run.cluster().getPublishedEndpoint()).isEqualTo(before);
  }

  @Test
  void aTakenPortIsNamedAndANewContainerGetsAnother() {
    ProviderRun run = published();
    int port = run.cluster().getPublishedEndpoint().getPort();
    stop(run);
    Map<String, Object> other =
        Map.of(
            "Image", "haproxy:2",
            "Labels", Map.of("io.clusterapi.role", "other"),
            "ExposedPorts", Map.of("80/tcp", Map.of()),
            "HostConfig",
                Map.of(
                    "NetworkMode", inspect(run).at("/HostConfig/NetworkMode").asText(),
                    "PortBindings", Map.of("80/tcp", List.of(Map.of("HostPort", "" + port)))));
    fixture.call(
        run, engine -> engine.createContainer("other", other).chain(engine::startContainer));
    untilSaid(
        run,
        "Port " + port + " is already in use on the container engine's host",
        "remove container");

    replace(run, 4);
    assertThat(run.cluster().getPublishedEndpoint().getPort()).isEqualTo(port + 4096);
  }

  @Test
  void anAddressThatAnswersLateIsStillPreferred() {
    fixture.connections.firewall = true;
    ProviderRun run = hidden();
    untilSaid(run, "cannot connect to");
    fixture.connections.hidden = false;
    run.until("it is provisioned", () -> run.cluster().getProvisioned());
    assertThat(run.cluster().getPublishedEndpoint()).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"docker:RemoveContainer", "docker:CreateContainer"})
  void aLostAnswerDuringTheReplacementLeavesOneLoadBalancer(String call) {
    faults(fault("docker:ReadInfo", Fault.Kind.ERROR, 1, 0));
    ProviderRun run = hidden();
    run.until(
        "it runs",
        () ->
            run.clusterParts().containsKey(PartKinds.LOAD_BALANCER)
                && run.clusterParts().get(PartKinds.LOAD_BALANCER).ready());
    faults(once(call, Fault.Kind.FAIL_AFTER));
    run.until("it is provisioned", () -> run.cluster().getProvisioned());
    assertThat(run.cluster().getPublishedEndpoint()).isNotNull();
    assertThat(made("container")).isEqualTo(2);
  }

  @Test
  void aUserCannotWriteThePublishedEndpoint() {
    ObjectNode stored = Mapper.toTree(published().clusterObject());
    ObjectNode sent = stored.deepCopy();
    sent.withObject("/metadata/labels").put("team", "a");
    admit(sent, stored);

    sent.withObject("/status/publishedEndpoint").put("port", 18081);
    assertThatThrownBy(() -> admit(sent, stored))
        .hasMessageContainingAll("status.publishedEndpoint", "the provider sets this field");
    stored.withObject("/status").remove("publishedEndpoint");
    assertThatThrownBy(() -> admit(sent, stored))
        .hasMessageContaining("the provider sets this field");
  }

  @Test
  void aClusterWaitsAndSaysSoWhileItsLoadBalancerIsUnreachable() {
    fixture.connections.firewall = true;
    ProviderRun run = hidden();
    untilSaid(
        run,
        "cannot connect to 10.213.",
        ".254:6443 (Connect timed out) or to its published port 127.0.0.1:2");
    assertThat(run.cluster().getProvisioned()).isFalse();
    assertThat(run.cluster().getConditions())
        .anyMatch(condition -> condition.getReason().equals("LoadBalancerUnreachable"));

    fixture.connections.firewall = false;
    run.create();
    fixture.connections.tried.clear();
    run.during(Duration.ofMinutes(3));
    assertThat(fixture.connections.tried).isEmpty();
    run.delete();
  }

  @Test
  void anEndpointOfTheUsersOwnIsNotTried() {
    DevCluster cluster = DockerFixture.cluster();
    cluster.getSpec().controlPlaneEndpoint = new APIEndpoint();
    cluster.getSpec().controlPlaneEndpoint.host = "api.example.org";
    provisioned(cluster, DockerFixture.template());
    assertThat(fixture.connections.tried).isEmpty();
  }

  private static void admit(ObjectNode sent, ObjectNode stored) {
    Admission.admit(Kinds.of(DevCluster.class), sent, Optional.of(stored), FieldValidation.STRICT);
  }

  private ProviderRun hidden() {
    ProviderRun run = run(DockerFixture.cluster(), DockerFixture.template());
    fixture.hideContainers(run);
    return run;
  }

  private ProviderRun published() {
    ProviderRun run = hidden();
    run.until("it is provisioned", () -> run.cluster().getProvisioned());
    return run;
  }

  private JsonNode inspect(ProviderRun run) {
    return fixture.call(run, engine -> engine.inspectContainer(DockerFixture.loadBalancer(run)));
  }

  private void stop(ProviderRun run) {
    fixture.call(run, engine -> engine.signalContainer(DockerFixture.loadBalancer(run), "SIGKILL"));
  }

  private void replace(ProviderRun run, int containers) {
    fixture.call(run, engine -> engine.removeContainer(DockerFixture.loadBalancer(run)));
    run.until(
        "there is a new one", () -> made("container") == containers && run.complaints().isEmpty());
  }
}

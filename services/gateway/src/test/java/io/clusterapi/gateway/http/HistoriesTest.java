package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.HistoryProtocol;
import io.clusterapi.http.serving.ExtraResource;
import io.clusterapi.model.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rights to the history. Its owner answers with the kinds that the gateway names. */
class HistoriesTest {
  private static final String ROOT = "/apis/cluster.x-k8s.io/v1beta2";
  private static final String DEMO = ROOT + "/namespaces/default/clusterhistories/demo";

  @TempDir static Path folder;
  private static HostServer host;
  private static GatewayServer gateway;
  private static GatewayClient aggregator;
  private static GatewayClient client;

  private static final class KindsEcho implements ExtraResource {
    @Override
    public boolean serves(ApiPath path) {
      return HistoryProtocol.isHistory(path);
    }

    @Override
    public void handle(Request request) {
      List<String> kinds = request.http().headers().getAll(HistoryProtocol.KINDS_HEADER);
      request
          .http()
          .response()
          .putHeader("Content-Type", "application/json")
          .end("{\"kind\":\"" + String.join(",", kinds) + "\"}\n");
    }
  }

  @BeforeAll
  static void start() throws IOException {
    Path proxy = Files.createDirectories(folder.resolve("proxy"));
    new TestCertificates(proxy).issue("aggregator", "CN=front-proxy-client");
    host = new HostServer(folder);
    host.trusts(HostServer.trust(proxy.resolve("ca.crt"), proxy.resolve("ca.crt")));
    gateway =
        new GatewayServer(
            Files.createDirectories(folder.resolve("gateway")),
            List.of(Owner.CLUSTER, Owner.MACHINE, Owner.CONTROLPLANE),
            Optional.empty(),
            Optional.of(host.settings()));
    gateway.service(Owner.CLUSTER).add(new KindsEcho());
    gateway.awaitHost();
    aggregator = GatewayClient.showing(gateway.url(), proxy, "aggregator");
    client = new GatewayClient(gateway);
  }

  @AfterAll
  static void stop() {
    aggregator.close();
    client.close();
    gateway.close();
    host.close();
  }

  @Test
  void aViewerReadsTheHistoryOfTheirNamespaceOnly() {
    assertThat(asViewer(DEMO + "/moment?at=1h").body().path("kind").asText().split(","))
        .contains("Machine.cluster.x-k8s.io", "KubeadmControlPlane.controlplane.cluster.x-k8s.io")
        .doesNotContain("Secret", "ConfigMap");
    assertThat(asViewer(DEMO.replace("default", "other")).code()).isEqualTo(403);
    assertThat(asViewer(ROOT + "/clusterhistories").code()).isEqualTo(403);
    assertThat(asViewer(ROOT + "/clusterhistories?watch=true").code()).isEqualTo(403);
  }

  @Test
  void theHostsRbacDecidesWhichKindsAUserSeesAndNoHeaderAddsOne() {
    host.allowed.addAll(
        List.of(
            "alice get clusterhistories default",
            "alice get clusters default",
            "alice list machines default"));

    GatewayClient.Reply reply =
        asHostUser("alice", HistoryProtocol.KINDS_HEADER, "MachineSet.cluster.x-k8s.io");

    assertThat(reply.body().path("kind").asText())
        .isEqualTo("Cluster.cluster.x-k8s.io,Machine.cluster.x-k8s.io");
  }

  @Test
  void theHistoryNeedsItsOwnRightAndThatToTheCluster() {
    host.allowed.addAll(List.of("bob get clusters default", "eve get clusterhistories default"));

    assertThat(asHostUser("bob", "Accept", "application/json").message())
        .contains("cannot get resource \"clusterhistories\"");
    assertThat(asHostUser("eve", "Accept", "application/json").message())
        .contains("cannot get resource \"clusters\"");
  }

  @Test
  void aWatchCarriesTheKindsToo() {
    List<JsonNode> lines =
        client.watch(
            ROOT + "/namespaces/default/clusterhistories?watch=1&fieldSelector=metadata.name=demo");

    await().until(() -> !lines.isEmpty());
    assertThat(lines.getFirst().path("kind").asText()).contains("Machine.cluster.x-k8s.io");
  }

  @Test
  void nobodyWritesTheHistory() {
    assertThat(client.send("DELETE", DEMO, GatewayClient.ADMIN, null).code()).isEqualTo(405);
  }

  private static GatewayClient.Reply asViewer(String path) {
    return client.send("GET", path, GatewayClient.VIEWER, null);
  }

  private static GatewayClient.Reply asHostUser(String user, String header, String value) {
    return aggregator.send("GET", DEMO, null, null, "X-Remote-User", user, header, value);
  }
}

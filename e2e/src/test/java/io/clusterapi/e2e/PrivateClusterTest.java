package io.clusterapi.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.embedded.test.TunnelProxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster that all services must reach through a proxy. */
@Tag("ci")
@Simulated
class PrivateClusterTest {
  private static final String SETTING = "capi.workload.allowed-proxies";

  @Test
  void aClusterGrowsAndShrinksThroughAnAllowedProxy() throws Exception {
    Path state = Files.createTempDirectory(Path.of("target"), "private-");
    try (TunnelProxy proxy = new TunnelProxy();
        Stack stack =
            Stack.start(
                state,
                List.of("aws"),
                Map.of(),
                options -> options.withServiceSettings(Map.of(SETTING, proxy.url("http"))))) {
      TestCluster cluster =
          new TestCluster(stack, "private", "private").apply(1, 0).awaitReady(1, 0);
      JsonNode kubeconfig = new YAMLMapper().readTree(cluster.kubeconfig());
      ObjectNode route = kubeconfig.withObject("/clusters/0/cluster");
      URI server = URI.create(route.get("server").asText());
      proxy.leadTo(server.getHost(), server.getPort());
      // No API server is at this address, so a direct call fails.
      route.put("server", proxy.url("https")).put("tls-server-name", "kubernetes");

      route.put("proxy-url", proxy.urlWithLogin("socks5"));
      store(stack, kubeconfig);
      cluster.scaleWorkers(1);
      cluster.await("the refusal", () -> cluster.cluster().toString().contains(SETTING));
      assertThat(cluster.cluster().toString() + cluster.machines()).doesNotContain("hunter2");
      assertThat(proxy.requested()).isEmpty();

      route.put("proxy-url", proxy.urlWithLogin("http"));
      store(stack, kubeconfig);
      cluster.scaleControlPlane(3);
      cluster.awaitReady(3, 1);
      cluster.scaleControlPlane(1);
      cluster.scaleWorkers(0);
      cluster.awaitReady(1, 0);

      try (Stream<Path> files = Files.walk(state)) {
        assertThat(files.filter(file -> file.toString().endsWith(".log")))
            .isNotEmpty()
            .allSatisfy(log -> assertThat(log).content().doesNotContain("hunter2"));
      }
    }
  }

  private static void store(Stack stack, JsonNode kubeconfig) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch
        .putObject("data")
        .put("value", Base64.getEncoder().encodeToString(kubeconfig.toString().getBytes(UTF_8)));
    stack.api().patch("v1", "Secret", "private", "private-kubeconfig", patch);
  }
}

package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Owner;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketWatchTest {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String DASHBOARD = "http://localhost:4466";

  @Test
  void eachEventIsOneMessageAndARefusalIsAPlainAnswer(@TempDir Path folder) {
    try (GatewayServer gateway = new GatewayServer(folder, List.of(Owner.CONTROLPLANE));
        GatewayClient client = new GatewayClient(gateway)) {
      List<JsonNode> events =
          client.watchBySocket(CONFIG_MAPS + "?watch=1", GatewayClient.ADMIN, DASHBOARD);
      List<String> texts = List.of("small", "größer".repeat(20_000), "last");

      for (String text : texts) {
        client.post(
            CONFIG_MAPS,
            "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: m%d}, data: {a: %s}}"
                .formatted(text.length(), text));
      }

      await().until(() -> events.size() == texts.size());
      assertThat(events).extracting(event -> event.at("/object/data/a").asText()).isEqualTo(texts);
      assertThatThrownBy(() ->
              client.watchBySocket(
                  CONFIG_MAPS + "?watch=1&labelSelector=!!", GatewayClient.ADMIN, DASHBOARD))
          .hasMessageContaining("400");
      assertThatThrownBy(() ->
              client.watchBySocket("/api/v1/secrets?watch=1", GatewayClient.VIEWER, DASHBOARD))
          .hasMessageContaining("403");
    }
  }
}

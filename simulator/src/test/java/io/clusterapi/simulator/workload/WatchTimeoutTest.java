package io.clusterapi.simulator.workload;

import static io.clusterapi.embedded.test.Patience.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A client resumes a watch at its last bookmark, and must miss no change. */
class WatchTimeoutTest extends OnWorkloadCluster {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final String WATCH =
      "api/v1/configmaps?watch=true&allowWatchBookmarks=true&timeoutSeconds=" + TIMEOUT.toSeconds();

  @Test
  void theLastBookmarkPassesNoChangeThatWasNotSent() throws Exception {
    HttpClient http = client.getHttpClient();
    HttpRequest request = http.newHttpRequestBuilder().uri(client.getMasterUrl() + WATCH).build();
    InputStream body = http.sendAsync(request, InputStream.class).get().body();
    try (BufferedReader events = new BufferedReader(new InputStreamReader(body, UTF_8))) {
      assertThat(events.readLine()).contains("ADDED");

      long written = writeWhileTheWatchEnds();

      List<String> rest = events.lines().toList();
      JsonNode last = new ObjectMapper().readTree(rest.getLast());
      assertThat(last.path("type").asText()).isEqualTo("BOOKMARK");
      assertThat(rest.stream().anyMatch(event -> event.contains("at-the-end")))
          .as("the change was sent")
          .isEqualTo(last.at("/object/metadata/resourceVersion").asLong() >= written);
    }
  }

  /** The store's lock keeps the server's timer waiting. Returns the revision of the change. */
  private long writeWhileTheWatchEnds() {
    ObjectStore store =
        cloud.clusters.find(cloud.clusters.clusters().getFirst().name()).orElseThrow().store();
    ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
    object.putObject("metadata").put("namespace", "default").put("name", "at-the-end");
    return store.exclusively(() -> {
      long due = System.nanoTime() + TIMEOUT.plusMillis(300).toNanos();
      await("the end of the watch").until(() -> System.nanoTime() - due > 0);
      return store.put(ObjectKey.core("configmaps", "default", "at-the-end"), object).revision();
    });
  }
}

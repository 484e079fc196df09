package io.clusterapi.http.serving;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With what a watch begins, and which parameters Kubernetes refuses together. */
class WatchOptionsTest {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

  private final ApiServer server = new ApiServer(Kinds.all());
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void aWatcherWhoWantsNoInitialEventsIsToldOnlyWhatHappens() throws Exception {
    create("before");
    HttpResponse<InputStream> response =
        send(
            "?watch=1&sendInitialEvents=false&resourceVersionMatch=NotOlderThan",
            HttpResponse.BodyHandlers.ofInputStream());
    create("after");

    try (BufferedReader events =
        new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
      JsonNode first = Mapper.json().readTree(events.readLine());
      assertThat(first.at("/object/metadata/name").asText()).isEqualTo("after");
    }
  }

  @Test
  void aServiceThatStopsEndsItsWatchesProperly() throws Exception {
    create("before");
    HttpResponse<InputStream> response =
        send("?watch=1", HttpResponse.BodyHandlers.ofInputStream());

    server.endWatches();

    try (InputStream events = response.body()) {
      assertThat(new String(events.readAllBytes(), StandardCharsets.UTF_8))
          .contains("before")
          .endsWith("}\n");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "watch=1&sendInitialEvents=true|sendInitialEvents requires setting resourceVersionMatch to NotOlderThan",
        "watch=1&sendInitialEvents=false|sendInitialEvents requires setting resourceVersionMatch to NotOlderThan",
        "watch=1&resourceVersionMatch=NotOlderThan|resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided",
        "watch=1&sendInitialEvents=1&resourceVersionMatch=Exact|Unsupported value: \"Exact\"",
        "sendInitialEvents=true|sendInitialEvents is forbidden for list",
        "resourceVersionMatch=NotOlderThan|resourceVersionMatch is forbidden unless resourceVersion is provided",
        "resourceVersion=0&resourceVersionMatch=Exact|is forbidden for resourceVersion \"0\"",
        "resourceVersion=1&resourceVersionMatch=Newest|Unsupported value: \"Newest\"",
      })
  void parametersThatDoNotFitTogetherAreRefusedInTheWordsOfKubernetes(String query, String words)
      throws Exception {
    HttpResponse<InputStream> answer = send("?" + query, HttpResponse.BodyHandlers.ofInputStream());

    assertThat(answer.statusCode()).isEqualTo(422);
    JsonNode status = Mapper.json().readTree(answer.body());
    assertThat(status.path("reason").asText()).isEqualTo("Invalid");
    assertThat(status.path("message").asText())
        .startsWith("ListOptions.meta.k8s.io \"\" is invalid: ")
        .contains(words);
  }

  private void create(String name) throws Exception {
    HttpRequest request =
        request("")
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"%s\"}}"
                        .formatted(name)))
            .build();
    assertThat(client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(201);
  }

  private <T> HttpResponse<T> send(String query, HttpResponse.BodyHandler<T> handler)
      throws Exception {
    return client.send(request(query).build(), handler);
  }

  private HttpRequest.Builder request(String query) {
    return HttpRequest.newBuilder(URI.create(server.url() + CONFIG_MAPS + query))
        .header("Authorization", "Bearer " + ApiServer.TOKEN)
        .header("Content-Type", "application/json");
  }
}

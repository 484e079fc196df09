package io.clusterapi.e2e.real;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;

/** The cloud of the {@link ToyProvider}: the simulator's MAAS. */
final class ToyCloud {
  private static final String KEY =
      "OAuth oauth_signature_method=\"PLAINTEXT\", oauth_consumer_key=\"simulated-consumer\","
          + " oauth_token=\"simulated-token\", oauth_signature=\"%%26simulated-secret\","
          + " oauth_nonce=\"1\", oauth_timestamp=\"%d\"";

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI simulator;

  ToyCloud(URI simulator) {
    this.simulator = simulator;
  }

  JsonNode call(String method, String path, Map<String, String> form)
      throws IOException, InterruptedException {
    String body =
        form.entrySet().stream()
            .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
            .collect(Collectors.joining("&"));
    HttpResponse<String> answer =
        http.send(
            HttpRequest.newBuilder(simulator.resolve("/MAAS/api/2.0/" + path))
                .header("Authorization", KEY.formatted(Instant.now().getEpochSecond()))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() >= 300) {
      throw new IOException(method + " " + path + ": " + answer.body());
    }
    return Mapper.json().readTree(answer.body());
  }
}

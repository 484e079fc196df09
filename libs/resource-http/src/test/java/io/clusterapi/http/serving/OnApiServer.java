package io.clusterapi.http.serving;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.embedded.test.DescribedAnswers;
import io.clusterapi.http.protocol.Discovery;
import io.clusterapi.http.protocol.OpenApi;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;

/** An API server over a store in memory, and a client that calls it over HTTP. */
abstract class OnApiServer {
  static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  static final String DEPLOYMENTS =
      "/apis/cluster.x-k8s.io/v1beta2/namespaces/default/machinedeployments";
  static final String DEPLOYMENT =
      """
      {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineDeployment",
       "metadata":{"name":"md"},
       "spec":{"clusterName":"demo","replicas":2,
         "template":{"spec":{"clusterName":"demo","version":"v1.35.0",
           "bootstrap":{"dataSecretName":"data"},
           "infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io",
             "kind":"AWSMachineTemplate","name":"t"}}}}}
      """;

  private static final DescribedAnswers DESCRIBED =
      new DescribedAnswers(
          new OpenApi(Kinds.all(), new Discovery(Kinds.all()).addEvents(), _ -> true).whole());

  final ApiServer server = new ApiServer(Kinds.all());
  final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** False after {@link #store}, whose objects fit no schema. */
  private boolean allAdmitted = true;

  record Reply(int code, JsonNode body, HttpResponse<?> response) {
    String text(String... path) {
      JsonNode node = body;
      for (String step : path) {
        node = node.path(step);
      }
      return node.asText();
    }
  }

  @AfterEach
  void stop() {
    server.close();
  }

  /** Stores an object with counters and without admission, and returns its collection's path. */
  String store(Kind kind, String metadata) {
    allAdmitted = false;
    String object =
        """
        {"apiVersion":"%s","kind":"%s","metadata":%s,
         "status":{"replicas":5,"readyReplicas":4,"availableReplicas":3,"upToDateReplicas":2}}
        """
            .formatted(kind.apiVersion(), kind.kind(), metadata);
    try {
      server
          .store()
          .create(kind, (ObjectNode) Mapper.json().readTree(object), List.of())
          .await()
          .indefinitely();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return "/%s/%s/namespaces/default/%s"
        .formatted(kind.group().isEmpty() ? "api" : "apis", kind.apiVersion(), kind.plural());
  }

  Reply merge(String path, String patch) {
    return send("PATCH", path, patch, "Content-Type", "application/merge-patch+json");
  }

  Reply apply(String path, String object) {
    return send("PATCH", path, object, "Content-Type", "application/apply-patch+yaml");
  }

  BufferedReader watch(String path) throws Exception {
    HttpResponse<InputStream> response =
        client.send(request("GET", path, null).build(), HttpResponse.BodyHandlers.ofInputStream());
    assertThat(response.statusCode()).isEqualTo(200);
    return new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
  }

  Reply send(String method, String path, String body, String... headers) {
    HttpResponse<String> response = sendAsync(method, path, body, headers).join();
    DESCRIBED.check(
        new DescribedAnswers.Exchange(
            method,
            path,
            response.request().headers().firstValue("Accept").orElse(null),
            response.statusCode(),
            response.headers().firstValue("Content-Type").orElse(null),
            allAdmitted ? response.body() : ""));
    try {
      return new Reply(response.statusCode(), Mapper.json().readTree(response.body()), response);
    } catch (IOException e) {
      throw new AssertionError("not JSON: " + response.body(), e);
    }
  }

  CompletableFuture<HttpResponse<String>> sendAsync(
      String method, String path, String body, String... headers) {
    HttpRequest.Builder request = request(method, path, body);
    if (headers.length > 0) {
      request.setHeader(headers[0], headers[1]);
    }
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  HttpRequest.Builder request(String method, String path, String body) {
    return HttpRequest.newBuilder(URI.create(server.url() + path))
        .header("Authorization", "Bearer " + ApiServer.TOKEN)
        .header("Content-Type", "application/json")
        .method(
            method,
            body == null
                ? HttpRequest.BodyPublishers.noBody()
                : HttpRequest.BodyPublishers.ofString(body));
  }

  static String configMap(String name, String value) {
    return "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"%s\"},\"data\":{\"value\":\"%s\"}}"
        .formatted(name, value);
  }
}

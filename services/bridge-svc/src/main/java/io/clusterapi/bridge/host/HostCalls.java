package io.clusterapi.bridge.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Sends requests to the host's API server, as the bridge's service account. */
@Singleton
public class HostCalls {
  public static final String JSON = "application/json";
  public static final String MERGE_PATCH = "application/merge-patch+json";

  private static final int MAX_MESSAGE = 1_000;

  /**
   * @param body an object or a {@code metav1.Status}
   */
  public record Reply(int code, JsonNode body) {
    public boolean ok() {
      return code < 300;
    }

    /**
     * The reason of a refusal. It names invalid fields without their values, which may be secret.
     */
    public String message() {
      String fields =
          body.at("/details/causes")
              .valueStream()
              .filter(cause -> cause.has("field"))
              .map(cause -> cause.path("field").asText() + ": " + cause.path("reason").asText())
              .collect(Collectors.joining(", "));
      String text = fields.isEmpty() ? body.path("message").asText("status " + code) : fields;
      return text.substring(0, Math.min(text.length(), MAX_MESSAGE));
    }

    @Override
    public String toString() {
      return "Reply " + code;
    }
  }

  private final KubernetesClient client;

  HostCalls(KubernetesClient client) {
    this.client = client;
  }

  public Uni<Reply> get(String path) {
    return send("GET", path, JSON, null);
  }

  /**
   * Sends a request, and returns the answer whatever its status is. Fails if there is no answer.
   *
   * @param body null for none
   */
  public Uni<Reply> send(String method, String path, String contentType, JsonNode body) {
    HttpRequest.Builder request =
        client
            .getHttpClient()
            .newHttpRequestBuilder()
            .uri(client.getMasterUrl().toString().replaceAll("/+$", "") + path)
            .timeout(client.getConfiguration().getRequestTimeout(), TimeUnit.MILLISECONDS)
            .header("Accept", JSON);
    if (body != null) {
      request.method(method, contentType, body.toString());
    }
    return Uni.createFrom()
        .completionStage(() -> client.getHttpClient().sendAsync(request.build(), byte[].class))
        .map(response -> new Reply(response.code(), parse(response.body())));
  }

  private static JsonNode parse(byte[] body) {
    try {
      return body == null ? MissingNode.getInstance() : Mapper.json().readTree(body);
    } catch (IOException _) {
      return MissingNode.getInstance();
    }
  }
}

package io.clusterapi.e2e.stack;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.local.AdminTls;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;

/**
 * The management API over HTTP as the administrator, for what a well-behaved client never sends.
 */
public final class RawApi {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final URI address;
  private final HttpClient client;

  public RawApi(LocalStack local) {
    this.address = local.address(Component.GATEWAY);
    this.client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            // A hundred handshakes at once take seconds on a busy machine.
            .connectTimeout(Settings.limit(Duration.ofSeconds(30)))
            .sslContext(AdminTls.context(local.pki()))
            .build();
  }

  /**
   * An answer.
   *
   * @param code the HTTP status
   * @param text the body as it came
   * @param retryAfter the header of that name
   */
  public record Answer(int code, String text, Optional<String> retryAfter) {
    /** The body as JSON; missing when it is none. */
    public JsonNode json() {
      try {
        return text.isBlank() ? MissingNode.getInstance() : JSON.readTree(text);
      } catch (JsonProcessingException _) {
        return MissingNode.getInstance();
      }
    }
  }

  public Answer get(String path) throws IOException, InterruptedException {
    return send("GET", path, "application/json", "");
  }

  public Answer getWithToken(String path, String token) throws IOException, InterruptedException {
    return send(
        HttpRequest.newBuilder(address.resolve(path))
            .header("Authorization", "Bearer " + token)
            .build());
  }

  /** A collection as the Table that kubectl prints. */
  public JsonNode table(String path) throws IOException, InterruptedException {
    return send("GET", path, "application/json", "", "application/json;as=Table;v=v1;g=meta.k8s.io")
        .json();
  }

  /** Deletes as {@code kubectl delete --force} does: a template goes even while it is in use. */
  public void forceDelete(String kind, String namespace, String name)
      throws IOException, InterruptedException {
    Kind known = Kinds.findByArgument(kind).orElseThrow();
    String path =
        "/apis/%s/namespaces/%s/%s/%s?gracePeriodSeconds=0"
            .formatted(known.apiVersion(), namespace, known.plural(), name);
    Answer answer = send("DELETE", path, "application/json", "");
    if (answer.code() != 200) {
      throw new AssertionError(answer.text());
    }
  }

  /** One request. */
  public Answer send(String method, String path, String contentType, String body)
      throws IOException, InterruptedException {
    return send(method, path, contentType, body, "application/json");
  }

  private Answer send(String method, String path, String contentType, String body, String accept)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(address.resolve(path))
            .timeout(Settings.limit(Duration.ofSeconds(60)))
            .header("Accept", accept)
            .header("Content-Type", contentType)
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
            .build();
    return send(request);
  }

  private Answer send(HttpRequest request) throws IOException, InterruptedException {
    var response = client.send(request, BodyHandlers.ofString());
    return new Answer(
        response.statusCode(), response.body(), response.headers().firstValue("Retry-After"));
  }
}

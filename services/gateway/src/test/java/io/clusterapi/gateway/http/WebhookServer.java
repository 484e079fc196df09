package io.clusterapi.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.gateway.api.Answer;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Webhooks on a free loopback port, each under its own path. */
final class WebhookServer implements AutoCloseable {
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final Map<String, Function<JsonNode, String>> webhooks = new ConcurrentHashMap<>();
  private final HttpServer server;
  private final String caBundle;

  WebhookServer(Path folder) throws IOException {
    TestCertificates authority = new TestCertificates(Files.createDirectories(folder));
    authority.issue("webhook", "CN=webhook");
    caBundle = Base64.getEncoder().encodeToString(Files.readAllBytes(authority.ca()));
    server =
        vertx
            .createHttpServer(
                new HttpServerOptions()
                    .setSsl(true)
                    .setKeyCertOptions(
                        new PemKeyCertOptions()
                            .setCertPath(folder + "/webhook.crt")
                            .setKeyPath(folder + "/webhook.key")))
            .requestHandler(request -> request.body().onSuccess(body -> answer(request, body)))
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  private void answer(HttpServerRequest http, Buffer body) {
    ObjectNode review = Answer.parse(200, body.getBytes(), List.of()).body();
    JsonNode request = review.remove("request");
    vertx
        .executeBlocking(() -> webhooks.get(http.path()).apply(request), false)
        .onFailure(_ -> http.response().setStatusCode(500).end())
        .onSuccess(response -> {
          if (response != null) {
            review.set("response", yaml(response).put("uid", request.path("uid").asText()));
            http.response().end(review.toString());
          }
        });
  }

  /**
   * Adds a webhook, and returns its {@code clientConfig}.
   *
   * @param webhook returns the response to a request in YAML; null to stay silent
   */
  String serve(Function<JsonNode, String> webhook) {
    String path = "/" + webhooks.size();
    webhooks.put(path, webhook);
    return "{url: 'https://127.0.0.1:%d%s', caBundle: %s}"
        .formatted(server.actualPort(), path, caBundle);
  }

  /** The response that allows a request with a JSON patch. */
  static String patching(String operations) {
    String json = yaml("operations: " + operations).path("operations").toString();
    return "{allowed: true, patchType: JSONPatch, patch: %s}"
        .formatted(Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8)));
  }

  static ObjectNode yaml(String text) {
    try {
      return (ObjectNode) new ObjectMapper(new YAMLFactory()).readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}

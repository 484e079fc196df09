package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.http.outbound.OutboundClient;
import io.clusterapi.loop.operation.Receipt;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.CloudCallLog;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Sends requests to Azure over one connection pool. */
public final class AzureHttp implements AutoCloseable {
  /**
   * Azure's answers contain two signed operation addresses of some 4 KB each. By default Vert.x
   * refuses answers with more than 8 KB of headers.
   */
  private static final int MOST_HEADERS = 64 * 1024;

  private static final String[] REQUEST_IDS = {"x-ms-request-id", "x-ms-correlation-request-id"};

  private final OutboundClient client;
  private final Duration timeout;

  public AzureHttp(Vertx vertx, Duration timeout, HttpClients outbound) {
    this(vertx, timeout, outbound, new HttpClientOptions());
  }

  /**
   * @param options trust settings for a test's own server
   */
  AzureHttp(Vertx vertx, Duration timeout, HttpClients outbound, HttpClientOptions options) {
    this.timeout = timeout;
    this.client =
        outbound.create(
            vertx,
            options
                .setConnectTimeout(5_000)
                .setKeepAlive(true)
                .setMaxHeaderSize(MOST_HEADERS)
                .setDecompressionSupported(true),
            new PoolOptions().setHttp1MaxSize(32));
  }

  /**
   * Sends a request, through the proxy that the environment names, and reads the answer.
   *
   * @param body null for none
   * @return fails with {@link ArmFailure} when Azure refuses
   */
  Uni<ArmAnswer> send(String method, String uri, Map<String, String> headers, String body) {
    return exchange(prepare(method, uri, headers), body).map(AzureHttp::read);
  }

  /**
   * Calls the instance metadata service, always directly: through a proxy, the proxy's own host
   * would answer.
   */
  Uni<ArmAnswer> getFromHost(String uri, Map<String, String> headers) {
    return exchange(prepare("GET", uri, headers).setProxyOptions(null), null).map(AzureHttp::read);
  }

  private RequestOptions prepare(String method, String uri, Map<String, String> headers) {
    RequestOptions options =
        client.prepare(HttpMethod.valueOf(method), URI.create(uri)).setTimeout(timeout.toMillis());
    headers.forEach(options::putHeader);
    return options;
  }

  private Uni<WholeAnswer> exchange(RequestOptions options, String body) {
    Buffer content = body == null ? null : Buffer.buffer(body);
    String action =
        options.getMethod() + " " + options.getHost() + options.getURI().split("\\?", 2)[0];
    return CloudCallLog.recordHttp(action, () -> client.send(options, content), REQUEST_IDS);
  }

  /** Reads the end of a blob at a signed address. Its failures do not contain the address. */
  Uni<String> readEnd(String blob, int mostBytes) {
    return readRange(blob, 0, 0)
        .map(first ->
            Long.parseLong(first.response().getHeader("Content-Range").replaceFirst(".*/", "")))
        .flatMap(size -> readRange(blob, Math.max(0, size - mostBytes), size - 1))
        .map(end -> end.body().toString(StandardCharsets.UTF_8))
        .onFailure(failure -> !(failure instanceof ArmFailure))
        .transform(failure ->
            new IllegalStateException(
                "The storage account cannot be read: "
                    + PlainWords.known(failure).orElse("its response is invalid")));
  }

  private Uni<WholeAnswer> readRange(String blob, long first, long last) {
    return Uni.createFrom()
        .<WholeAnswer>deferred(() ->
            exchange(prepare("GET", blob, Map.of("Range", "bytes=" + first + "-" + last)), null))
        .invoke(answer -> {
          if (answer.code() != 206) {
            throw refusal(answer, Mapper.json().createObjectNode());
          }
        });
  }

  private static ArmAnswer read(WholeAnswer answer) {
    ObjectNode body = tree(answer.body());
    if (answer.code() >= 400) {
      throw refusal(answer, body);
    }
    String operation = answer.response().getHeader("Azure-AsyncOperation");
    if (operation == null) {
      operation = answer.response().getHeader("Location");
    }
    return new ArmAnswer(answer.code(), body, operation == null ? "" : operation);
  }

  private static ObjectNode tree(Buffer body) {
    try {
      JsonNode tree = Mapper.json().readTree(body.toString(StandardCharsets.UTF_8));
      if (tree.isArray()) {
        // The Marketplace lists versions without the usual envelope.
        return Mapper.json().createObjectNode().set("value", tree);
      }
      return tree instanceof ObjectNode object ? object : Mapper.json().createObjectNode();
    } catch (JsonProcessingException _) {
      // The body is no JSON, for example a proxy's error page. The status still decides.
      return Mapper.json().createObjectNode();
    }
  }

  private static ArmFailure refusal(WholeAnswer answer, ObjectNode body) {
    // AKS does not wrap its own errors.
    JsonNode error = body.has("error") ? body.get("error") : body;
    boolean token = error.isTextual();
    String code = token ? error.asText() : error.path("code").asText("HTTP " + answer.code());
    String message =
        token
            ? body.path("error_description").asText()
            : error.path("message").asText("no message");
    return new ArmFailure(
        Receipt.of(answer.code(), answer.response()::getHeader, REQUEST_IDS),
        code,
        message,
        error.at("/details/0/target").asText(),
        seconds(answer.response().getHeader("Retry-After")));
  }

  private static Optional<Duration> seconds(String header) {
    try {
      return header == null
          ? Optional.empty()
          : Optional.of(Duration.ofSeconds(Long.parseLong(header.trim())));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    client.close();
  }
}

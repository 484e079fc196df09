package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.topology.plan.TopologyLabels;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Objects of other services, read and applied at their owner as any client of the API would. A
 * template may hold files with keys, so none of this travels on Kafka.
 */
@ApplicationScoped
class OwnerObjects {
  private static final long TIMEOUT_MILLIS = 10_000;

  private final Config config;
  private final Optional<String> tokenFile;
  private final HttpClient client;

  /**
   * @param config {@code capi.services.OWNER.url}
   * @param tokenFile {@code capi.internal.token-file}
   */
  OwnerObjects(
      Vertx vertx,
      InternalTls tls,
      Config config,
      @ConfigProperty(name = "capi.internal.token-file") Optional<String> tokenFile) {
    this.config = config;
    this.tokenFile = tokenFile;
    this.client =
        tls.client(
            vertx,
            new HttpClientOptions().setConnectTimeout(2_000).setKeepAlive(true),
            new PoolOptions().setHttp1MaxSize(16));
  }

  /** The object in a version that is served, or empty when there is none. */
  Uni<Optional<ObjectNode>> find(Kind kind, String version, String namespace, String name) {
    return send(HttpMethod.GET, kind, path(kind, version, namespace) + "/" + name, null)
        .map(reply -> reply.code() == 404 ? Optional.empty() : Optional.of(reply.expect(200)));
  }

  /** Objects with these labels, as they are stored. */
  Uni<List<ObjectNode>> list(Kind kind, String namespace, String labels) {
    String path =
        path(kind, kind.storageVersion(), namespace)
            + "?labelSelector="
            + URLEncoder.encode(labels, StandardCharsets.UTF_8);
    return send(HttpMethod.GET, kind, path, null)
        .map(
            reply -> {
              List<ObjectNode> items = new ArrayList<>();
              for (JsonNode item : reply.expect(200).path("items")) {
                ObjectNode object = (ObjectNode) item;
                object.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
                items.add(object);
              }
              return items;
            });
  }

  /** Applies the fields of an object and answers the whole. */
  Uni<ObjectNode> apply(Kind kind, ObjectNode object) {
    JsonNode metadata = object.path("metadata");
    String path =
        path(kind, kind.storageVersion(), metadata.path("namespace").asText())
            + "/"
            + metadata.path("name").asText()
            + "?force=true&fieldManager="
            + TopologyLabels.MANAGER;
    return send(HttpMethod.PATCH, kind, path, object).map(reply -> reply.expect(200, 201));
  }

  /** Asks for the deletion of an object; one that does not exist is deleted. */
  Uni<Void> delete(Kind kind, String namespace, String name) {
    return send(
            HttpMethod.DELETE,
            kind,
            path(kind, kind.storageVersion(), namespace) + "/" + name,
            null)
        .invoke(reply -> reply.expect(200, 202, 404))
        .replaceWithVoid();
  }

  @PreDestroy
  void close() {
    client.close();
  }

  private static String path(Kind kind, String version, String namespace) {
    return "/apis/"
        + kind.group()
        + "/"
        + version
        + "/namespaces/"
        + namespace
        + "/"
        + kind.plural();
  }

  private record Reply(String what, int code, Buffer body) {

    /**
     * What the owner will not take is not sent again until something changes. Anything else may
     * pass.
     */
    ObjectNode expect(int... codes) {
      for (int expected : codes) {
        if (code == expected) {
          return read(body);
        }
      }
      String message = read(body).path("message").asText("it answered " + code);
      if (code != 400 && code != 403 && code != 422) {
        throw OperationFailure.transientProblem("OwnerFailed", what + ": " + message, null);
      }
      String kind = what.split(" ", 2)[0].toLowerCase(Locale.ROOT);
      boolean named = message.toLowerCase(Locale.ROOT).startsWith(kind);
      throw OperationFailure.terminal("Refused", named ? message : what + ": " + message);
    }

    private static ObjectNode read(Buffer body) {
      try {
        return Mapper.json().readTree(body.getBytes()) instanceof ObjectNode object
            ? object
            : Mapper.json().createObjectNode();
      } catch (IOException e) {
        // Without the parser's message, which quotes the answer.
        throw OperationFailure.transientProblem("OwnerFailed", "an answer is not JSON", null);
      }
    }
  }

  private Uni<Reply> send(HttpMethod method, Kind kind, String path, ObjectNode body) {
    String name = path.replaceAll("\\?.*", "").replaceAll(".*/", "");
    String what = kind.kind() + (name.equals(kind.plural()) ? "s" : " " + name);
    String key = "capi.services." + kind.owner().name().toLowerCase(Locale.ROOT) + ".url";
    return Uni.createFrom()
        .completionStage(
            () -> {
              String base =
                  config
                      .getOptionalValue(key, String.class)
                      .orElseThrow(
                          () ->
                              OperationFailure.transientProblem(
                                  "OwnerUnknown",
                                  what + ": " + key + " is not set, so its owner is not known",
                                  null));
              RequestOptions options =
                  new RequestOptions()
                      .setMethod(method)
                      .setAbsoluteURI(base.replaceAll("/+$", "") + path)
                      .setTimeout(TIMEOUT_MILLIS)
                      .putHeader("Accept", "application/json")
                      .putHeader("Authorization", InternalToken.read(tokenFile).authorization())
                      .putHeader("X-Remote-User", "system:capi:topology");
              if (body != null) {
                options.putHeader("Content-Type", "application/apply-patch+yaml");
              }
              return WholeAnswer.of(
                      client, options, body == null ? null : Buffer.buffer(Mapper.toBytes(body)))
                  .toCompletionStage();
            })
        .map(answer -> new Reply(what, answer.code(), answer.body()))
        .onFailure(failure -> !(failure instanceof OperationFailure))
        .transform(
            failure ->
                OperationFailure.transientProblem(
                    "OwnerAway",
                    what + ": its owner does not answer: " + failure.getMessage(),
                    failure));
  }
}

package io.clusterapi.controlplane.operation.snapshot;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.clusterapi.loop.credential.CredentialChanges;
import io.clusterapi.loop.credential.Logins;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.testing.LoginsInMemory;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.ManualClock;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An S3 server answers with the error code that an access key's ID names. */
class RefusedKeyTest {
  private final Vertx vertx = Vertx.vertx();
  private final ManualClock clock = new ManualClock(Instant.parse("2030-01-01T00:00:00Z"));
  private final AtomicInteger requests = new AtomicInteger();
  private HttpServer server;
  private SnapshotStores stores;
  private volatile String keyId;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::answer);
    server.start();
    Logins logins = new Logins(new LoginsInMemory(), new CredentialChanges(), clock);
    stores =
        new SnapshotStores(
            resources(), vertx, logins, Optional.empty(), List.of("*"), CALL_TIMEOUT);
  }

  @AfterEach
  void stop() {
    server.stop(0);
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void storesShareThePausesOfARefusedKeyAndAnEditEndsThem() {
    keyId = "InvalidAccessKeyId";
    for (int second = 0; second < 180; second += 5) {
      OperationFailure failure = reach("store-" + second).orElseThrow();
      assertThat(failure.reason()).isEqualTo("CredentialsRefused");
      assertThat(failure)
          .hasMessageContainingAll("Secret team/s3", "403 InvalidAccessKeyId", "Correct");
      assertThat(OperationFailure.findAwaited(failure)).contains("Secret team/s3");
      clock.advance(Duration.ofSeconds(5));
    }
    assertThat(requests).hasValue(4);

    keyId = "right";
    assertThat(reach("main")).isEmpty();
  }

  @Test
  void aMissingRightIsNoRefusedKey() {
    keyId = "AccessDenied";
    for (int i = 0; i < 6; i++) {
      assertThat(reach("main").orElseThrow().reason()).isEqualTo("StoreUnavailable");
    }
    assertThat(requests).hasValue(6);
  }

  private Optional<OperationFailure> reach(String store) {
    try {
      stores.with("team", store, archive -> archive.ids("web")).await().atMost(PATIENCE);
      return Optional.empty();
    } catch (OperationFailure failure) {
      return Optional.of(failure);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    requests.incrementAndGet();
    String id = exchange.getRequestHeaders().getFirst("Authorization").split("[=/]", 3)[1];
    boolean right = id.equals("right");
    byte[] body =
        (right ? "<ListBucketResult/>" : "<Error><Code>" + id + "</Code></Error>").getBytes(UTF_8);
    exchange.sendResponseHeaders(right ? 200 : 403, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  /** Finds a store by any name, and its one Secret by a set of names. */
  private ResourceStore resources() {
    return (ResourceStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ResourceStore.class},
            (_, _, arguments) ->
                Uni.createFrom()
                    .item(
                        arguments[2] instanceof String
                            ? Optional.of(store())
                            : Map.of("s3", secret())));
  }

  private StoredResource store() {
    ObjectNode object = Mapper.json().createObjectNode();
    object.withObject("/spec/encryption").put("secretName", "s3");
    object
        .withObject("/spec/s3")
        .put("endpoint", "http://127.0.0.1:" + server.getAddress().getPort())
        .put("bucket", "etcd")
        .put("pathStyle", true)
        .put("secretName", "s3");
    return new StoredResource(null, "uid", "team", "main", "", 1, object);
  }

  private StoredResource secret() {
    Base64.Encoder base64 = Base64.getEncoder();
    ObjectNode object = Mapper.json().createObjectNode();
    object
        .putObject("data")
        .put("keys", base64.encodeToString(base64.encode(new byte[32])))
        .put("accessKeyID", base64.encodeToString(keyId.getBytes(UTF_8)))
        .put("secretAccessKey", base64.encodeToString("secret".getBytes(UTF_8)));
    return new StoredResource(null, "uid", "team", "s3", "", 1, object);
  }
}

package io.clusterapi.gateway.routing;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.CollectionListener;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.core.Cluster;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The owner of these tests lists one object, and then stays silent with an open connection. */
class OwnerWatchTest {
  private static final String LISTING =
      """
      {"type":"ADDED","object":{"metadata":{"namespace":"a","name":"b","resourceVersion":"7"}}}
      {"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"8","annotations":{"k8s.io/initial-events-end":"true"}}}}
      """;

  private final Vertx vertx = Vertx.vertx();
  private final List<String> queries = new CopyOnWriteArrayList<>();
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final AtomicBoolean failOnce = new AtomicBoolean();

  @AfterEach
  void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void aSilentWatchResumesAtItsVersion() {
    watch(Duration.ofMillis(100));

    await()
        .untilAsserted(
            () -> assertThat(queries).anyMatch(query -> query.endsWith("resourceVersion=8")));
    assertThat(events).containsExactly("a/b", "listed");
  }

  @Test
  void anEventThatTheListenerFailedOnComesAgain() {
    failOnce.set(true);

    watch(OwnerWatch.SILENCE);

    await().untilAsserted(() -> assertThat(events).containsExactly("a/b", "listed"));
  }

  private void watch(Duration silence) {
    int port =
        vertx
            .createHttpServer()
            .requestHandler(request -> {
              queries.add(request.query());
              boolean lists = request.query().contains("sendInitialEvents");
              request.response().setChunked(true).write(lists ? LISTING : "");
            })
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
    HttpClient client = vertx.createHttpClient();
    new OwnerWatch(
            vertx,
            Kinds.of(Cluster.class),
            address ->
                client
                    .request(HttpMethod.GET, port, "127.0.0.1", address)
                    .compose(request -> request.send().onSuccess(HttpClientResponse::pause)),
            silence,
            new Events())
        .start(vertx.getOrCreateContext());
  }

  private final class Events implements CollectionListener {
    @Override
    public void onChanged(ObjectNode object) {
      if (failOnce.getAndSet(false)) {
        throw new IllegalStateException("planned by the test");
      }
      events.add(CollectionListener.key(object));
    }

    @Override
    public void onDeleted(ObjectNode object) {
      events.add("deleted");
    }

    @Override
    public void onListed() {
      events.add("listed");
    }
  }
}

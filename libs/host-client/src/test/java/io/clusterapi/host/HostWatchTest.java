package io.clusterapi.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HostWatchTest implements HostWatch.Listener {
  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
  private final BlockingQueue<ServerWebSocket> sockets = new LinkedBlockingQueue<>();
  private final AtomicBoolean listenerFails = new AtomicBoolean();
  private volatile boolean tokenIsUnreadable;
  private volatile String stored = "old";
  private KubernetesClient client;
  private HostWatch watch;

  @BeforeEach
  void aWatchThatHasListed() throws Exception {
    int port =
        vertx
            .createHttpServer()
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .get()
            .actualPort();
    client =
        new KubernetesClientBuilder()
            .withHttpClientFactory(new VertxHttpClientFactory(vertx))
            .withConfig(
                new ConfigBuilder(Config.empty())
                    .withMasterUrl("http://127.0.0.1:" + port)
                    .withOauthTokenProvider(this::token)
                    .withRequestTimeout(600_000)
                    .withWatchReconnectInterval(10)
                    .build())
            .build();
    watch =
        new HostWatch(
            client
                .genericKubernetesResources(
                    new ResourceDefinitionContext.Builder()
                        .withGroup("example.org")
                        .withVersion("v1")
                        .withPlural("things")
                        .withKind("things")
                        .withNamespaced(false)
                        .build())
                .withLimit(100L),
            client.getKubernetesSerialization(),
            this);
    watch.start();
    assertThat(next(heard)).isEqualTo("changed old");
    assertThat(next(heard)).isEqualTo("listed");
  }

  @AfterEach
  void stop() throws Exception {
    watch.stop();
    client.close();
    vertx.close().toCompletionStage().toCompletableFuture().get();
  }

  @Test
  void aSoundInformerStays() throws Exception {
    for (int i = 0; i < 5; i++) {
      watch.check();
    }

    next(sockets).writeTextMessage(added("new"));

    assertThat(next(heard)).isEqualTo("changed new");
    assertThat(sockets).isEmpty();
  }

  @Test
  void anEventWhoseListenerFailedComesAgain() throws Exception {
    stored = "new";
    listenerFails.set(true);
    next(sockets).writeTextMessage(added("new"));
    assertThat(next(heard)).isEqualTo("failure");

    watch.check();

    assertThat(next(heard)).isEqualTo("changed new");
    assertThat(next(heard)).isEqualTo("deleted old");
  }

  /** The informer's next list throws on a timer's thread, where nobody catches it. */
  @Test
  void anInformerThatCouldNotBuildItsRequestIsReplaced() throws Exception {
    stored = "new";
    tokenIsUnreadable = true;
    next(sockets)
        .writeTextMessage(
            """
            {"type":"ERROR","object":{"apiVersion":"v1","kind":"Status","code":410}}\
            """);
    assertThat(next(heard)).isEqualTo("no token");

    watch.check();
    watch.check();

    assertThat(next(heard)).isEqualTo("changed new");
    assertThat(next(heard)).isEqualTo("deleted old");
  }

  private String token() {
    if (tokenIsUnreadable) {
      tokenIsUnreadable = false;
      heard.add("no token");
      throw new IllegalStateException("the token cannot be read");
    }
    return "t";
  }

  private void answer(HttpServerRequest request) {
    if ("true".equals(request.getParam("watch"))) {
      request.toWebSocket().onSuccess(sockets::add);
    } else {
      request
          .response()
          .end("{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[" + thing(stored) + "]}");
    }
  }

  private static String added(String name) {
    return "{\"type\":\"ADDED\",\"object\":" + thing(name) + "}";
  }

  private static String thing(String name) {
    return """
    {"apiVersion":"example.org/v1","kind":"Thing","metadata":{"name":"%s","resourceVersion":"1"}}\
    """
        .formatted(name);
  }

  private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    return queue.poll(3, TimeUnit.MINUTES);
  }

  @Override
  public void onChanged(ObjectNode object) {
    if (listenerFails.getAndSet(false)) {
      throw new IllegalStateException("a fault of the listener");
    }
    heard.add("changed " + object.at("/metadata/name").asText());
  }

  @Override
  public void onDeleted(ObjectNode object) {
    heard.add("deleted " + object.at("/metadata/name").asText());
  }

  @Override
  public void onListed() {
    heard.add("listed");
  }

  @Override
  public void onFailure(Throwable failure) {
    heard.add("failure");
  }
}

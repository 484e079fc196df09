package io.clusterapi.workload;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static io.clusterapi.workload.PatientSettings.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.workload.etcd.EtcdIdentity;
import io.clusterapi.workload.node.KnownNodes;
import io.clusterapi.workload.node.NodeObservation;
import io.clusterapi.workload.node.NodeWatch;
import io.netty.handler.codec.http2.Http2Error;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.impl.VertxWrapper;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a link costs the network: against a server that counts, over HTTP/2 and HTTP/1.1. */
class OneConnectionTest {

  private final Vertx vertx = Vertx.vertx();

  private final AtomicInteger connections = new AtomicInteger();
  private final Queue<HttpVersion> versions = new ConcurrentLinkedQueue<>();
  private final Map<String, HttpServerResponse> watches = new ConcurrentHashMap<>();
  private final Queue<Throwable> resets = new ConcurrentLinkedQueue<>();
  private final KnownNodes known = new KnownNodes();

  @AfterEach
  void stop() throws Exception {
    vertx
        .close()
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void requestsAndWatchesShareOneConnection() throws Exception {
    HttpServer server = serve(true);
    try (WorkloadClients clients = WorkloadClients.create(PATIENT);
        WorkloadConnection connection = clients.connect("ns/c1", kubeconfig(server));
        NodeWatch _ = follow(connection)) {
      assertThat(known.byName.values()).isEmpty();
      hearOf("n1");
      assertThat(connections).hasValue(1);
      assertThat(versions).containsOnly(HttpVersion.HTTP_2);
    }
  }

  @Test
  void aServerThatKnowsOnlyTheOlderProtocolIsFollowedToo() throws Exception {
    HttpServer server = serve(false);
    try (WorkloadClients clients = WorkloadClients.create(PATIENT);
        WorkloadConnection connection = clients.connect("ns/c1", kubeconfig(server));
        NodeWatch _ = follow(connection)) {
      assertThat(known.byName.values()).isEmpty();
      hearOf("n1");
      assertThat(connections).hasValueGreaterThan(1);
      assertThat(versions).containsOnly(HttpVersion.HTTP_1_1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWatchThatIsCutIsOpenedAgain(boolean http2) throws Exception {
    HttpServer server = serve(http2);
    try (WorkloadClients clients = WorkloadClients.create(PATIENT);
        WorkloadConnection connection = clients.connect("ns/c1", kubeconfig(server));
        NodeWatch _ = follow(connection)) {
      HttpServerResponse first = watches.get("nodes");
      first.reset(Http2Error.INTERNAL_ERROR.code());
      await().until(() -> watches.get("nodes") != first);
      hearOf("n2");
      assertThat(known.byName.values()).extracting(NodeObservation::name).contains("n2");
      assertThat(known.listings).hasValue(2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWatchThatEitherSideEndsIsNoOutage(boolean http2) throws Exception {
    HttpServer server = serve(http2);
    try (WorkloadClients clients = WorkloadClients.create(PATIENT);
        WorkloadConnection connection = clients.connect("ns/c1", kubeconfig(server))) {
      // The reset of a stream races with its cancellation, so one try seldom shows a fault.
      for (int i = 0; i < (http2 ? 15 : 1); i++) {
        follow(connection).close();
        watches.clear();
      }
      try (NodeWatch _ = follow(connection)) {
        watches.remove("nodes").end();
        await().until(() -> watches.containsKey("nodes"));
        hearOf("n1");

        assertThat(known.byName.values()).hasSize(1);
        assertThat(known.failures).isEmpty();
      }
    }
  }

  @Test
  void textOutsideAsciiArrivesWholeAlsoWhenAChunkEndsInsideACharacter() throws Exception {
    HttpServer server = serve(true);
    try (WorkloadClients clients = WorkloadClients.create(PATIENT);
        WorkloadConnection connection = clients.connect("ns/c1", kubeconfig(server));
        NodeWatch _ = follow(connection)) {
      String head =
          "{\"type\":\"ADDED\",\"object\":{\"apiVersion\":\"v1\",\"kind\":\"Node\",\"metadata\":"
              + "{\"name\":\"n1\",\"uid\":\"u\",\"resourceVersion\":\"2\",\"annotations\":{\"site\":\"Zürich ";
      Buffer event = Buffer.buffer(head + "😀\"}}}}\n");
      int cut = head.getBytes(StandardCharsets.UTF_8).length + 2;

      watches.get("nodes").write(event.getBuffer(0, cut));
      watches.get("nodes").write(event.getBuffer(cut, event.length()));
      hearOf("n2");

      assertThat(known.byName.values())
          .extracting(node -> node.annotations().get("site"))
          .contains("Zürich 😀");
    }
  }

  /** The client would log each reset of HTTP/2, and a reset of HTTP/1.1 closes the connection. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void probesOfAMissingConfigMapResetNoStream(boolean http2) throws Exception {
    HttpServer server = serve(http2);
    try (WorkloadClients clients = WorkloadClients.create(PATIENT);
        WorkloadConnection connection = clients.connect("ns/c1", kubeconfig(server))) {
      for (int i = 0; i < 3; i++) {
        assertThat(connection.probeConfigMap("missing").toCompletableFuture().join()).isEmpty();
      }

      assertThat(resets).isEmpty();
      assertThat(connections).hasValue(1);
    }
  }

  /** Each timer of a link costs a wake-up for each of thousands of clusters. */
  @Test
  void aClientHasNoTimerOfItsOwn() {
    List<Integer> cleanerPeriods = new CopyOnWriteArrayList<>();
    Vertx counting =
        new VertxWrapper((VertxInternal) vertx) {
          @Override
          public HttpClient createHttpClient(HttpClientOptions options) {
            cleanerPeriods.add(options.getPoolCleanerPeriod());
            return super.createHttpClient(options);
          }
        };

    new WorkloadClients(counting, ForkJoinPool.commonPool(), PATIENT)
        .connect("ns/c1", WorkloadApi.kubeconfig("https://localhost:1"))
        .close();

    assertThat(cleanerPeriods).containsExactly(0);
  }

  private NodeWatch follow(WorkloadConnection connection) throws Exception {
    connection.probe().toCompletableFuture().join();
    NodeWatch watch = connection.watchNodes(known);
    await().until(() -> watches.keySet().containsAll(List.of("pods", "nodes")));
    return watch;
  }

  private void hearOf(String node) {
    watches
        .get("nodes")
        .write(
            """
            {"type":"ADDED","object":{"apiVersion":"v1","kind":"Node","metadata":{"name":"%s","uid":"u-%s","resourceVersion":"2"}}}
            """
                .formatted(node, node));
    await().until(() -> known.byName.containsKey(node));
  }

  private HttpServer serve(boolean http2) throws Exception {
    EtcdIdentity identity = new TestAuthority("ca").issue("api");
    HttpServerOptions options =
        new HttpServerOptions()
            .setSsl(true)
            .setUseAlpn(http2)
            .setKeyCertOptions(
                new PemKeyCertOptions()
                    .setCertValue(Buffer.buffer(identity.certificate()))
                    .setKeyValue(Buffer.buffer(identity.key())));
    return vertx
        .createHttpServer(options)
        .connectionHandler(_ -> connections.incrementAndGet())
        .requestHandler(this::answer)
        .listen(0, "localhost")
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private void answer(HttpServerRequest request) {
    versions.add(request.version());
    String plural = request.path().substring(request.path().lastIndexOf('/') + 1);
    HttpServerResponse response = request.response().putHeader("Content-Type", "application/json");
    if (plural.isEmpty()) {
      response.end("{}");
    } else if (plural.equals("missing")) {
      answerNotFound(request);
    } else if ("true".equals(request.getParam("watch"))) {
      response.setChunked(true).writeHead();
      watches.put(plural, response);
    } else {
      response.end(
          """
          {"apiVersion":"v1","kind":"%s","metadata":{"resourceVersion":"1"},"items":[]}
          """
              .formatted(plural.equals("pods") ? "PodList" : "NodeList"));
    }
  }

  private void answerNotFound(HttpServerRequest request) {
    HttpServerResponse response =
        request.response().setStatusCode(404).setChunked(true).exceptionHandler(resets::add);
    // The client has seen the status when it answers the ping. On HTTP/1.1, there is no ping.
    response
        .write("{")
        .compose(_ -> request.connection().ping(Buffer.buffer(new byte[8])))
        .onComplete(_ -> response.end("}"));
  }

  private static String kubeconfig(HttpServer server) {
    return WorkloadApi.kubeconfig("https://localhost:" + server.actualPort());
  }
}

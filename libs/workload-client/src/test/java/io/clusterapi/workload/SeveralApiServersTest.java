package io.clusterapi.workload;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.test.TunnelProxy;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.etcd.EtcdIdentity;
import io.clusterapi.workload.node.KnownNodes;
import io.clusterapi.workload.node.NodeWatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramPacket;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An endpoint whose name has three addresses. The first refuses connections. The other two relay to
 * an API server until they lose power: then they keep their sockets open and send nothing.
 */
class SeveralApiServersTest {
  private static final String NAME = "api.c1.test";
  private static final String SECOND = "127.0.0.12";
  private static final String THIRD = "127.0.0.13";

  private final Vertx vertx = Vertx.vertx();
  private final ExecutorService executor = Executors.newCachedThreadPool();
  private final EtcdIdentity serving = new TestAuthority("ca").issue(NAME);
  private final Set<String> powerless = ConcurrentHashMap.newKeySet();
  private final List<String> webSocketHosts = new CopyOnWriteArrayList<>();
  private final List<HttpServerRequest> nodeWatches = new CopyOnWriteArrayList<>();
  private WorkloadClients clients;
  private int port;
  private final TunnelProxy proxy = new TunnelProxy();
  private String proxyUrl = "";

  @BeforeEach
  void start() throws Exception {
    HttpServerOptions tls =
        new HttpServerOptions()
            .setSsl(true)
            .setUseAlpn(true)
            .setKeyCertOptions(
                new PemKeyCertOptions()
                    .setCertValue(Buffer.buffer(serving.certificate()))
                    .setKeyValue(Buffer.buffer(serving.key())));
    port =
        get(vertx.createHttpServer(tls).requestHandler(this::answer).listen(0, "127.0.0.10"))
            .actualPort();
    NetClient upstream = vertx.createNetClient();
    for (String address : List.of(SECOND, THIRD)) {
      get(
          vertx
              .createNetServer()
              .connectHandler(socket -> relay(address, socket, upstream))
              .listen(port, address));
    }
    DatagramSocket dns = vertx.createDatagramSocket();
    get(dns.handler(question -> resolve(dns, question)).listen(0, "127.0.0.1"));
    clients =
        new WorkloadClients(
            vertx,
            executor,
            WorkloadSettings.defaults()
                .withAllowedProxies(List.of(proxy.url("http"), proxy.url("socks5")))
                .withDnsServers(List.of("127.0.0.1:" + dns.localAddress().port())));
  }

  @AfterEach
  void stop() throws Exception {
    proxy.close();
    executor.shutdownNow();
    get(vertx.close());
  }

  @Test
  void aRequestSkipsAnAddressThatRefusesAndAnAddressThatIsSilent() {
    powerless.add(SECOND);
    try (WorkloadConnection connection = connect(NAME)) {
      assertThat(connection.nodes().list()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "socks5"})
  void aProxyGetsTheNameAndCarriesWatchesAndPortForwards(String scheme) {
    powerless.addAll(List.of(SECOND, THIRD));
    proxy.leadTo("127.0.0.10", port);
    proxyUrl = proxy.urlWithLogin(scheme);
    try (WorkloadConnection connection = connect(NAME);
        NodeWatch _ = connection.watchNodes(new KnownNodes())) {
      await().until(() -> nodeWatches.size() == 1);
      assertThat(connection.nodes().list()).isEmpty();
      assertThatThrownBy(() -> connection.apiServerCertificate(6443).readExpiry("cp1"))
          .isInstanceOf(WorkloadException.class);
    }
    assertThat(webSocketHosts).as("a WebSocket, then SPDY").hasSize(2);
    assertThat(proxy.requested()).containsOnly(NAME + ":" + port);
    assertFails("other.c1.test", "is for another name");
  }

  @ParameterizedTest
  @CsvSource({"http, 403", "socks5, FORBIDDEN"})
  void aFailingProxyIsNamedWithoutItsPassword(String scheme, String answer) throws Exception {
    proxyUrl = proxy.urlWithLogin(scheme);
    assertFails(NAME, proxy.url(scheme) + " answered " + answer);

    proxyUrl = proxyUrl.replace("plane", "other");
    assertFails(NAME, proxy.url(scheme) + " rejects the credentials");

    proxy.close();
    assertFails(NAME, proxy.url(scheme) + " cannot be reached");
  }

  @Test
  void aPortForwardSkipsAnAddressThatRefusesAndKeepsTheName() {
    try (WorkloadConnection connection = connect(NAME)) {
      assertThatThrownBy(() -> connection.apiServerCertificate(6443).readExpiry("cp1"))
          .isInstanceOf(WorkloadException.class);

      assertThat(webSocketHosts).isNotEmpty().containsOnly(NAME + ":" + port);
    }
  }

  @Test
  void theCertificateMustHaveTheNameWhicheverAddressAnswers() {
    try (WorkloadConnection connection = connect("other.c1.test")) {
      assertThatThrownBy(() -> connection.nodes().list())
          .hasMessageContaining("is for another name than other.c1.test");
    }
  }

  @Test
  void anAddressThatIsNotInTheCertificateNeedsTheNameOfAllApiServers() {
    try (WorkloadConnection connection = connect(SECOND)) {
      assertThatThrownBy(() -> connection.nodes().list()).hasMessageContaining(SECOND);
    }
    try (WorkloadConnection connection = connect(SECOND, serving, "kubernetes")) {
      assertThat(connection.nodes().list()).isEmpty();
      assertThatThrownBy(() -> connection.apiServerCertificate(6443).readExpiry("cp1"))
          .isInstanceOf(WorkloadException.class);
      assertThat(webSocketHosts).isNotEmpty();
    }
  }

  @Test
  void theNameOfAllApiServersDoesNotReplaceTheAuthority() {
    EtcdIdentity other = new TestAuthority("other").issue(NAME);
    try (WorkloadConnection connection = connect(SECOND, other, "kubernetes")) {
      assertThatThrownBy(() -> connection.nodes().list())
          .hasMessageContaining("not signed by a trusted CA");
    }
  }

  @Test
  void anotherServerNameIsRefused() {
    assertThatThrownBy(() -> connect(SECOND, serving, NAME))
        .hasMessageContainingAll("cluster.tls-server-name is not allowed", "the name kubernetes");
  }

  @Test
  void aMissedPingMovesTheWatchToAnotherApiServer() throws Exception {
    powerless.add(THIRD);
    KnownNodes known = new KnownNodes();
    try (WorkloadConnection connection = connect(NAME);
        NodeWatch _ = connection.watchNodes(known)) {
      await().until(() -> nodeWatches.size() == 1);
      // Many, since an answer can overtake the thread that sent the ping.
      for (int i = 0; i < 2_000; i++) {
        assertThat(connection.ping().toCompletableFuture().get()).isFalse();
      }

      powerless.remove(THIRD);
      powerless.add(SECOND);

      assertThat(connection.ping().toCompletableFuture().get()).isTrue();
      await().until(() -> nodeWatches.size() == 2);
      nodeWatches
          .get(1)
          .response()
          .write(
              """
              {"type":"ADDED","object":{"apiVersion":"v1","kind":"Node","metadata":{"name":"n1","uid":"u","resourceVersion":"2"}}}
              """);
      await().until(() -> known.byName.size() == 1);
    }
  }

  @Test
  void theProbeAfterAMissedProbeUsesANewConnection() throws Exception {
    powerless.add(THIRD);
    try (WorkloadConnection connection = connect(NAME)) {
      connection.nodes().list();
      powerless.remove(THIRD);
      powerless.add(SECOND);

      assertThatThrownBy(() -> connection.probe().toCompletableFuture().get())
          .hasMessageContaining("no answer in time");

      connection.probe().toCompletableFuture().get();
    }
  }

  private void assertFails(String name, String message) {
    try (WorkloadConnection connection = connect(name)) {
      assertThatThrownBy(() -> connection.nodes().list())
          .hasMessageContaining(message)
          .satisfies(
              failure -> assertThat(Throwables.getStackTrace(failure)).doesNotContain("hunter2"));
    }
  }

  private WorkloadConnection connect(String name) {
    return connect(name, serving, "");
  }

  private WorkloadConnection connect(String name, EtcdIdentity trusted, String serverName) {
    String authority =
        Base64.getEncoder().encodeToString(trusted.authorities().getBytes(StandardCharsets.UTF_8));
    return clients.connect(
        "ns/c1",
        WorkloadApi.kubeconfig("https://" + name + ":" + port)
            .replace(
                "insecure-skip-tls-verify: true",
                "certificate-authority-data: %s, tls-server-name: '%s', proxy-url: '%s'"
                    .formatted(authority, serverName, proxyUrl)));
  }

  private void relay(String address, NetSocket client, NetClient upstream) {
    client.pause();
    upstream
        .connect(port, "127.0.0.10")
        .onSuccess(server -> {
          copy(address, server, client);
          copy(address, client, server);
          client.resume();
        });
  }

  private void copy(String address, NetSocket from, NetSocket to) {
    from.exceptionHandler(_ -> {});
    from.handler(bytes -> {
      if (!powerless.contains(address)) {
        to.write(bytes);
      }
    });
  }

  /** Answers every question of type A with the three addresses, and other types with none. */
  private static void resolve(DatagramSocket dns, DatagramPacket packet) {
    Buffer query = packet.data();
    int end = 12;
    while (query.getByte(end) != 0) {
      end += query.getByte(end) + 1;
    }
    int addresses = query.getShort(end + 1) == 1 ? 3 : 0;
    Buffer answer = query.getBuffer(0, end + 5);
    answer.setUnsignedShort(2, 0x8180).setUnsignedShort(6, addresses).setUnsignedShort(10, 0);
    for (int i = 0; i < addresses; i++) {
      answer.appendUnsignedShort(0xC00C).appendInt(0x00010001).appendInt(30).appendUnsignedShort(4);
      answer.appendBytes(new byte[] {127, 0, 0, (byte) (11 + i)});
    }
    dns.send(answer, packet.sender().port(), packet.sender().host());
  }

  private void answer(HttpServerRequest request) {
    request.response().putHeader("Content-Type", "application/json");
    if (request.path().endsWith("/portforward")) {
      webSocketHosts.add(request.getHeader("Host"));
      request.response().setStatusCode(403).end();
    } else if ("true".equals(request.getParam("watch"))) {
      request.response().setChunked(true).writeHead();
      if (request.path().endsWith("/nodes")) {
        nodeWatches.add(request);
      }
    } else {
      String kind =
          request.path().endsWith("/nodes")
              ? "NodeList"
              : request.path().endsWith("/pods") ? "PodList" : "Pod";
      request
          .response()
          .end(
              """
              {"apiVersion":"v1","kind":"%s","metadata":{"resourceVersion":"1"},"items":[]}
              """
                  .formatted(kind));
    }
  }

  private static <T> T get(Future<T> future) throws Exception {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}

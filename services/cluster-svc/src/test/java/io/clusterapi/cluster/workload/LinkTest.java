package io.clusterapi.cluster.workload;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.state.WorkloadWatchRequest;
import io.clusterapi.cluster.planning.state.WorkloadWatchRequest.Known;
import io.clusterapi.cluster.planning.workload.LinkObservation;
import io.clusterapi.cluster.planning.workload.NodesObservation;
import io.clusterapi.embedded.test.Patience;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.Observations;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.api.Timers;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.node.NodeObservation;
import io.clusterapi.workload.node.NodeWatch;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.lang.management.ThreadInfo;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A link to an API server of two Nodes, over plain HTTP. */
class LinkTest {
  /** Ends before the probe of a link at rest, which would also find a change. */
  private static final Duration SOON = Patience.limit(Duration.ofSeconds(20));

  private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
  private static final ProbePace PACE =
      new ProbePace(
          Duration.ofSeconds(10),
          Duration.ofSeconds(30),
          Duration.ofMinutes(1),
          5,
          Duration.ofSeconds(5));
  private static final ProbePace QUICK =
      new ProbePace(
          Duration.ofMillis(100),
          Duration.ofSeconds(30),
          Duration.ofMinutes(1),
          5,
          Duration.ofSeconds(5));
  private static final Known SETTLED = new Known(true, true, true, false);

  private final Vertx vertx = Vertx.vertx();
  private final ExecutorService workers = Executors.newFixedThreadPool(2);
  private final WorkloadClients clients =
      new WorkloadClients(vertx, workers, WorkloadSettings.defaults());
  private final AtomicInteger secretsRead = new AtomicInteger();
  private final List<Object> told = new CopyOnWriteArrayList<>();
  private final int port = freePort();
  private final AtomicInteger configAsked = new AtomicInteger();
  private final AtomicInteger probesToIgnore = new AtomicInteger();
  private volatile Secret kubeconfig = kubeconfig();
  private volatile boolean initialized;
  private volatile boolean secretOwnerDown;
  private volatile Instant now = NOW;
  private volatile HttpServerResponse nodeWatch;
  private volatile String lastAuthorization;
  private Link link;

  @AfterEach
  void stop() throws Exception {
    link.close();
    workers.shutdown();
    vertx
        .close()
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void whatIsStoredIsConfirmedTogetherWithTheNodes() throws Exception {
    listen();
    link = link(SETTLED);
    assertThat(secretsRead).hasValue(0);
    link.open();
    await().atMost(SOON).until(() -> told.size() >= 2);
    assertThat(told.get(0)).isEqualTo(new LinkObservation(true, "", NOW, true, false));
    assertThat(((NodesObservation) told.get(1)).nodes())
        .as("the first listing, in one piece")
        .extracting(NodeObservation::name)
        .containsExactlyInAnyOrder("n1", "n2");
    assertThat(secretsRead).hasValue(1);
  }

  /** The cluster comes back with another history: its etcd was restored or made anew. */
  @Test
  void nodesAreListedAgainAfterTheWatchWasCut() throws Exception {
    listen();
    link = link(SETTLED);
    link.open();
    await().atMost(SOON).until(() -> nodeWatch != null);
    nodeWatch.write(
        """
        {"type":"ADDED","object":{"apiVersion":"v1","kind":"Node","metadata":{"name":"lost","uid":"u","resourceVersion":"90"}}}
        """);
    await().atMost(SOON).until(() -> toldNodes().contains("lost"));

    nodeWatch.reset();

    await().atMost(SOON).until(() -> toldNodes().equals(List.of("n1", "n2")));
  }

  @Test
  void anOpenLinkTakesUpARenewedTokenWithoutABreak() throws Exception {
    listen();
    link = link(SETTLED);
    link.open();
    await().atMost(SOON).until(() -> nodeWatch != null && told.size() >= 2);
    HttpServerResponse first = nodeWatch;

    kubeconfig = kubeconfig("renewed");
    link.reload();

    await().atMost(SOON).until(() -> nodeWatch != first);
    assertThat(lastAuthorization).isEqualTo("Bearer renewed");
    assertThat(told)
        .filteredOn(LinkObservation.class::isInstance)
        .containsExactly(new LinkObservation(true, "", NOW, true, false));
  }

  private List<String> toldNodes() {
    return told.stream()
        .filter(NodesObservation.class::isInstance)
        .map(seen -> ((NodesObservation) seen).nodes())
        .reduce(List.of(), (_, later) -> later)
        .stream()
        .map(NodeObservation::name)
        .sorted()
        .toList();
  }

  /** All services restart in turn, and controlplane-svc keeps the kubeconfig. */
  @Test
  void aRestartOfTheSecretsOwnerIsNoFailureOfTheCluster() throws Exception {
    listen();
    secretOwnerDown = true;
    link = link(SETTLED);
    link.open();
    await().atMost(SOON).until(() -> secretsRead.get() >= 3);
    assertThat(told).isEmpty();

    secretOwnerDown = false;

    await()
        .atMost(SOON)
        .until(() -> told.contains(new LinkObservation(true, "", NOW, true, false)));
  }

  @Test
  void aKubeconfigThatStaysUnreadableIsReported() {
    secretOwnerDown = true;
    link = link(SETTLED);
    link.open();

    now = NOW.plus(Duration.ofMinutes(6));

    await()
        .atMost(SOON)
        .until(() ->
            told.contains(
                new LinkObservation(false, "its owner does not answer", NOW, true, false)));
  }

  @Test
  void theWaitForItsTurnDoesNotUseUpTheTimeForTheSecretsOwner() {
    secretOwnerDown = true;
    link = link(SETTLED);
    now = NOW.plus(Duration.ofMinutes(6));

    link.open();

    await().atMost(SOON).until(() -> secretsRead.get() >= 3);
    assertThat(told).isEmpty();
  }

  @Test
  void oneSlowAnswerAfterARestartIsNoLostCluster() throws Exception {
    probesToIgnore.set(1);
    listen();
    link = link(SETTLED);

    link.open();

    await().atMost(SOON).until(() -> !told.isEmpty());
    assertThat(told.getFirst()).isEqualTo(new LinkObservation(true, "", NOW, true, false));
  }

  @Test
  void aClusterThatDiedMeanwhileAnsweredLastWhenTheServiceBegan() {
    link = link(SETTLED);
    link.open();
    await().atMost(SOON).until(() -> !told.isEmpty());
    assertThat((LinkObservation) told.getFirst())
        .satisfies(observation -> {
          assertThat(observation.connected()).isFalse();
          assertThat(observation.lastProbeSuccess()).isEqualTo(NOW);
          assertThat(observation.message()).contains("cannot reach the API server");
        });
  }

  @Test
  void anApiServerThatIsBeingMadeIsAskedAgainWithTheSameKubeconfig() throws Exception {
    link = link(Known.NOTHING);
    link.open();
    await().atMost(SOON).until(() -> !told.isEmpty());
    assertThat(((LinkObservation) told.getFirst()).lastProbeSuccess()).isNull();
    listen();
    await().atMost(SOON).until(() -> told.stream().anyMatch(NodesObservation.class::isInstance));
    assertThat(told).contains(new LinkObservation(true, "", NOW, false, false));
    assertThat(secretsRead).hasValue(1);
  }

  @Test
  void whoTellsOfANodeHoldsNothingThatClosingTheLinkWaitsFor() throws Exception {
    listen();
    link = link(Known.NOTHING);
    link.open();
    await().atMost(SOON).until(() -> told.stream().anyMatch(NodesObservation.class::isInstance));
    await().atMost(SOON).until(() -> nodeWatch != null);
    Link opened = link;
    synchronized (opened) {
      // As while it is given up or closed, which ends the watch and for that needs its monitor.
      nodeWatch.write(
          """
          {"type":"MODIFIED","object":{"apiVersion":"v1","kind":"Node","metadata":
           {"name":"n1","uid":"u1","resourceVersion":"2","labels":{"a":"b"}}}}
          """
              .replace("\n", "")
              .concat("\n"));
      ThreadInfo teller = await().atMost(SOON).until(this::waitsForTheLink, Objects::nonNull);
      assertThat(teller.getLockedMonitors())
          .extracting(MonitorInfo::getClassName)
          .doesNotContain(NodeWatch.class.getName());
    }
  }

  @Test
  void kubeadmsFirstInitIsNoticedThoughItWasAskedForInVainAtTheLastChangeOfANode()
      throws Exception {
    listen();
    link = link(Known.NOTHING, QUICK);
    link.open();
    await().atMost(SOON).until(() -> told.stream().anyMatch(NodesObservation.class::isInstance));
    await().atMost(SOON).until(() -> configAsked.get() >= 2);
    // From now on no Node changes: its network comes by a ClusterResourceSet, which waits for this.
    initialized = true;
    await()
        .atMost(SOON)
        .until(() -> told.contains(new LinkObservation(true, "", NOW, true, false)));
  }

  @Test
  void aLinkThatFailedInAWayNobodyExpectedIsOpenedAgain() throws Exception {
    listen();
    kubeconfig = new SecretBuilder().withData(Map.of("value", "no base64!")).build();
    link = link(Known.NOTHING);
    link.open();
    await().atMost(SOON).until(() -> !told.isEmpty());
    assertThat(((LinkObservation) told.getFirst()).message())
        .contains("cannot stay connected", "fault ID");
    kubeconfig = kubeconfig();
    await().atMost(SOON).until(() -> told.stream().anyMatch(NodesObservation.class::isInstance));
  }

  private ThreadInfo waitsForTheLink() {
    return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(true, false))
        .filter(thread -> thread.getThreadState() == Thread.State.BLOCKED)
        .filter(thread ->
            thread.getLockInfo() != null
                && thread.getLockInfo().getIdentityHashCode() == System.identityHashCode(link))
        .findFirst()
        .orElse(null);
  }

  private Link link(Known known) {
    return link(known, PACE);
  }

  private Link link(Known known, ProbePace pace) {
    return new Link(
        new ClusterKey("default", "c1"),
        "uid-c1",
        new WorkloadWatchRequest("c1-kubeconfig", "127.0.0.1:" + port, known),
        new ServiceClient(
            vertx, new InternalTls(_ -> Optional.empty()), _ -> Optional.empty(), null) {
          @Override
          public Uni<Optional<Secret>> secret(String namespace, String name) {
            secretsRead.incrementAndGet();
            if (secretOwnerDown) {
              return Uni.createFrom()
                  .failure(new IllegalStateException("its owner does not answer"));
            }
            return Uni.createFrom().item(Optional.of(kubeconfig));
          }
        },
        clients,
        workers,
        Timers.of(vertx),
        ((InstantSource) () -> now).withZone(ZoneOffset.UTC),
        new Observations(null) {
          @Override
          public void deliver(ClusterKey clusterKey, String key, Object observation) {
            told.add(observation);
          }
        },
        _ -> {},
        pace);
  }

  private Secret kubeconfig() {
    return kubeconfig("t");
  }

  private Secret kubeconfig(String token) {
    String text =
        """
        apiVersion: v1
        kind: Config
        current-context: c1
        contexts: [{name: c1, context: {cluster: c1, user: c1-admin}}]
        clusters: [{name: c1, cluster: {server: "http://127.0.0.1:%d"}}]
        users: [{name: c1-admin, user: {token: %s}}]
        """
            .formatted(port, token);
    return new SecretBuilder()
        .withData(
            Map.of(
                "value", Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))))
        .build();
  }

  private void listen() throws Exception {
    vertx
        .createHttpServer()
        .requestHandler(this::answer)
        .listen(port, "127.0.0.1")
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private void answer(HttpServerRequest request) {
    HttpServerResponse response = request.response().putHeader("Content-Type", "application/json");
    if ("true".equals(request.getParam("watch"))) {
      response.setChunked(true).writeHead();
      if (request.path().endsWith("/nodes")) {
        lastAuthorization = request.getHeader("Authorization");
        nodeWatch = response;
      }
    } else if (request.path().endsWith("/nodes")) {
      response.end(
          """
          {"apiVersion":"v1","kind":"NodeList","metadata":{"resourceVersion":"1"},"items":[
           {"apiVersion":"v1","kind":"Node","metadata":{"name":"n1","uid":"u1","resourceVersion":"1"}},
           {"apiVersion":"v1","kind":"Node","metadata":{"name":"n2","uid":"u2","resourceVersion":"1"}}]}
          """);
    } else if (request.path().endsWith("/pods")) {
      response.end(
          """
          {"apiVersion":"v1","kind":"PodList","metadata":{"resourceVersion":"1"},"items":[]}
          """);
    } else if (request.path().equals("/")) {
      if (probesToIgnore.getAndDecrement() <= 0) {
        response.end("{}");
      }
    } else if (request.path().endsWith("/configmaps/kubeadm-config")
        && configAsked.incrementAndGet() > 0
        && initialized) {
      response.end("{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{}}");
    } else {
      response.setStatusCode(404).end("{\"kind\":\"Status\",\"code\":404}");
    }
  }

  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

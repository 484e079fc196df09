package io.clusterapi.cluster.check;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.check.CheckRequest;
import io.clusterapi.cluster.planning.check.CheckResult;
import io.clusterapi.cluster.planning.check.CheckResult.Finding;
import io.clusterapi.model.check.CheckRule;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.Timers;
import io.clusterapi.workload.api.WorkloadSettings;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The watches of a check against an API server with one Pod, over plain HTTP. */
class CheckWatchesTest {
  private static final String DISCOVERY =
      """
      {"resources":[{"name":"pods/status","kind":"Pod","namespaced":true},
        {"name":"pods","kind":"Pod","namespaced":true},
        {"name":"nodes","kind":"Node","namespaced":false},
        {"name":"secrets","kind":"Alias","namespaced":true}]}
      """;
  private static final String KUBECONFIG =
      """
      current-context: c
      contexts: [{name: c, context: {cluster: c, user: u}}]
      clusters: [{name: c, cluster: {server: "http://127.0.0.1:%d"}}]
      users: [{name: u, user: {token: t}}]
      """;

  private final Vertx vertx = Vertx.vertx();
  private final ExecutorService workers = Executors.newFixedThreadPool(2);
  private final List<String> lists = new CopyOnWriteArrayList<>();
  private final CheckWatches watches =
      new CheckWatches(
          new CheckWatches.Tools(workers, Timers.of(vertx), Clock.systemUTC()), this::receive);
  private WorkloadConnection connection;
  private volatile CheckResult result;
  private volatile HttpServerResponse watch;
  private volatile boolean healthy = true;
  private volatile boolean forbidden;

  @BeforeEach
  void connect() throws Exception {
    int port =
        vertx
            .createHttpServer()
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .get()
            .actualPort();
    connection =
        new WorkloadClients(vertx, workers, WorkloadSettings.defaults())
            .connect("default/c1", KUBECONFIG.formatted(port));
    watches.connect(connection.anyObjects());
  }

  @AfterEach
  void stop() throws Exception {
    watches.disconnect();
    connection.close();
    vertx.close().toCompletionStage().toCompletableFuture().get();
    workers.shutdown();
  }

  @Test
  void aChangeArrivesThroughTheWatchWithoutAnotherList() {
    awaitPassing();
    watch.write("{\"type\":\"MODIFIED\",\"object\":" + pod(false) + "}\n");

    assertThat(awaitFinding().message()).isEqualTo("the expression is false for Pod a/p");
    assertThat(lists).containsExactly("/api/v1/namespaces/a/pods?labelSelector=app%3Dweb&limit=50");
  }

  @Test
  void aRequestForAFreshResultFindsWhatASilentWatchHasMissed() {
    awaitPassing();
    healthy = false;
    Instant after = Instant.now();

    watches.request(new CheckRequest(result.rules(), after));

    assertThat(awaitFinding().known()).isTrue();
    assertThat(result.readAt()).isAfterOrEqualTo(after);
  }

  @Test
  void aWatchThatCannotBeRestoredIsUnknownAndQuotesNoAnswer() {
    awaitPassing();
    forbidden = true;
    watch.reset();

    Finding finding = awaitFinding();
    assertThat(finding.known()).isFalse();
    assertThat(finding.message()).contains("is not allowed to list").doesNotContain("hunter2");
  }

  @Test
  void aLostConnectionIsUnknown() {
    awaitPassing();
    watches.disconnect();
    watches.reportLoss();
    assertThat(awaitFinding().message()).contains("no connection");
  }

  @ParameterizedTest
  @CsvSource({
    "Alias, is not allowed to read Secrets",
    "Node, is cluster-scoped",
    "Other, does not serve"
  })
  void anUnusableRuleListsNothing(String kind, String message) {
    request(kind);
    assertThat(awaitFinding().message()).contains(message);
    assertThat(lists).isEmpty();
  }

  private void receive(CheckResult next) {
    result = next;
  }

  private void request(String kind) {
    CheckRule rule =
        new CheckRule(
            "web", 0, "v1", kind, "a", "", "app=web", 1, "object.ok", Duration.ZERO, null);
    watches.request(new CheckRequest(List.of(rule), null));
  }

  private void awaitPassing() {
    request("Pod");
    await().until(() -> result != null && watch != null);
    assertThat(result.findings()).isEmpty();
  }

  private Finding awaitFinding() {
    await().until(() -> result != null && !result.findings().isEmpty());
    return result.findings().getFirst();
  }

  private void answer(HttpServerRequest request) {
    HttpServerResponse response = request.response().putHeader("Content-Type", "application/json");
    if (request.path().equals("/api/v1")) {
      response.end(DISCOVERY);
    } else if (forbidden) {
      response.setStatusCode(403).end("{\"kind\":\"Status\",\"code\":403,\"message\":\"hunter2\"}");
    } else if ("true".equals(request.getParam("watch"))) {
      response.setChunked(true).write("\n");
      watch = response;
    } else {
      lists.add(request.uri());
      response.end("{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[" + pod(healthy) + "]}");
    }
  }

  private static String pod(boolean ok) {
    return "{\"metadata\":{\"namespace\":\"a\",\"name\":\"p\",\"resourceVersion\":\"2\"},\"ok\":%s}"
        .formatted(ok);
  }
}

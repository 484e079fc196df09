package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiMetricsTest {
  private static final String SECRETS = "/api/v1/namespaces/team/secrets";

  private final MeterRegistry metrics = new SimpleMeterRegistry();
  private final Vertx vertx = Vertx.vertx();
  private final AtomicBoolean arrived = new AtomicBoolean();
  private int port;

  @BeforeEach
  void start() {
    Router router = Router.router(vertx);
    router.route().handler(this::answer);
    new ApiMetrics(metrics).mount(router);
    port =
        vertx
            .createHttpServer()
            .requestHandler(router)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
  }

  @AfterEach
  void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @ParameterizedTest
  @CsvSource({
    "GET " + SECRETS + ", 200, list 2xx",
    "GET " + SECRETS + "?watch=false, 403, list 403",
    "GET " + SECRETS + "?watch=1, stream, watch 2xx",
    "GET " + SECRETS + "?watch=1, 410, watch 4xx",
    "GET /apis/any/v9/things/x, 404, get 4xx",
    "POST " + SECRETS + ", 503, create 5xx",
    "POST /apis/clusterctl.cluster.x-k8s.io/v1alpha3/namespaces/a/plans, 429, other 429",
    "PURGE " + SECRETS + ", 405, other 4xx",
    "GET /api/v1/a%00, 400, other 4xx",
    "GET /api, 401, other 401",
    "GET /openapi/v2, 304, other 3xx"
  })
  void aRequestCountsOnceInASeriesThatExistedBefore(String request, String answer, String series)
      throws IOException {
    int before = metrics.getMeters().size();
    assertThat(counted()).isEmpty();

    try (Socket _ = send(request, answer)) {
      await().untilAsserted(() -> assertThat(counted()).containsExactly(series + " 1.0"));
    }

    assertThat(metrics.getMeters()).hasSize(before);
  }

  @ParameterizedTest
  @CsvSource({"never", "stream"})
  void aListWhoseClientGivesUpIsTimedAndNoSuccess(String answer) throws IOException {
    try (Socket _ = send("GET " + SECRETS, answer)) {
      await().untilTrue(arrived);
    }

    await()
        .until(() ->
            metrics.get("capi.api.request.duration").tag("verb", "list").timer().count() == 1);
    assertThat(counted()).containsExactly("list aborted 1.0");
  }

  private void answer(RoutingContext context) {
    // The gateway's own handlers replace this one, too.
    context.response().closeHandler(_ -> {});
    String wanted = context.request().getHeader("Answer");
    switch (wanted) {
      case "never" -> {}
      case "stream" -> context.response().setChunked(true).write("{");
      default -> context.response().setStatusCode(Integer.parseInt(wanted)).end();
    }
    arrived.set(true);
  }

  private Socket send(String request, String answer) throws IOException {
    Socket socket = new Socket("127.0.0.1", port);
    socket
        .getOutputStream()
        .write(
            (request + " HTTP/1.1\r\nHost: test\r\nAnswer: " + answer + "\r\n\r\n")
                .getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  private List<String> counted() {
    return metrics.get("capi.api.requests").counters().stream()
        .filter(one -> one.count() > 0)
        .map(one ->
            one.getId().getTag("verb") + " " + one.getId().getTag("code") + " " + one.count())
        .toList();
  }
}

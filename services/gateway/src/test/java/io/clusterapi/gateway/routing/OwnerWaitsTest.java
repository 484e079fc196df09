package io.clusterapi.gateway.routing;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.Patience;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a request may go to its owner, and to which of its addresses. */
class OwnerWaitsTest {
  private static final InternalTls NO_TLS = new InternalTls(_ -> Optional.empty());
  private static final InternalToken TOKEN = InternalToken.of("a-token-for-tests-only");

  private final Vertx vertx = Vertx.vertx();
  private final AtomicInteger probes = new AtomicInteger();

  @AfterEach
  void stop() {
    finish(vertx.close());
  }

  @Test
  void oneProbeAsksForAllRequestsAndThoseBeyondTheRoomAreRefused() {
    List<Promise<Void>> asked = new CopyOnWriteArrayList<>();
    OwnerWaits waits =
        new OwnerWaits(
            vertx,
            (_, _) -> {
              Promise<Void> answer = Promise.promise();
              asked.add(answer);
              return answer.future();
            },
            () -> 0);
    Future<Void> first = waits.await(Owner.MACHINE, caller("a"));
    asked.get(0).fail("refused");

    List<Future<Void>> storm =
        IntStream.range(0, 1_500).mapToObj(_ -> waits.await(Owner.MACHINE, caller("b"))).toList();
    Future<Void> last = waits.await(Owner.MACHINE, caller("c"));
    assertThat(waits.waiting()).isEqualTo(1_000);
    await().until(() -> asked.size() == 2);
    asked.get(1).complete();

    finish(Future.all(first, last));
    await().until(() -> storm.stream().allMatch(Future::isComplete));
    assertThat(storm).filteredOn(Future::succeeded).hasSize(998);
    assertThat(asked).hasSize(2);
  }

  @Test
  void aConnectionThatDiesAndAProcessThatDoesNotLeadGetOnlyProbes() {
    String url =
        listen(request -> {
          switch (probes.incrementAndGet()) {
            case 2 -> request.connection().close();
            case 3 -> request.response().setStatusCode(503).putHeader("Retry-After", "1").end();
            default -> request.response().setStatusCode(404).end();
          }
        });
    OwnerWaits waits = new Forwarding(vertx, NO_TLS, owners(url), TOKEN).waits();
    finish(waits.await(Owner.MACHINE, caller("a")));

    finish(waits.await(Owner.MACHINE, caller("a")));

    assertThat(probes).hasValue(4);
  }

  @Test
  void aLongOutageOfTheDatabaseIsNoRestart() {
    String url = listen(request -> request.response().setStatusCode(503).end());
    OwnerWaits waits = new Forwarding(vertx, NO_TLS, owners(url), TOKEN).waits();

    assertThat(waits.await(Owner.MACHINE, caller("a")).toCompletionStage())
        .succeedsWithin(Patience.limit(Duration.ofSeconds(30)));
  }

  @Test
  void anyReplicaThatAnswersIsUsed() {
    String live = listen(request -> request.response().end("{}"));
    HttpServer ended =
        finish(vertx.createHttpServer().requestHandler(_ -> {}).listen(0, "127.0.0.1"));
    String both = "http://127.0.0.1:" + ended.actualPort() + ", " + live;
    finish(ended.close());

    Owners forWrites = owners(both);
    finish(
        new Forwarding(vertx, NO_TLS, forWrites, TOKEN).waits().await(Owner.MACHINE, caller("a")));
    assertThat(forWrites.of(Owner.MACHINE)).hasToString(live);

    Owners forLists = owners(both);
    finish(new Forwarding(vertx, NO_TLS, forLists, TOKEN).chooseReplica(Owner.MACHINE));
    assertThat(forLists.of(Owner.MACHINE)).hasToString(live);

    OwnerClient calls = new OwnerClient(vertx, NO_TLS, owners(both), TOKEN);
    assertThat(finish(calls.send(Owner.MACHINE, HttpMethod.POST, "/", null, null, "a")).code())
        .isEqualTo(200);
  }

  @Test
  void aCallThatMayHaveArrivedGoesToNoOtherReplica() {
    String dying = listen(request -> request.connection().close());
    String live = listen(request -> request.response().end("" + probes.incrementAndGet()));
    OwnerClient calls = new OwnerClient(vertx, NO_TLS, owners(dying + "," + live), TOKEN);

    assertThat(finish(calls.send(Owner.MACHINE, HttpMethod.POST, "/", null, null, "a")).code())
        .isEqualTo(503);
    assertThat(probes).hasValue(0);
  }

  private static Owners owners(String urls) {
    return new Owners(Map.of(Owner.MACHINE, urls));
  }

  private static OwnerWaits.Caller caller(String user) {
    return new OwnerWaits.Caller(user, 0, OwnerWaits.RESTART, Promise.<Void>promise().future());
  }

  private String listen(Handler<HttpServerRequest> handler) {
    return "http://127.0.0.1:"
        + finish(vertx.createHttpServer().requestHandler(handler).listen(0, "127.0.0.1"))
            .actualPort();
  }

  private static <T> T finish(Future<T> future) {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }
}

package io.clusterapi.http.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LargeRequestsTest {
  private static final int LARGE_BODY = 1 << 20;

  private final Vertx vertx = Vertx.vertx();
  private final LargeRequests requests = new LargeRequests(vertx, Duration.ofMinutes(1));
  private final List<String> ran = new CopyOnWriteArrayList<>();
  private final Promise<Void> first = Promise.promise();

  @AfterEach
  void close() {
    join(vertx.close());
  }

  @Test
  void usersTakeTurnsAndSmallRequestsDoNotWait() {
    requests.run("flood", LARGE_BODY, _ -> first.future());
    List<Future<Void>> waiting =
        List.of(run("flood", LARGE_BODY), run("flood", LARGE_BODY), run("other", LARGE_BODY));

    join(run("small", 100));
    assertThat(ran).containsExactly("small");
    first.fail("a failure passes the turn on too");
    join(Future.all(waiting));

    assertThat(ran).containsExactly("small", "other", "flood", "flood");
  }

  @Test
  void aRequestThatTurnsOutLargeStartsAgainOnAWorkerThread() {
    Future<Boolean> onWorker =
        requests.run(
            "user",
            100,
            load -> {
              ran.add("begun");
              load.count(values(5_001));
              return Future.succeededFuture(Context.isOnWorkerThread());
            });

    assertThat(join(onWorker)).isTrue();
    assertThat(ran).hasSize(2);
  }

  @Test
  void smallRequestsBeyondAUsersShareWaitLikeLargeOnes() {
    requests.run("blocker", LARGE_BODY, _ -> first.future());

    IntStream.range(0, 20).forEach(_ -> hold("flood"));
    hold("other");

    assertThat(ran).filteredOn("flood"::equals).hasSize(7);
    assertThat(ran).contains("other");
  }

  @Test
  void aRequestThatWaitsTooLongGets429AndNeverRuns() {
    LargeRequests impatient = new LargeRequests(vertx, Duration.ofMillis(1));
    Future<Void> running = impatient.run("a", LARGE_BODY, _ -> first.future());

    Throwable failure = catchThrowable(() -> join(impatient.run("b", LARGE_BODY, _ -> note("b"))));
    first.complete();
    join(running);
    join(impatient.run("c", LARGE_BODY, _ -> note("c")));

    assertThat(failure.getCause())
        .isInstanceOfSatisfying(
            ApiFailure.class,
            refusal ->
                assertThat(List.of(refusal.code(), refusal.retryAfter())).containsExactly(429, 2));
    assertThat(ran).containsExactly("c");
  }

  @Test
  void oneUserGetsHalfOfTheMemoryForBodiesAndGetsItAgainAfterItsRelease() {
    RequestMemory memory = new RequestMemory(vertx, 1_000_000);

    Runnable release = memory.reserve("flood", 390_000);

    assertThatThrownBy(() -> memory.reserve("flood", 110_000)).isInstanceOf(ApiFailure.class);
    memory.reserve("flood", 30_000).run();
    memory.reserve("other", 250_000).run();
    release.run();
    memory.reserve("flood", 390_000).run();
  }

  private void hold(String user) {
    requests.run(
        user,
        100,
        load -> {
          load.count(values(4_000));
          ran.add(user);
          return Promise.promise().future();
        });
  }

  private Future<Void> run(String user, int bytes) {
    return requests.run(user, bytes, _ -> note(user));
  }

  private Future<Void> note(String user) {
    ran.add(user);
    return Future.succeededFuture();
  }

  private static ArrayNode values(int count) {
    ArrayNode list = Mapper.json().createArrayNode();
    IntStream.range(1, count).forEach(list::add);
    return list;
  }

  private static <T> T join(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }
}

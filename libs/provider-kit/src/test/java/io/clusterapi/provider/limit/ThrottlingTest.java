package io.clusterapi.provider.limit;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cloud throttles and names no time, as AWS does. */
class ThrottlingTest {
  private static final Account ACCOUNT = new Account("eu", "account");

  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();

  @AfterEach
  void stop() {
    scheduler.shutdownNow();
  }

  @ParameterizedTest(name = "limits lifted: {0}")
  @ValueSource(booleans = {false, true})
  void throttlingEndsTheBurstOfItsClassOnly(boolean lifted) {
    CallClass writes = new CallClass("writes", 1, 100);
    LimitedCalls calls = calls(lifted);
    assertThat(madeAtOnce(calls, writes, 50)).isEqualTo(50);

    throttle(calls, writes);

    assertThat(madeAtOnce(calls, writes, 49)).as("one a second").isLessThan(10);
    assertThat(madeAtOnce(calls, new CallClass("reads", 1, 100), 50)).isEqualTo(50);
  }

  @Test
  void liftedLimitsAreLiftedAgainAfterAQuietTime() {
    CallClass writes = new CallClass("writes", 1_000, 2);
    LimitedCalls calls = calls(true);

    throttle(calls, writes);

    await().pollInterval(Duration.ofMillis(200)).until(() -> madeAtOnce(calls, writes, 100) == 100);
  }

  private LimitedCalls calls(boolean lifted) {
    Clock clock = Clock.systemUTC();
    return new LimitedCalls(
        lifted ? RateLimiter.lifted(scheduler, clock) : new RateLimiter(scheduler, clock),
        64,
        (action, failure) ->
            new CloudException(
                new CloudFailure(CloudFailure.Category.THROTTLED, "", action, Optional.empty()),
                failure));
  }

  private static void throttle(LimitedCalls calls, CallClass callClass) {
    Uni<Void> refused = Uni.createFrom().failure(new IllegalStateException("too many calls"));
    assertThat(calls.call(ACCOUNT, callClass, "call", () -> refused).subscribeAsCompletionStage())
        .isCompletedExceptionally();
  }

  private static long madeAtOnce(LimitedCalls calls, CallClass callClass, int wanted) {
    return Stream.generate(() -> calls.call(ACCOUNT, callClass, "call", Uni.createFrom()::voidItem))
        .limit(wanted)
        .map(Uni::subscribeAsCompletionStage)
        .filter(CompletableFuture::isDone)
        .count();
  }
}

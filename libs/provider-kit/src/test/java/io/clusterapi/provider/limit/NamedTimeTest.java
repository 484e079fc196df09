package io.clusterapi.provider.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.contract.PretendTime;
import io.clusterapi.provider.part.Account;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The effect of a cloud that names the time for the next call. */
class NamedTimeTest {
  private static final Duration RETRY_AFTER = Duration.ofMillis(800);
  private static final CallClass CALLS = new CallClass("calls", 5, 1);

  private final PretendTime time = new PretendTime();
  private final RateLimiter limiter = new RateLimiter(time, time.clock());
  private final Account account = new Account("eu", "account");

  @Test
  void queuedCallsWaitForTheNamedTimeToo() {
    assertThat(acquire(account, CALLS)).isCompleted();
    List<CompletableFuture<Void>> waiting =
        IntStream.range(0, 4).mapToObj(_ -> acquire(account, CALLS)).toList();

    limiter.throttled(account, CALLS, Optional.of(RETRY_AFTER));

    time.runFor(RETRY_AFTER.minusMillis(1));
    assertThat(waiting).noneMatch(CompletableFuture::isDone);
    time.runFor(Duration.ofSeconds(2));
    assertThat(waiting).allSatisfy(call -> assertThat(call).isCompleted());
  }

  @Test
  void otherAccountsAndClassesAreNotDelayed() {
    limiter.throttled(account, CALLS, Optional.of(Duration.ofMinutes(1)));

    assertThat(acquire(new Account("eu", "other"), CALLS)).isCompleted();
    assertThat(acquire(account, new CallClass("reads", 100, 1))).isCompleted();
  }

  private CompletableFuture<Void> acquire(Account caller, CallClass calls) {
    return limiter.acquire(caller, calls).subscribeAsCompletionStage();
  }
}

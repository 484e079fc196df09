package io.clusterapi.provider.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.contract.PretendTime;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.limit.CallClass;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.part.Account;
import io.netty.channel.ConnectTimeoutException;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SlowCloudTest {
  private static final CallClass CALLS = new CallClass("calls", 1, 1);
  private static final Account ACCOUNT = new Account("eu", "account");

  private final PretendTime time = new PretendTime();
  private final LimitedCalls calls =
      new LimitedCalls(
          RateLimiter.lifted(time, time.clock()),
          2,
          (action, failure) ->
              failure instanceof CloudException known
                  ? known
                  : new CloudException(
                      new CloudFailure(Category.UNKNOWN_OUTCOME, "", action, Optional.empty()),
                      failure));
  private final List<UniEmitter<? super String>> sent = new ArrayList<>();
  private final List<CloudFailure> failures = new ArrayList<>();

  @Test
  void aTimeoutRejectsTheQueueOfItsAccountOnly() {
    for (int i = 0; i < 2_000; i++) {
      call(ACCOUNT);
    }
    assertThat(sent).hasSize(2);
    sent.get(0).complete("done");
    assertThat(sent).hasSize(3);

    sent.get(1).fail(new TimeoutException());
    assertThat(sent).hasSize(3);
    assertThat(failures)
        .filteredOn(failure -> failure.category() == Category.THROTTLED)
        .hasSize(1_997);
    call(new Account("eu", "another"));
    assertThat(sent).hasSize(4);
  }

  @Test
  void pausesGrowUntilTheCloudAnswers() {
    assertThat(Stream.generate(this::timeOut).limit(4)).containsExactly(30L, 60L, 120L, 120L);
    call(ACCOUNT);
    sent.removeFirst().complete("done");
    assertThat(timeOut()).isEqualTo(30);
  }

  @Test
  void oneSlowCallDelaysOnlyItsOwnOperation() {
    call(ACCOUNT);
    call(ACCOUNT);
    sent.get(1).complete("done");
    sent.get(0).fail(new TimeoutException());
    call(ACCOUNT);

    assertThat(sent).hasSize(3);
    assertThat(failures.getFirst().asFailure().retryAfter()).contains(Duration.ofSeconds(30));
  }

  @Test
  void aServerThatWasNotReachedNeedsNoPause() {
    call(ACCOUNT);
    sent.getFirst().fail(new ConnectTimeoutException());
    call(ACCOUNT);

    assertThat(sent).hasSize(2);
  }

  /** Lets two calls time out, waits for the end of the pause, and returns its seconds. */
  private long timeOut() {
    call(ACCOUNT);
    call(ACCOUNT);
    sent.removeFirst().fail(new TimeoutException());
    sent.removeFirst().fail(new TimeoutException());
    call(ACCOUNT);
    Duration pause = failures.getLast().retryAfter().orElseThrow();
    time.advance(pause);
    return pause.toSeconds();
  }

  private void call(Account account) {
    calls
        .call(account, CALLS, "Ask", () -> Uni.createFrom().<String>emitter(sent::add))
        .subscribe()
        .with(_ -> {}, failure -> failures.add(((CloudException) failure).failure()));
  }
}

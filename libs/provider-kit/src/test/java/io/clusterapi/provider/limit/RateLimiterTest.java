package io.clusterapi.provider.limit;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.contract.PretendTime;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Context;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RateLimiterTest {
  private static final CallClass ONE_A_SECOND = new CallClass("one", 1, 1);

  private final PretendTime time = new PretendTime();
  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();

  @AfterEach
  void stop() {
    scheduler.shutdownNow();
  }

  @Test
  void atOneCallPerSecondTheSecondCallWaits() {
    RateLimiter limiter = new RateLimiter(time, time.clock());

    assertThat(permitted(limiter)).isTrue();
    assertThat(permitted(limiter)).isFalse();
  }

  @Test
  void aReplicaWithAQuarterOfThePartitionsGetsAQuarterOfTheCalls() {
    RateLimiter limiter = new RateLimiter(time, time.clock()).withShare(() -> 0.25);
    CallClass eight = new CallClass("eight", 1, 8);

    assertThat(limiter.acquire(account(), eight).subscribeAsCompletionStage()).isDone();
    assertThat(limiter.acquire(account(), eight).subscribeAsCompletionStage()).isDone();
    assertThat(limiter.acquire(account(), eight).subscribeAsCompletionStage()).isNotDone();
  }

  @Test
  void aLiftedLimiterAdmitsEveryCall() {
    RateLimiter limiter = RateLimiter.lifted(time, time.clock());

    for (int call = 0; call < 100; call++) {
      assertThat(permitted(limiter)).isTrue();
    }
  }

  @Test
  void unusedAccountsAreRemoved() {
    RateLimiter limiter = new RateLimiter(scheduler, Clock.systemUTC());
    CallClass quick = new CallClass("quick", 1_000, 1);
    Account busy = new Account("busy", "");
    assertThat(limiter.acquire(busy, ONE_A_SECOND).subscribeAsCompletionStage()).isDone();
    for (int i = 0; i < 20; i++) {
      Account account = new Account("account-" + i, "");
      limiter.acquire(account, quick).await().atMost(PATIENCE);
      // The bucket is full again after a millisecond.
      limiter.pause(Duration.ofMillis(5)).await().atMost(PATIENCE);
    }
    assertThat(limiter.kept()).isLessThanOrEqualTo(3);
  }

  @Test
  void aThrottledAccountIsNotRemoved() {
    RateLimiter limiter = new RateLimiter(scheduler, Clock.systemUTC());
    CallClass quick = new CallClass("quick", 1_000, 1);
    limiter.throttled(account(), quick, Optional.of(Duration.ofHours(1)));
    limiter.pause(Duration.ofMillis(5)).await().atMost(PATIENCE);
    limiter.acquire(new Account("other", ""), quick).await().atMost(PATIENCE);
    assertThat(limiter.acquire(account(), quick).subscribeAsCompletionStage()).isNotDone();
  }

  @Test
  void aNeighbourInTheAccountWaitsForAtMostThreeCallsOfAStorm() {
    RateLimiter limiter = new RateLimiter(scheduler, Clock.systemUTC());
    CallClass calls = new CallClass("calls", 200, 1);
    // No token arrives before all calls wait.
    CompletableFuture<Void> allWait = new CompletableFuture<>();
    scheduler.execute(allWait::join);
    AtomicInteger made = new AtomicInteger();
    for (int i = 0; i < 56; i++) {
      limiter
          .acquire(account(), calls)
          .subscribe()
          .with(contextOf("storm", i), _ -> made.incrementAndGet());
    }
    CompletableFuture<Integer> before = new CompletableFuture<>();
    limiter
        .acquire(account(), calls)
        .subscribe()
        .with(contextOf("other", 1_000), _ -> before.complete(made.get()));
    int earlier = made.get();

    allWait.complete(null);

    assertThat(before.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join() - earlier)
        .isLessThanOrEqualTo(3);
  }

  private static Context contextOf(String namespace, int seniority) {
    return new Rank(new ClusterKey(namespace, "c" + seniority), seniority).mark(Context.empty());
  }

  private static boolean permitted(RateLimiter limiter) {
    return limiter.acquire(account(), ONE_A_SECOND).subscribeAsCompletionStage().isDone();
  }

  private static Account account() {
    return new Account("eu-central-1", "");
  }
}

package io.clusterapi.provider.limit;

import io.clusterapi.loop.fairness.Gate;
import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Bounds the calls in flight to each account, and pauses them after a timeout. A server finishes a
 * request whose caller has left, so a prompt retry only adds to its load.
 */
public final class CallSlots {
  public static final Duration FIRST_PAUSE = Duration.ofSeconds(30);
  private static final int MOST_DOUBLINGS = 2;
  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(10);

  private final int perAccount;
  private final RateLimiter limiter;
  private final Map<Account, Load> accounts = new HashMap<>();

  /** The calls to one account, which are numbered as they start. */
  public final class Load {
    private final Gate gate = new Gate(perAccount);
    private long usedAt;
    private long started;

    /** The timeout of a call up to this number says nothing new. */
    private long judged;

    private int doublings;
    private long pausedUntil = Long.MIN_VALUE;

    private Load() {}

    /** Subscribes to the call when it has a slot, and this process may still make calls. */
    public <T> Uni<T> inSlot(Rank rank, Supplier<Uni<T>> call) {
      return gate.pass(rank, limiter.permitted().chain(call::get));
    }

    /** The rest of the pause; empty if calls may start. */
    public synchronized Optional<Duration> findPause() {
      long now = limiter.millis();
      return now < pausedUntil
          ? Optional.of(Duration.ofMillis(pausedUntil - now))
          : Optional.empty();
    }

    /** Returns the number of a call that starts. */
    public synchronized long start() {
      return ++started;
    }

    /** If an earlier call times out after this, that call is slow and the cloud is not. */
    public synchronized void answered(long call) {
      if (call > judged) {
        judged = call;
        doublings = 0;
      }
    }

    public synchronized void timedOut(long call) {
      if (call > judged) {
        judged = started;
        pausedUntil = limiter.millis() + (FIRST_PAUSE.toMillis() << doublings);
        doublings = Math.min(doublings + 1, MOST_DOUBLINGS);
      }
    }
  }

  public CallSlots(int perAccount, RateLimiter limiter) {
    this.perAccount = perAccount;
    this.limiter = limiter;
  }

  public synchronized Load of(Account account) {
    long now = limiter.millis();
    if (!accounts.containsKey(account)) {
      accounts
          .values()
          .removeIf(load -> now - load.usedAt > FORGOTTEN_AFTER.toMillis() && load.gate.isIdle());
    }
    Load load = accounts.computeIfAbsent(account, _ -> new Load());
    load.usedAt = now;
    return load;
  }
}

package io.clusterapi.provider.limit;

import io.clusterapi.loop.fairness.Gate;
import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.provider.part.Account;
import io.github.bucket4j.Bandwidth;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * One token bucket for each account and class of calls. All clusters share it, since the cloud
 * throttles those of one account together (kubernetes-sigs/cluster-api-provider-aws#1275). When the
 * cloud throttles, the bucket is emptied, and no call is made before the time that the cloud named.
 */
public final class RateLimiter {
  /** Vert.x refuses shorter timers with an exception. */
  private static final Duration SHORTEST = Duration.ofMillis(1);

  /** A bucket counts in fractions of a call, so that a call can cost more than one. */
  private static final long UNITS = 1_000;

  /**
   * The bucket of {@link Urgency#WORK} mirrors the cloud's. The others hold calls to their share.
   */
  private record Key(Account account, CallClass callClass, Urgency urgency) {
    Key(Account account, CallClass callClass) {
      this(account, callClass, Urgency.WORK);
    }
  }

  private record BucketTime(Clock clock) implements TimeMeter {
    @Override
    public long currentTimeNanos() {
      return TimeUnit.MILLISECONDS.toNanos(clock.millis());
    }

    @Override
    public boolean isWallClockBased() {
      return false;
    }
  }

  private final ScheduledExecutorService scheduler;
  private final Clock clock;
  private final boolean lifted;
  private final Supplier<Uni<Void>> permission;
  private final DoubleSupplier share;
  private final Map<Key, Bucket> buckets = new ConcurrentHashMap<>();
  private final Map<Key, Gate> gates = new ConcurrentHashMap<>();
  private final Map<Key, Instant> closedUntil = new ConcurrentHashMap<>();

  public RateLimiter(ScheduledExecutorService scheduler, Clock clock) {
    this(scheduler, clock, false, () -> Uni.createFrom().voidItem(), () -> 1);
  }

  private RateLimiter(
      ScheduledExecutorService scheduler,
      Clock clock,
      boolean lifted,
      Supplier<Uni<Void>> permission,
      DoubleSupplier share) {
    this.share = share;
    this.scheduler = scheduler;
    this.clock = clock;
    this.lifted = lifted;
    this.permission = permission;
  }

  /**
   * A new one with the same limits.
   *
   * @param permission completes when this process may make calls at all
   */
  public RateLimiter withPermission(Supplier<Uni<Void>> permission) {
    return new RateLimiter(scheduler, clock, lifted, permission, share);
  }

  /**
   * A new one for a replica that divides the limits with others.
   *
   * @param share the part of each rate and burst that this process may use, above 0 and at most 1
   */
  public RateLimiter withShare(DoubleSupplier share) {
    return new RateLimiter(scheduler, clock, lifted, permission, share);
  }

  /**
   * A limiter that holds no work back, for a cloud without limits such as a simulated one. With
   * EC2's limit of two instances a second, 100 clusters of two machines would take 100 s whatever
   * else they cost. After the cloud has throttled, the bucket paces those calls until it is full
   * again.
   */
  public static RateLimiter lifted(ScheduledExecutorService scheduler, Clock clock) {
    return new RateLimiter(scheduler, clock, true, () -> Uni.createFrom().voidItem(), () -> 1);
  }

  /**
   * Completes when a call of this urgency may be made. Calls at rest keep to their share even if
   * the limits are lifted, since they also cost this process.
   */
  public Uni<Void> acquire(Account account, CallClass callClass, Urgency urgency) {
    if (urgency == Urgency.WORK) {
      return acquire(account, callClass);
    }
    return Uni.createFrom()
        .deferred(() ->
            urgency.share() < 1
                ? consume(new Key(account, callClass, urgency))
                : Uni.createFrom().voidItem())
        .chain(() -> Uni.createFrom().<Void>emitter(done -> awaitSpare(account, callClass, done)))
        .chain(() -> acquire(account, callClass));
  }

  /** Waits until a call leaves half of the burst, so that no call for work queues behind it. */
  private void awaitSpare(Account account, CallClass callClass, UniEmitter<? super Void> done) {
    Key key = new Key(account, callClass);
    Bucket bucket = buckets.get(key);
    long full = callClass.burst() * UNITS;
    long lacking =
        bucket == null ? 0 : Math.min(full, full / 2 + cost(key)) - bucket.getAvailableTokens();
    if (lacking <= 0) {
      done.complete(null);
      return;
    }
    pause(Duration.ofSeconds(lacking).dividedBy(callClass.perSecond() * UNITS))
        .subscribe()
        .with(_ -> awaitSpare(account, callClass, done), done::fail);
  }

  /** Completes when a call for work may be made. */
  public Uni<Void> acquire(Account account, CallClass callClass) {
    Key key = new Key(account, callClass);
    return Uni.createFrom()
        .deferred(() ->
            closed(key)
                .map(wait -> pause(wait).flatMap(_ -> acquire(account, callClass)))
                .orElseGet(() ->
                    token(key)
                        .flatMap(
                            // Calls that were already queued wait for the named time too.
                            // Otherwise a queue of a hundred would go on calling.
                            _ ->
                                closed(key).isPresent()
                                    ? acquire(account, callClass)
                                    : permission.get())));
  }

  Uni<Void> permitted() {
    return Uni.createFrom().deferred(permission::get);
  }

  long millis() {
    return clock.millis();
  }

  /** How long no call may be made; empty when calls are allowed. */
  private Optional<Duration> closed(Key key) {
    Instant until = closedUntil.get(key);
    if (until == null) {
      return Optional.empty();
    }
    Duration wait = Duration.between(clock.instant(), until);
    if (wait.isNegative() || wait.isZero()) {
      closedUntil.remove(key, until);
      return Optional.empty();
    }
    return Optional.of(wait);
  }

  /** Completes after the given time. */
  public Uni<Void> pause(Duration wait) {
    return Uni.createFrom()
        .voidItem()
        .onItem()
        .delayIt()
        .onExecutor(scheduler)
        .by(wait.compareTo(SHORTEST) < 0 ? SHORTEST : wait);
  }

  /** Records that the cloud refused a call because of its rate. */
  public void throttled(Account account, CallClass callClass, Optional<Duration> retryAfter) {
    Key key = new Key(account, callClass);
    bucket(key).tryConsumeAsMuchAsPossible();
    retryAfter.ifPresent(wait ->
        closedUntil.merge(
            key,
            clock.instant().plus(wait),
            (first, second) -> first.isAfter(second) ? first : second));
  }

  /**
   * Removes full buckets. A bucket is full some seconds after its last call, and then equals a new
   * one. Accounts come and go with their clusters, so the map would grow for ever.
   */
  private void forgetIdle() {
    buckets.entrySet().removeIf(known -> isFull(known.getKey(), known.getValue()));
    gates
        .entrySet()
        .removeIf(known -> !buckets.containsKey(known.getKey()) && known.getValue().isIdle());
    Instant now = clock.instant();
    closedUntil.values().removeIf(until -> !until.isAfter(now));
  }

  private static boolean isFull(Key key, Bucket bucket) {
    return bucket.getAvailableTokens() >= key.callClass().burst() * UNITS;
  }

  /** The number of buckets. */
  int kept() {
    return Math.max(Math.max(buckets.size(), gates.size()), closedUntil.size());
  }

  private Uni<Void> token(Key key) {
    if (lifted && !isRecovering(key)) {
      return Uni.createFrom().voidItem();
    }
    // A bucket serves in the order of arrival. So only one call waits in it, and the others take
    // turns: 56 new instances of a storm would keep a neighbour in the account waiting for 28 s.
    return Uni.createFrom()
        .context(context ->
            gates
                .computeIfAbsent(key, _ -> new Gate(1))
                .pass(
                    Rank.find(context).orElse(Rank.COMMON),
                    Uni.createFrom().deferred(() -> consume(key))));
  }

  private long cost(Key key) {
    return (long) Math.ceil(UNITS / (share.getAsDouble() * key.urgency().share()));
  }

  private Uni<Void> consume(Key key) {
    Bucket bucket = bucket(key);
    long cost = cost(key);
    if (bucket.tryConsume(cost)) {
      return Uni.createFrom().voidItem();
    }
    return Uni.createFrom().completionStage(() -> bucket.asScheduler().consume(cost, scheduler));
  }

  /** Whether the bucket has not filled up since the cloud throttled. */
  private boolean isRecovering(Key key) {
    return buckets.computeIfPresent(key, (_, bucket) -> isFull(key, bucket) ? null : bucket)
        != null;
  }

  private Bucket bucket(Key key) {
    if (!buckets.containsKey(key)) {
      forgetIdle();
    }
    return buckets.computeIfAbsent(
        key,
        _ ->
            Bucket.builder()
                .withCustomTimePrecision(new BucketTime(clock))
                .addLimit(
                    Bandwidth.builder()
                        .capacity(key.callClass().burst() * UNITS)
                        .refillGreedy(key.callClass().perSecond() * UNITS, Duration.ofSeconds(1))
                        .build())
                .build());
  }
}

package io.clusterapi.provider.driver;

import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.loop.operation.CallNotes;
import io.clusterapi.loop.trace.Traces;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.limit.CallClass;
import io.clusterapi.provider.limit.CallSlots;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.limit.Urgency;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Context;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Every call to a cloud goes through here. It waits for the rate limit and for one of the {@link
 * CallSlots} before the call, and classifies a failure after it. When the cloud throttles, all
 * calls of that account and class wait.
 *
 * <p>One try of an operation makes up to a dozen calls. When one fails, the operation begins again
 * with the first, after pauses that grow to 30 s. If every third call fails, four of five tries of
 * four calls fail. So a call that is safe to repeat ({@link Repetition}) is repeated within the
 * try.
 */
public final class LimitedCalls {
  /**
   * The most attempts for a call. If every third attempt fails, one call in a hundred fails its
   * try.
   */
  private static final int REPEATS = 3;

  /** The pause before the first repetition. Each further one is twice as long. */
  static final Duration FIRST_PAUSE = Duration.ofMillis(100);

  /** A call without an answer for this long has timed out. Repeating it at once would not help. */
  private static final Duration TIMED_OUT = Duration.ofSeconds(5);

  private final RateLimiter limiter;
  private final Optional<CallSlots> slots;
  private final BiFunction<String, Throwable, CloudException> classify;
  private final LongSupplier nanoTime;

  /**
   * @param inFlight the most calls that one account gets at the same time
   * @param classify translates a failure of the named call; keeps a {@link CloudException}
   *     unchanged
   */
  public LimitedCalls(
      RateLimiter limiter, int inFlight, BiFunction<String, Throwable, CloudException> classify) {
    this(limiter, Optional.of(new CallSlots(inFlight, limiter)), classify, System::nanoTime);
  }

  LimitedCalls(
      RateLimiter limiter,
      Optional<CallSlots> slots,
      BiFunction<String, Throwable, CloudException> classify,
      LongSupplier nanoTime) {
    this.limiter = limiter;
    this.classify = classify;
    this.slots = slots;
    this.nanoTime = nanoTime;
  }

  /**
   * For calls that take no slot and ignore a pause: streams, waits for a task, and the calls of an
   * {@link AccountProbe}, for which other calls wait in their slots.
   */
  public LimitedCalls withoutSlots() {
    return new LimitedCalls(limiter, Optional.empty(), classify, nanoTime);
  }

  /**
   * Makes the call when the limit allows, and repeats it after a failure where that may help. If a
   * cloud throttles and names a time, the operation waits for it, because it can tell the user.
   *
   * @param repetition the effect of making the call once more
   * @param action names the call for people: {@code DescribeSubnets for subnet-a}
   * @param call starts a new call for each subscription
   */
  public <R> Uni<R> call(
      Account account,
      CallClass callClass,
      Repetition repetition,
      String action,
      Supplier<Uni<R>> call) {
    return Uni.createFrom()
        .deferred(() -> new Repeated<>(account, callClass, repetition, action, call).make());
  }

  /** A call that may be made several times. */
  private final class Repeated<R> {
    private final Account account;
    private final CallClass callClass;
    private final Repetition repetition;
    private final String action;
    private final Supplier<Uni<R>> call;
    private int repeats;
    private long begun;

    /** The first failure after which the resource may exist. */
    private Throwable unknown;

    Repeated(
        Account account,
        CallClass callClass,
        Repetition repetition,
        String action,
        Supplier<Uni<R>> call) {
      this.account = account;
      this.callClass = callClass;
      this.repetition = repetition;
      this.action = action;
      this.call = call;
    }

    Uni<R> make() {
      return LimitedCalls.this
          .call(
              account,
              callClass,
              action,
              () -> {
                begun = nanoTime.getAsLong();
                return call.get();
              })
          .onFailure()
          .recoverWithUni(this::failed);
    }

    private Uni<R> failed(Throwable failure) {
      if (repetition == Repetition.HAS_TOKEN
          && unknown == null
          && CloudException.is(failure, Category.UNKNOWN_OUTCOME)) {
        unknown = failure;
      }
      if (repeats == REPEATS || !worthRepeating(failure)) {
        return Uni.createFrom().failure(unknown == null ? failure : unknown);
      }
      long most = FIRST_PAUSE.toMillis() << repeats;
      repeats++;
      return limiter
          .pause(Duration.ofMillis(most / 2 + ThreadLocalRandom.current().nextLong(most / 2 + 1)))
          .flatMap(_ -> make());
    }

    private boolean worthRepeating(Throwable failure) {
      if (CloudException.is(failure, Category.THROTTLED)) {
        return ((CloudException) failure).failure().retryAfter().isEmpty();
      }
      return CloudException.is(failure, Category.UNKNOWN_OUTCOME)
          && ((CloudException) failure).failure().retryAfter().isEmpty()
          && repetition != Repetition.MAKES_ANOTHER
          && nanoTime.getAsLong() - begun < TIMED_OUT.toNanos();
    }
  }

  /**
   * Makes the call once, when the limit allows.
   *
   * @param action names the call for people: {@code CreateSubnet 10.0.0.0/20}
   * @param call starts a new call for each subscription
   */
  public <R> Uni<R> call(
      Account account, CallClass callClass, String action, Supplier<Uni<R>> call) {
    return Uni.createFrom()
        .context(context -> {
          Optional<CallSlots.Load> load = slots.map(all -> all.of(account));
          load.ifPresent(LimitedCalls::rejectDuringPause);
          Supplier<Uni<R>> send = () -> send(context, account, callClass, action, call);
          return limiter
              .acquire(account, callClass, Urgency.in(context))
              .chain(() ->
                  load.isEmpty()
                      ? send.get()
                      : load.get()
                          .inSlot(
                              Rank.find(context).orElse(Rank.COMMON),
                              () -> track(load.get(), send)))
              .onFailure()
              .transform(failure -> classify.apply(action, failure));
        });
  }

  /**
   * A call does not wait for the end of a pause. What its operation has read, such as the owner of
   * a resource, would be outdated by then.
   */
  private static void rejectDuringPause(CallSlots.Load load) {
    Optional<Duration> pause = load.findPause();
    if (pause.isPresent()) {
      throw new CloudException(
          new CloudFailure(
              Category.THROTTLED,
              "",
              "A call to the cloud has timed out, so the provider pauses its calls for up to two minutes. If this continues, check the cloud's API or raise the provider's call-timeout setting",
              pause),
          null);
    }
  }

  private static <R> Uni<R> track(CallSlots.Load load, Supplier<Uni<R>> send) {
    rejectDuringPause(load);
    long number = load.start();
    return send.get()
        .invoke(() -> load.answered(number))
        .onFailure(CloudException.class)
        .invoke(failure -> {
          if (failure.isTimeout()) {
            load.timedOut(number);
          } else if (failure.hasResponse()) {
            load.answered(number);
          }
        });
  }

  private static void note(CallNotes notes, String action, CloudException failure) {
    switch (failure.failure().category()) {
      case NOT_FOUND, ENDED, ALREADY_EXISTS -> notes.noteExpected(failure.asCall(action));
      default -> notes.note(failure.asCall(action));
    }
  }

  private <R> Uni<R> send(
      Context context, Account account, CallClass callClass, String action, Supplier<Uni<R>> call) {
    return AccountPin.check(context, account)
        .onFailure()
        .transform(failure -> neverAbsence(action, failure))
        .flatMap(_ -> Traces.get().call(action, call.get()))
        .onFailure()
        .transform(failure -> {
          CloudException classified =
              CloudException.findRefusal(failure)
                  .map(refusal -> refusal.withReceipt(answer -> classify.apply(action, answer)))
                  .orElseGet(() -> classify.apply(action, failure));
          if (classified.failure().category() == Category.THROTTLED) {
            limiter.throttled(account, callClass, classified.failure().retryAfter());
          }
          note(CallNotes.in(context), action, classified);
          return classified.isTimeout()
              ? classified.retryingAfter(CallSlots.FIRST_PAUSE)
              : classified;
        });
  }

  /** A 404 for a login says that the endpoint is wrong, and nothing about a resource. */
  private Throwable neverAbsence(String action, Throwable failure) {
    CloudFailure said = classify.apply(action, failure).failure();
    return said.category() == Category.NOT_FOUND
        ? new CloudException(
            new CloudFailure(Category.NOT_YET, said.code(), said.diagnosis(), said.retryAfter()),
            failure)
        : failure;
  }

  /** Treats "it already exists" as success. */
  public static <R> Uni<Void> unlessDone(Uni<R> call) {
    return call.replaceWithVoid()
        .onFailure(failure -> CloudException.is(failure, Category.ALREADY_EXISTS))
        .recoverWithNull();
  }

  /** Treats "it does not exist" as success. */
  public static <R> Uni<Void> unlessGone(Uni<R> call) {
    return call.replaceWithVoid()
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .recoverWithNull();
  }

  /** The answer, or null when the cloud does not know the resource. */
  public static <R> Uni<R> absentIfUnknown(Uni<R> call) {
    return call.onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .recoverWithNull();
  }
}

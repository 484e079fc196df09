package io.clusterapi.simulation.kernel;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The JDK's clocks and timers, for simulated threads. */
public final class TimeCalls {
  private static final long SECOND = 1_000_000_000;

  private TimeCalls() {}

  @Replaces("java.lang.System.nanoTime")
  public static long nanoTime() {
    Task me = Scheduler.currentTask();
    return me == null ? System.nanoTime() : me.process.scheduler().nanoTime();
  }

  @Replaces("java.lang.System.currentTimeMillis")
  public static long currentTimeMillis() {
    Task me = Scheduler.currentTask();
    return me == null ? System.currentTimeMillis() : wallNanos(me) / 1_000_000;
  }

  /** All of {@code java.time} reads the clock through this method. */
  @Replaces("java.time.Clock*.currentInstant")
  public static Instant currentInstant() {
    Task me = Scheduler.currentTask();
    if (me == null) {
      return Instant.ofEpochMilli(System.currentTimeMillis());
    }
    return Instant.ofEpochSecond(wallNanos(me) / SECOND, wallNanos(me) % SECOND);
  }

  private static long wallNanos(Task me) {
    return me.process.scheduler().wallNanos(me.process);
  }

  @Replaces("java.util.concurrent.CompletableFuture.orTimeout")
  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long time, TimeUnit unit) {
    if (Scheduler.currentTask() == null) {
      return future.orTimeout(time, unit);
    }
    return unlessDone(
        future, () -> future.completeExceptionally(new TimeoutException()), time, unit);
  }

  @Replaces("java.util.concurrent.CompletableFuture.completeOnTimeout")
  public static <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, T value, long time, TimeUnit unit) {
    if (Scheduler.currentTask() == null) {
      return future.completeOnTimeout(value, time, unit);
    }
    return unlessDone(future, () -> future.complete(value), time, unit);
  }

  @Replaces("java.util.concurrent.CompletableFuture.delayedExecutor")
  public static Executor delayedExecutor(long time, TimeUnit unit) {
    return delayedExecutor(time, unit, new CompletableFuture<Void>().defaultExecutor());
  }

  @Replaces("java.util.concurrent.CompletableFuture.delayedExecutor")
  public static Executor delayedExecutor(long time, TimeUnit unit, Executor executor) {
    return work -> {
      if (Scheduler.currentTask() == null) {
        CompletableFuture.delayedExecutor(time, unit, executor).execute(work);
      } else {
        timers().schedule(() -> executor.execute(work), time, unit);
      }
    };
  }

  private static <T> CompletableFuture<T> unlessDone(
      CompletableFuture<T> future, Runnable action, long time, TimeUnit unit) {
    if (!future.isDone()) {
      Future<?> timer = timers().schedule(action, time, unit);
      future.whenComplete((_, _) -> timer.cancel(false));
    }
    return future;
  }

  private static ScheduledThreadPoolExecutor timers() {
    return VirtualProcess.current()
        .own(
            "timers of futures",
            () -> {
              ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(1);
              timers.setRemoveOnCancelPolicy(true);
              return timers;
            });
  }
}

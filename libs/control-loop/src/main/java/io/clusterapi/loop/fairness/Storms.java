package io.clusterapi.loop.fairness;

import io.clusterapi.loop.plan.ClusterKey;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Paces storms while CPU is short and another namespace has work. A storm is a namespace with many
 * reconciliations and operations that wait or run.
 *
 * <p>A {@link QueueOrder} is fair only among the work that waits in it. Started work queues for the
 * cores, the event loops, the broker and the database, which serve in the order of arrival. Pauses
 * keep those queues short, so the storm waits where a neighbour can pass it.
 */
@Singleton
public class Storms {
  /** One new cluster begins up to 15 operations at once, and is no storm. */
  static final int LEAST_WORK = 24;

  /** A change has several steps. Its namespace counts as working for this long after each. */
  static final Duration NEIGHBOUR_WORKS = Duration.ofSeconds(10);

  private record Neighbour(String namespace, long workedAt) {}

  private final LongSupplier nanos;
  private final BiConsumer<Duration, Runnable> timers;
  private final CpuShortage shortage = new CpuShortage();
  private final Map<String, Integer> work = new HashMap<>();

  /** The last two namespaces that got work outside a storm. One of them may storm by now. */
  private Neighbour last;

  private Neighbour beforeLast;

  @Inject
  public Storms() {
    this(
        System::nanoTime,
        (delay, task) ->
            CompletableFuture.delayedExecutor(
                    delay.toNanos(), TimeUnit.NANOSECONDS, Infrastructure.getDefaultWorkerPool())
                .execute(task));
  }

  /**
   * @param nanos a monotonic clock
   * @param timers runs a task after a delay, on another thread
   */
  public Storms(LongSupplier nanos, BiConsumer<Duration, Runnable> timers) {
    this.nanos = nanos;
    this.timers = timers;
  }

  /** A reconciliation or an operation begins to wait. */
  public synchronized void enter(ClusterKey key) {
    String namespace = key.namespace();
    if (work.merge(namespace, 1, Integer::sum) < LEAST_WORK && !namespace.isEmpty()) {
      if (last != null && !last.namespace().equals(namespace)) {
        beforeLast = last;
      }
      last = new Neighbour(namespace, nanos.getAsLong());
    }
  }

  /** That work has ended, or does not wait any more. */
  public synchronized void leave(ClusterKey key) {
    work.computeIfPresent(key.namespace(), (_, count) -> count > 1 ? count - 1 : null);
  }

  /** Notes the CPU time of a step of planning, and the time that it took. */
  public synchronized void notePlanning(long cpuNanos, long elapsedNanos) {
    shortage.note(cpuNanos, elapsedNanos);
  }

  /** The time between two starts of a storm's work; zero if no storm is paced. */
  public synchronized Duration pause() {
    return work.keySet().stream().anyMatch(this::isPaced)
        ? Duration.ofNanos(shortage.pauseNanos())
        : Duration.ZERO;
  }

  /**
   * The limit of one queue. All storms share its turns.
   *
   * @param poll polls that queue again after a pause
   */
  public Limit pace(Runnable poll) {
    return new Pace(poll);
  }

  private boolean isPaced(String namespace) {
    if (!isStorm(namespace)) {
      return false;
    }
    Neighbour other = last != null && last.namespace().equals(namespace) ? beforeLast : last;
    return other != null && nanos.getAsLong() - other.workedAt() < NEIGHBOUR_WORKS.toNanos();
  }

  private boolean isStorm(String namespace) {
    return work.getOrDefault(namespace, 0) >= LEAST_WORK;
  }

  private final class Pace implements Limit {
    private final Runnable poll;
    private long nextStart = nanos.getAsLong();
    private boolean timerIsSet;

    Pace(Runnable poll) {
      this.poll = poll;
    }

    @Override
    public boolean admitsNamespace(String namespace) {
      synchronized (Storms.this) {
        long left = nextStart - nanos.getAsLong();
        if (left <= 0 || !isPaced(namespace)) {
          return true;
        }
        if (!timerIsSet) {
          timerIsSet = true;
          timers.accept(Duration.ofNanos(left), this::endPause);
        }
        return false;
      }
    }

    @Override
    public void take(ClusterKey key) {
      synchronized (Storms.this) {
        if (isPaced(key.namespace())) {
          nextStart = nanos.getAsLong() + shortage.pauseNanos();
        }
      }
    }

    private void endPause() {
      synchronized (Storms.this) {
        timerIsSet = false;
      }
      poll.run();
    }
  }
}

package io.clusterapi.loop.runtime;

import io.clusterapi.loop.fairness.QueueOrder;
import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * The threads that plan. Clusters take turns by {@link QueueOrder}. At most {@code
 * capi.reconcile.at-once} reconciliations are under way, so each gets a thread soon.
 */
@ApplicationScoped
class Planners {
  private final ThreadMXBean cpu = ManagementFactory.getThreadMXBean();
  private final Seniority seniority;
  private final Storms storms;
  private final QueueOrder<Step> waiting = new QueueOrder<>();
  private final ThreadPoolExecutor threads;

  /**
   * @param count {@code capi.reconcile.threads}: threads that plan
   */
  Planners(
      Seniority seniority,
      Storms storms,
      @ConfigProperty(name = "capi.reconcile.threads", defaultValue = "2") int count) {
    this.seniority = seniority;
    this.storms = storms;
    this.threads =
        new ThreadPoolExecutor(
            count,
            count,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> {
              Thread thread = new Thread(task, "capi-planner");
              thread.setDaemon(true);
              return thread;
            },
            // Drops the steps that arrive after the stop. The next process plans again.
            new ThreadPoolExecutor.DiscardPolicy());
  }

  /** Runs a step of a reconciliation of this cluster. */
  Executor of(ClusterKey clusterKey) {
    return task -> {
      Rank rank = seniority.rank(clusterKey);
      synchronized (waiting) {
        waiting.add(new Step(task), rank);
      }
      threads.execute(this::runNext);
    };
  }

  void stop() {
    threads.shutdown();
  }

  /** The step is chosen when a thread is free, so it may have come after others that wait. */
  private void runNext() {
    Step next;
    synchronized (waiting) {
      next = waiting.poll().orElseThrow();
    }
    long began = System.nanoTime();
    long cpuBefore = cpu.getCurrentThreadCpuTime();
    next.task.run();
    storms.notePlanning(cpu.getCurrentThreadCpuTime() - cpuBefore, System.nanoTime() - began);
  }

  /** No step equals another, even with the same task. */
  private static final class Step {
    final Runnable task;

    Step(Runnable task) {
      this.task = task;
    }
  }
}

package io.clusterapi.simulation.kernel;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The JDK's ways to start, wake and wait for threads, for simulated threads. */
public final class ThreadCalls {
  private ThreadCalls() {}

  /** The agent calls this at the beginning of {@code Thread.start}. */
  public static void beforeStart(Thread thread) {
    Task me = Scheduler.currentTask();
    if (me == null || servesTheJvm(thread)) {
      return;
    }
    if (!me.process.isAlive()) {
      throw new Killed();
    }
    me.process.scheduler().admit(thread, me.process);
  }

  private static boolean servesTheJvm(Thread thread) {
    return thread instanceof ForkJoinWorkerThread
        || thread.getClass().getName().endsWith("InnocuousThread")
        || thread.getName().startsWith("process reaper");
  }

  /** The agent calls this at the beginning of each {@code run} of a thread. */
  public static void beforeRun() {
    Task task = Scheduler.taskOf(Thread.currentThread());
    if (task != null && !task.begun) {
      task.process.scheduler().begin(task);
    }
  }

  /** The agent calls this when a thread ends. */
  public static void beforeExit() {
    Task me = Scheduler.currentTask();
    if (me != null) {
      me.process.scheduler().end(me);
    }
  }

  /** The agent calls this at the end of {@code Thread.interrupt}. */
  public static void afterInterrupt(Thread thread) {
    Task task = Scheduler.taskOf(thread);
    if (task != null && thread != Thread.currentThread()) {
      Scheduler scheduler = task.process.scheduler();
      scheduler.post(() -> scheduler.wake(task));
    }
  }

  /** The agent calls this before each {@code synchronized} of code that may wait inside one. */
  public static void beforeMonitor(Object monitor) {
    Task me = Scheduler.currentTask();
    if (me != null && monitor != null) {
      me.process.scheduler().beforeMonitor(me, monitor);
    }
  }

  @Replaces("java.util.concurrent.locks.LockSupport.park")
  public static void park() {
    park(null);
  }

  @Replaces("java.util.concurrent.locks.LockSupport.park")
  public static void park(Object blocker) {
    Task me = Scheduler.currentTask();
    if (me == null) {
      LockSupport.park(blocker);
    } else {
      awaitPermit(me, Scheduler.NEVER);
    }
  }

  @Replaces("java.util.concurrent.locks.LockSupport.parkNanos")
  public static void parkNanos(long nanos) {
    parkNanos(null, nanos);
  }

  @Replaces("java.util.concurrent.locks.LockSupport.parkNanos")
  public static void parkNanos(Object blocker, long nanos) {
    Task me = Scheduler.currentTask();
    if (me == null) {
      LockSupport.parkNanos(blocker, nanos);
    } else if (nanos > 0) {
      awaitPermit(me, nanos);
    }
  }

  @Replaces("java.util.concurrent.locks.LockSupport.parkUntil")
  public static void parkUntil(Object blocker, long millis) {
    parkNanos(blocker, TimeUnit.MILLISECONDS.toNanos(millis - TimeCalls.currentTimeMillis()));
  }

  private static void awaitPermit(Task me, long nanos) {
    if (!me.permit && !me.thread.isInterrupted()) {
      me.parked = true;
      me.process.scheduler().await(me, nanos);
      me.parked = false;
    }
    me.permit = false;
  }

  @Replaces("java.util.concurrent.locks.LockSupport.unpark")
  public static void unpark(Thread thread) {
    Task task = Scheduler.taskOf(thread);
    // The thread may be in unsimulated work, where it parks for real.
    if (task == null || Scheduler.currentTask() == null) {
      LockSupport.unpark(thread);
    }
    if (task != null) {
      Scheduler scheduler = task.process.scheduler();
      scheduler.post(() -> {
        task.permit = true;
        if (task.parked) {
          scheduler.wake(task);
        }
      });
    }
  }

  @Replaces("java.lang.Thread.sleep")
  public static void sleep(long millis) throws InterruptedException {
    sleep(millis, 0);
  }

  @Replaces("java.lang.Thread.sleep")
  public static void sleep(long millis, int nanos) throws InterruptedException {
    Task me = Scheduler.currentTask();
    if (me == null) {
      Thread.sleep(millis, nanos);
    } else {
      awaitInterruptibly(me, toNanos(millis, nanos));
    }
  }

  @Replaces("java.lang.Thread.yield")
  public static void yieldTurn() {
    Task me = Scheduler.currentTask();
    if (me == null) {
      Thread.yield();
    } else {
      me.process.scheduler().yieldTurn(me);
    }
  }

  @Replaces("java.lang.Thread.join")
  public static void join(Thread thread) throws InterruptedException {
    join(thread, 0);
  }

  @Replaces("java.lang.Thread.join")
  public static void join(Thread thread, long millis) throws InterruptedException {
    Task me = Scheduler.currentTask();
    Task other = Scheduler.taskOf(thread);
    if (me != null && other != null) {
      other.joiners.add(me);
      try {
        awaitInterruptibly(me, millis == 0 ? Scheduler.NEVER : toNanos(millis, 0));
      } finally {
        other.joiners.remove(me);
      }
      if (Scheduler.taskOf(thread) != null) {
        return;
      }
    }
    thread.join(millis);
  }

  @Replaces("java.lang.Object.wait")
  public static void waitIn(Object monitor) throws InterruptedException {
    waitIn(monitor, 0, 0);
  }

  @Replaces("java.lang.Object.wait")
  public static void waitIn(Object monitor, long millis) throws InterruptedException {
    waitIn(monitor, millis, 0);
  }

  @Replaces("java.lang.Object.wait")
  @SuppressWarnings("WaitNotInLoop") // The caller has the loop.
  public static void waitIn(Object monitor, long millis, int nanos) throws InterruptedException {
    Task me = Scheduler.currentTask();
    if (me == null) {
      monitor.wait(millis, nanos);
      return;
    }
    me.waitsIn = monitor;
    me.needsMonitor = monitor;
    try {
      awaitInterruptibly(me, millis == 0 && nanos == 0 ? Scheduler.NEVER : toNanos(millis, nanos));
    } finally {
      me.waitsIn = null;
      me.needsMonitor = null;
    }
  }

  /** Waking all is allowed: every caller of {@code wait} must expect a needless wake. */
  @Replaces("java.lang.Object.notify")
  public static void notifyOneIn(Object monitor) {
    notifyAllIn(monitor);
  }

  @Replaces("java.lang.Object.notifyAll")
  public static void notifyAllIn(Object monitor) {
    monitor.notifyAll();
    Task me = Scheduler.currentTask();
    if (me != null) {
      for (Task task : me.process.scheduler().tasks()) {
        if (task.waitsIn == monitor) {
          me.process.scheduler().wake(task);
        }
      }
    }
  }

  @Replaces("java.lang.ref.ReferenceQueue.remove")
  public static Reference<?> remove(ReferenceQueue<?> queue) throws InterruptedException {
    return remove(queue, 0);
  }

  /** A thread that waits for the garbage collector serves the whole JVM, so it becomes real. */
  @Replaces("java.lang.ref.ReferenceQueue.remove")
  public static Reference<?> remove(ReferenceQueue<?> queue, long millis)
      throws InterruptedException {
    beforeExit();
    return queue.remove(millis);
  }

  /** The JDK's HTTP client keeps this executor in a static field, so each task finds its pool. */
  @ReplacesField("java.util.concurrent.CompletableFuture.ASYNC_POOL")
  public static Object asyncPool(Object shared) {
    if (Scheduler.currentTask() == null) {
      return shared;
    }
    Executor ofTheCaller =
        work ->
            VirtualProcess.find()
                .map(process ->
                    process.<Executor>own("pool of futures", Executors::newCachedThreadPool))
                .orElse((Executor) shared)
                .execute(work);
    return ofTheCaller;
  }

  private static long toNanos(long millis, int nanos) {
    long whole = TimeUnit.MILLISECONDS.toNanos(millis);
    return whole > Scheduler.NEVER - nanos ? Scheduler.NEVER : whole + nanos;
  }

  private static void awaitInterruptibly(Task me, long nanos) throws InterruptedException {
    if (!me.thread.isInterrupted()) {
      me.process.scheduler().await(me, nanos);
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }
}

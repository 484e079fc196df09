package io.clusterapi.simulation.kernel;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Lets one thread run at a time, until it waits. The seed chooses the process that goes next. When
 * no thread can run and no socket is ready, the time jumps to the nearest deadline.
 *
 * <p>Sockets are real. The loopback device delivers within the sender's system call, so a poll sees
 * all that was sent before it.
 *
 * <p>The scheduler has no thread of its own: a thread that begins to wait chooses its successor.
 */
public final class Scheduler {
  static final long NEVER = Long.MAX_VALUE;
  private static final long TICK_NANOS = 1_000_000;

  /** Threads that only wake each other must not stop the clock. */
  private static final int SWITCHES_IN_ONE_INSTANT = 20_000;

  /** A thread that catches {@link Killed} this often never gets another turn. */
  private static final int MOST_KILLS = 50;

  private static final Map<Long, Task> TASKS = new ConcurrentHashMap<>();
  private static volatile Task running;
  private static long lastNanoTime;

  private final long seed;
  private final long epochNanos;
  private final long nanoOrigin;
  private final List<Task> tasks = new ArrayList<>();
  private final List<Task> ready = new ArrayList<>();
  private final List<Task> atSockets = new ArrayList<>();
  private final List<Task> inMonitors = new ArrayList<>();
  private final TreeSet<Task> deadlines =
      new TreeSet<>(
          Comparator.<Task>comparingLong(task -> task.deadline)
              .thenComparingLong(task -> task.ticket));
  private final Queue<Runnable> fromOutside = new ConcurrentLinkedQueue<>();
  private final List<VirtualProcess> processes = new ArrayList<>();
  private final Map<String, Integer> starts = new HashMap<>();
  private final Map<String, Object> shared = new HashMap<>();
  private final VirtualProcess test;
  private long elapsed;
  private boolean clockWasSet;
  private long tickets;
  private int switchesInInstant;
  private final AtomicLong switches = new AtomicLong();
  private volatile Task visitor;
  private volatile String stuck;

  /** The clock begins at the given time. */
  public Scheduler(long seed, Instant begin) {
    this.seed = seed;
    this.epochNanos = begin.getEpochSecond() * 1_000_000_000L + begin.getNano();
    // Libraries keep readings of nanoTime in static fields, so it never goes back.
    // It begins on a whole day, so that timers which are aligned to it repeat with the seed.
    long day = Duration.ofDays(1).toNanos();
    this.nanoOrigin = (Math.floorDiv(Math.max(lastNanoTime, System.nanoTime()), day) + 2) * day;
    this.test = newProcess("test", System.getenv());
    Watchdog.watch(this);
  }

  public long seed() {
    return seed;
  }

  public Instant now() {
    return Instant.ofEpochSecond(0, epochNanos + elapsed);
  }

  /** The virtual time since the beginning. */
  public Duration elapsed() {
    return Duration.ofNanos(elapsed);
  }

  /** A process without threads. Each start under one name has random numbers of its own. */
  public VirtualProcess newProcess(String name, Map<String, String> environment) {
    int start = starts.merge(name, 1, Integer::sum);
    VirtualProcess process =
        new VirtualProcess(this, name, mix(mix(seed, name.hashCode()), start), environment);
    processes.removeIf(earlier -> !earlier.isAlive());
    processes.add(process);
    return process;
  }

  /** The instance of something that all processes of this simulation share. */
  @SuppressWarnings("unchecked") // Each key has one type.
  public <T> T shared(String key, Supplier<T> create) {
    return (T) shared.computeIfAbsent(key, _ -> create.get());
  }

  /** Takes the calling thread in, as a thread of the process "test", until {@link #leave}. */
  public void enter() {
    if (stuck != null) {
      throw new AssertionError(stuck);
    }
    if (running != null) {
      throw new IllegalStateException("a simulation runs already in " + running.thread);
    }
    Task task = register(Thread.currentThread(), test);
    task.begun = true;
    visitor = task;
    running = task;
  }

  /** The simulation stands still until the next {@link #enter}. */
  public void leave() {
    Task me = visitor;
    visitor = null;
    running = null;
    lastNanoTime = nanoTime();
    if (me != null) {
      forget(me);
    }
  }

  /** Ends all processes. The caller has entered, and is outside afterwards. */
  public void close() {
    Task me = currentTask();
    if (me != null) {
      me.process = new VirtualProcess(this, "end", 0, Map.of());
      List.copyOf(processes).forEach(VirtualProcess::kill);
      await(me, TICK_NANOS);
    }
    leave();
  }

  /**
   * Moves all clocks ahead at once, as if the machine had been suspended. Each overdue timer fires
   * once.
   */
  public void jump(Duration length) {
    noteClockSet();
    advanceTo(elapsed + length.toNanos());
  }

  void noteClockSet() {
    clockWasSet = true;
  }

  /** Whether a test has let the time jump, or has shifted the clock of a process. */
  public boolean wasClockSet() {
    return clockWasSet;
  }

  /** Runs work with the real clock and real waits. The simulation stands still meanwhile. */
  public static <T> T unsimulated(Callable<T> work) throws Exception {
    Task me = currentTask();
    if (me == null) {
      return work.call();
    }
    running = null;
    try {
      return work.call();
    } finally {
      running = me;
    }
  }

  /** The task of the calling thread; null if that thread is not simulated. */
  static Task currentTask() {
    Task task = running;
    return task != null && task.thread == Thread.currentThread() ? task : null;
  }

  static Task taskOf(Thread thread) {
    return thread == null ? null : TASKS.get(thread.threadId());
  }

  long nanoTime() {
    return nanoOrigin + elapsed;
  }

  long wallNanos(VirtualProcess process) {
    return epochNanos + elapsed + process.clockOffsetNanos;
  }

  List<Task> tasks() {
    return tasks;
  }

  /** Notes a thread that is about to start. */
  void admit(Thread thread, VirtualProcess process) {
    ready.add(register(thread, process));
  }

  /** Holds a new thread until its first turn. */
  void begin(Task me) {
    awaitTurn(me);
    me.begun = true;
    requireAlive(me);
  }

  /** The calling thread ends, or goes on as a real thread. */
  void end(Task me) {
    running = null;
    forget(me);
    me.joiners.forEach(this::wake);
    grant(next());
  }

  /** Runs a change of the scheduler's state for a thread that may not be simulated. */
  void post(Runnable change) {
    Task me = currentTask();
    if (me != null && me.process.scheduler() == this) {
      change.run();
    } else {
      fromOutside.add(change);
    }
  }

  void wake(Task task) {
    if (task.waiting) {
      task.waiting = false;
      deadlines.remove(task);
      if (task.socketReady != null) {
        atSockets.remove(task);
        task.socketReady = null;
      }
      ready.add(task);
    }
  }

  /** Waits until {@link #wake}, the task's socket, or the end of the given time. */
  void await(Task me, long nanos) {
    requireAlive(me);
    me.waiting = true;
    me.ticket = tickets++;
    me.deadline = nanos >= NEVER - elapsed ? NEVER : elapsed + nanos;
    if (me.deadline != NEVER) {
      deadlines.add(me);
    }
    if (me.socketReady != null) {
      atSockets.add(me);
    }
    pass(me);
  }

  /** Lets the other ready threads of this process run first. */
  void yieldTurn(Task me) {
    requireAlive(me);
    ready.add(me);
    pass(me);
  }

  /** Waits while a waiting thread holds the monitor. The JVM's own wait would stop all threads. */
  void beforeMonitor(Task me, Object monitor) {
    if (isHeldByAnother(monitor, me)) {
      me.needsMonitor = monitor;
      yieldTurn(me);
    }
    me.enter(monitor);
  }

  /** Makes each thread of an ended process throw {@link Killed} at its next turn. */
  void unwind(VirtualProcess process) {
    for (Task task : tasks) {
      if (task.process == process && task != visitor) {
        task.thread.setUncaughtExceptionHandler((_, _) -> {});
        wake(task);
      }
    }
  }

  long switches() {
    return switches.get();
  }

  static Thread runningThread() {
    Task task = running;
    return task == null ? null : task.thread;
  }

  /** Gives up: the test's thread fails with this text, and all others wait for ever. */
  void giveUp(String reason) {
    stuck = reason;
    Task task = visitor;
    running = null;
    if (task != null) {
      LockSupport.unpark(task.thread);
    }
  }

  static long mix(long first, long second) {
    long bits = (first ^ (second * 0x9e3779b97f4a7c15L)) + 0x632be59bd9b4e019L;
    bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
    return bits ^ (bits >>> 31);
  }

  private Task register(Thread thread, VirtualProcess process) {
    Task task = new Task(thread, process);
    tasks.add(task);
    TASKS.put(thread.threadId(), task);
    return task;
  }

  private void forget(Task task) {
    tasks.remove(task);
    inMonitors.remove(task);
    TASKS.remove(task.thread.threadId());
  }

  private void requireAlive(Task me) {
    if (me.process.isAlive()) {
      return;
    }
    me.socketReady = null;
    if (++me.kills <= MOST_KILLS) {
      // A loop that survives the error most likely ends at an interrupt.
      me.thread.interrupt();
      throw new Killed();
    }
    end(me);
    while (true) {
      Thread.interrupted();
      LockSupport.park();
    }
  }

  private void pass(Task me) {
    running = null;
    me.spins = 0;
    me.pruneMonitors();
    if (!me.monitors.isEmpty()) {
      inMonitors.add(me);
    }
    // A selector returns at once in an interrupted thread.
    boolean interrupted = Thread.interrupted();
    Task next = next();
    if (next == me) {
      running = me;
    } else {
      grant(next);
      awaitTurn(me);
    }
    if (interrupted) {
      me.thread.interrupt();
    }
    inMonitors.remove(me);
    me.needsMonitor = null;
    requireAlive(me);
  }

  private static void grant(Task next) {
    Object monitor = next.waitsIn;
    running = next;
    if (monitor == null) {
      LockSupport.unpark(next.thread);
    } else {
      synchronized (monitor) {
        monitor.notifyAll();
      }
    }
  }

  private void awaitTurn(Task me) {
    boolean interrupted = false;
    while (running != me) {
      if (stuck != null && me == visitor) {
        throw new AssertionError(stuck);
      }
      if (me.waitsIn == null) {
        LockSupport.park(this);
        interrupted |= Thread.interrupted();
      } else {
        try {
          me.waitsIn.wait();
        } catch (InterruptedException _) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      me.thread.interrupt();
    }
  }

  private Task next() {
    switches.incrementAndGet();
    if (++switchesInInstant > SWITCHES_IN_ONE_INSTANT) {
      pollSockets();
      advanceTo(elapsed + TICK_NANOS);
    }
    while (true) {
      for (Runnable change = fromOutside.poll(); change != null; change = fromOutside.poll()) {
        change.run();
      }
      Task next = takeReady();
      if (next != null) {
        return next;
      }
      if (!pollSockets()) {
        passTime();
      }
    }
  }

  /**
   * The order of the processes depends only on the seed and the time. So a class that loads in one
   * run, and is loaded already in the next, does not change it.
   */
  private Task takeReady() {
    int best = -1;
    long bestRank = 0;
    for (int i = 0; i < ready.size(); i++) {
      Task task = ready.get(i);
      long rank = mix(task.process.seed(), elapsed);
      if ((best < 0 || rank < bestRank)
          && (task.needsMonitor == null || !isHeldByAnother(task.needsMonitor, task))) {
        best = i;
        bestRank = rank;
      }
    }
    return best < 0 ? null : ready.remove(best);
  }

  private boolean isHeldByAnother(Object monitor, Task asking) {
    for (Task holder : inMonitors) {
      if (holder != asking && holder.waitsIn != monitor && holder.holds(monitor)) {
        return true;
      }
    }
    return false;
  }

  private boolean pollSockets() {
    boolean any = false;
    for (int i = 0; i < atSockets.size(); ) {
      Task task = atSockets.get(i);
      if (task.socketReady.getAsBoolean()) {
        wake(task);
        any = true;
      } else {
        i++;
      }
    }
    return any;
  }

  private void passTime() {
    if (deadlines.isEmpty()) {
      // Only a real thread can end this, such as the one that watches the test's time.
      LockSupport.parkNanos(TICK_NANOS);
    } else {
      advanceTo(deadlines.first().deadline);
    }
  }

  private void advanceTo(long time) {
    if (time > elapsed) {
      elapsed = time;
      switchesInInstant = 0;
    }
    while (!deadlines.isEmpty() && deadlines.first().deadline <= elapsed) {
      wake(deadlines.first());
    }
  }
}

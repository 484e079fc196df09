package io.clusterapi.simulation.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A thread under the {@link Scheduler}. Only the running thread touches these fields. */
final class Task {
  private static final int MONITORS_BEFORE_PRUNING = 16;

  final Thread thread;
  VirtualProcess process;

  /** Whether it has begun to run. */
  boolean begun;

  /** Whether it waits for its deadline, for a socket, or for another thread. */
  boolean waiting;

  /** The permit of {@code LockSupport}. */
  boolean permit;

  /** Whether it waits for that permit. */
  boolean parked;

  long deadline;

  /** Orders tasks with equal deadlines. */
  long ticket;

  /** Tells whether the socket or selector for which it waits is ready. */
  BooleanSupplier socketReady;

  /** The object in whose {@code wait} it is. */
  Object waitsIn;

  /** It runs only when no other task holds this monitor. */
  Object needsMonitor;

  /** The monitors that it may hold. The list is exact while another task runs. */
  final List<Object> monitors = new ArrayList<>();

  /** The tasks that wait for its end. */
  final List<Task> joiners = new ArrayList<>();

  /** How often it has asked its selector since it last waited. */
  int spins;

  /** How often {@link Killed} was thrown at it. */
  int kills;

  Task(Thread thread, VirtualProcess process) {
    this.thread = thread;
    this.process = process;
  }

  void enter(Object monitor) {
    if (monitors.size() >= MONITORS_BEFORE_PRUNING) {
      pruneMonitors();
    }
    if (!holds(monitor)) {
      monitors.add(monitor);
    }
  }

  /** Only its own thread may call this. */
  void pruneMonitors() {
    for (int i = monitors.size() - 1; i >= 0; i--) {
      if (!Thread.holdsLock(monitors.get(i))) {
        monitors.remove(i);
      }
    }
  }

  boolean holds(Object monitor) {
    for (Object held : monitors) {
      if (held == monitor) {
        return true;
      }
    }
    return false;
  }
}

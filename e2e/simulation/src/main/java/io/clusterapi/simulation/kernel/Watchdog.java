package io.clusterapi.simulation.kernel;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Fails the test when the running thread waits in a way that the scheduler cannot see, such as for
 * the output of another program. No other thread could end that wait.
 */
final class Watchdog {
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final int LOOKS_AT_AN_IDLE_THREAD = 20;
  private static final int LOOKS_AT_A_BUSY_THREAD = 180;

  private static volatile Scheduler watched;

  private Watchdog() {}

  static synchronized void watch(Scheduler scheduler) {
    if (watched == null) {
      Thread thread = new Thread(Watchdog::run, "simulation-watchdog");
      thread.setDaemon(true);
      thread.start();
    }
    watched = scheduler;
  }

  private static void run() {
    long switches = -1;
    long cpu = -1;
    int looks = 0;
    int idleLooks = 0;
    while (true) {
      LockSupport.parkNanos(LOOK.toNanos());
      Scheduler scheduler = watched;
      Thread running = Scheduler.runningThread();
      looks = running != null && scheduler.switches() == switches ? looks + 1 : 0;
      switches = scheduler.switches();
      long used =
          looks == 0
              ? -1
              : ManagementFactory.getThreadMXBean().getThreadCpuTime(running.threadId());
      idleLooks = looks > 0 && used == cpu ? idleLooks + 1 : 0;
      cpu = used;
      if (looks >= LOOKS_AT_A_BUSY_THREAD || idleLooks >= LOOKS_AT_AN_IDLE_THREAD) {
        scheduler.giveUp(describe(running));
      }
    }
  }

  private static String describe(Thread running) {
    ThreadInfo info = threadInfo(running.threadId());
    StringBuilder text = new StringBuilder("The simulation stands still in ");
    append(text, info);
    if (info.getLockOwnerId() >= 0) {
      append(text.append("The monitor belongs to "), threadInfo(info.getLockOwnerId()));
    }
    return text.toString();
  }

  private static ThreadInfo threadInfo(long id) {
    return ManagementFactory.getThreadMXBean().getThreadInfo(id, 60);
  }

  private static void append(StringBuilder text, ThreadInfo info) {
    text.append("the thread ").append(info.getThreadName()).append('\n');
    for (StackTraceElement frame : info.getStackTrace()) {
      text.append("\tat ").append(frame).append('\n');
    }
  }
}

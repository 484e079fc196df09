package io.clusterapi.benchmarks.stack;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Holds processes of the benchmark's own stack to a share of a core, as a Pod's CPU limit does. It
 * stops a process by a signal until the process has earned the time that it used. Control groups
 * would need root and change the host.
 */
public final class CpuLimit implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMillis(20);

  /** An idle process saves unused CPU time for at most this period. */
  private static final Duration PERIOD = Duration.ofMillis(200);

  /** The shell sends the signals. When this JVM ends, it lets all processes go on. */
  private static final String SIGNALS = "while read s p; do kill -$s $p; done; kill -CONT %s";

  private static final class Limited {
    final ProcessHandle process;
    long used;
    double credit;
    boolean stopped;

    Limited(ProcessHandle process) {
      this.process = process;
      this.used = cpuNanos(process);
    }
  }

  private final List<Limited> limited = new ArrayList<>();
  private final double share;
  private final Process shell;
  private final Thread thread = new Thread(this::run, "cpu-limit");
  private volatile boolean closed;

  /**
   * @param share of one core, for each process
   */
  public CpuLimit(List<ProcessHandle> processes, double share) throws IOException {
    this.share = share;
    processes.forEach(process -> limited.add(new Limited(process)));
    String pids =
        processes.stream().map(each -> Long.toString(each.pid())).collect(Collectors.joining(" "));
    shell = new ProcessBuilder("sh", "-c", SIGNALS.formatted(pids)).start();
    thread.setDaemon(true);
    thread.start();
  }

  /** The CPU time of a process so far; 0 once it has ended. */
  public static long cpuNanos(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  private void run() {
    try (Writer signals = shell.outputWriter(StandardCharsets.US_ASCII)) {
      long last = System.nanoTime();
      while (!closed) {
        LockSupport.parkNanos(LOOK.toNanos());
        long now = System.nanoTime();
        for (Limited each : limited) {
          if (each.process.isAlive() && account(each, now - last)) {
            signals.write("%s %d\n".formatted(each.stopped ? "STOP" : "CONT", each.process.pid()));
          }
        }
        signals.flush();
        last = now;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("The shell that sends the signals has ended", e);
    }
  }

  /** Answers whether the process has to change between running and standing still. */
  private boolean account(Limited each, long passed) {
    long used = Math.max(each.used, cpuNanos(each.process));
    each.credit =
        Math.min(share * PERIOD.toNanos(), each.credit + share * passed - (used - each.used));
    each.used = used;
    boolean before = each.stopped;
    each.stopped = each.credit < 0;
    return each.stopped != before;
  }

  @Override
  public void close() throws InterruptedException {
    closed = true;
    thread.join();
    shell.waitFor();
  }
}

package io.clusterapi.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A server process that we started, with its log file and its record on disk. */
public final class ChildProcess implements Running {
  private static final Duration KILLED_WITHIN = Duration.ofSeconds(20);
  private static final Duration ASK_AGAIN = Duration.ofMillis(30);

  private final ChildSettings settings;
  private final Process process;
  private final ProcessIdentity identity;

  private ChildProcess(ChildSettings settings, Process process, ProcessIdentity identity) {
    this.settings = settings;
    this.process = process;
    this.identity = identity;
  }

  /**
   * Starts the process and records it.
   *
   * @throws StartException when the command cannot be run, or when the record names a process that
   *     still runs
   */
  public static ChildProcess start(ChildSettings settings) {
    refuseSecond(settings);
    List<String> command = new ArrayList<>(OwnSession.prefix());
    command.addAll(settings.command());
    try {
      Files.createDirectories(settings.logFile().toAbsolutePath().getParent());
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(settings.logFile().toFile()));
      if (settings.folder() != null) {
        builder.directory(settings.folder().toFile());
      }
      for (Map.Entry<String, String> variable : settings.environment().entrySet()) {
        if (variable.getValue().isEmpty()) {
          builder.environment().remove(variable.getKey());
        } else {
          builder.environment().put(variable.getKey(), variable.getValue());
        }
      }
      Process process = builder.start();
      ProcessIdentity identity =
          ProcessIdentity.of(process.toHandle())
              .orElseGet(() -> new ProcessIdentity(process.pid(), "ended at once"));
      if (settings.recordFile() != null) {
        new ProcessRecord(settings.name(), identity, settings.port()).write(settings.recordFile());
      }
      ChildProcess child = new ChildProcess(settings, process, identity);
      if (settings.endsWithThisJvm()) {
        child.tie();
      }
      return child;
    } catch (IOException e) {
      throw new StartException("Cannot start %s: %s".formatted(settings.name(), e.getMessage()), e);
    }
  }

  private static void refuseSecond(ChildSettings settings) {
    if (settings.recordFile() == null) {
      return;
    }
    ProcessRecord.read(settings.recordFile())
        .filter(earlier -> earlier.running().isPresent())
        .ifPresent(earlier -> {
          throw new StartException(
              "%s is already running as process %d, started earlier and recorded in %s. Stop that process first."
                  .formatted(settings.name(), earlier.identity().pid(), settings.recordFile()));
        });
  }

  private void tie() {
    Guard guard = Guard.get();
    guard.watch(pid(), settings.stopSignal());
    process.onExit().thenRun(() -> guard.ended(pid(), settings.stopSignal()));
  }

  /**
   * Waits until the process is ready, for as long as it keeps using CPU.
   *
   * @param ready checked every few milliseconds
   * @param idle how long the process may do nothing; a busy process gets ten times as long
   * @throws StartException when the process ends first or the time is over; its last log lines are
   *     in the message. The process is stopped.
   */
  public void awaitReady(BooleanSupplier ready, Duration idle) {
    long start = System.nanoTime();
    long looked = start;
    StartPatience patience = new StartPatience(idle, start);
    try {
      while (!ready.getAsBoolean()) {
        if (process.waitFor(ASK_AGAIN.toMillis(), TimeUnit.MILLISECONDS)) {
          throw new StartException(
              "%s exited during startup (exit code %d).%s"
                  .formatted(settings.name(), process.exitValue(), lastWords()));
        }
        long now = System.nanoTime();
        // This check is rare, since cpu() reads the whole process table.
        if (now - looked > idle.toNanos() / 10) {
          looked = now;
          if (patience.isOver(now, cpu())) {
            kill();
            throw new StartException(
                "%s was not ready after %d s and was stopped.%s"
                    .formatted(
                        settings.name(), Duration.ofNanos(now - start).toSeconds(), lastWords()));
          }
        }
      }
    } catch (InterruptedException e) {
      kill();
      Thread.currentThread().interrupt();
      throw new StartException(settings.name() + " was interrupted while it was starting", e);
    }
  }

  // Includes the child processes, because PostgreSQL recovers its data in a child.
  private Duration cpu() {
    return Stream.concat(Stream.of(process.toHandle()), process.toHandle().descendants())
        .map(handle -> handle.info().totalCpuDuration().orElse(Duration.ZERO))
        .reduce(Duration.ZERO, Duration::plus);
  }

  private String lastWords() {
    return " Its last log lines, from %s:%n%s".formatted(logFile(), LogFile.tail(logFile(), 12));
  }

  @Override
  public CompletableFuture<Integer> onExit() {
    return process.onExit().thenApply(Process::exitValue);
  }

  @Override
  public int port() {
    return settings.port();
  }

  @Override
  public long pid() {
    return process.pid();
  }

  @Override
  public ProcessIdentity identity() {
    return identity;
  }

  @Override
  public boolean isAlive() {
    return process.isAlive();
  }

  @Override
  public Path logFile() {
    return settings.logFile();
  }

  @Override
  public void kill() {
    process.destroyForcibly();
    if (!hasEnded(KILLED_WITHIN) && process.isAlive() && !Thread.currentThread().isInterrupted()) {
      throw new IllegalStateException(
          "%s (process %d) did not exit within %d s after SIGKILL"
              .formatted(settings.name(), pid(), KILLED_WITHIN.toSeconds()));
    }
    forget();
  }

  @Override
  public void close() {
    if (process.isAlive()) {
      settings.stopSignal().send(process.toHandle());
      if (!hasEnded(settings.stopWithin())) {
        kill();
      }
    }
    forget();
  }

  /**
   * Stops a process that an earlier program recorded; nothing happens when it has ended.
   *
   * @return whether there was a process to stop
   */
  public static boolean stop(Path recordFile, StopSignal signal, Duration within) {
    boolean stopped =
        ProcessRecord.read(recordFile)
            .flatMap(ProcessRecord::running)
            .map(handle -> {
              stop(handle, signal, within);
              return true;
            })
            .orElse(false);
    delete(recordFile);
    return stopped;
  }

  private static void stop(ProcessHandle handle, StopSignal signal, Duration within) {
    if (ProcessIdentity.of(handle).isEmpty()) {
      return;
    }
    signal.send(handle);
    if (!awaitEnd(handle, within)) {
      handle.destroyForcibly();
      awaitEnd(handle, KILLED_WITHIN);
    }
  }

  // Checks by ProcessIdentity. In a container without an init, an ended orphan stays in the process
  // table, and ProcessHandle reports it as alive.
  private static boolean awaitEnd(ProcessHandle handle, Duration within) {
    long deadline = System.nanoTime() + within.toNanos();
    while (ProcessIdentity.of(handle).isPresent()) {
      if (System.nanoTime() > deadline) {
        return false;
      }
      try {
        handle.onExit().get(20, TimeUnit.MILLISECONDS);
      } catch (TimeoutException _) {
        // The loop checks again.
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return false;
      } catch (ExecutionException e) {
        throw new IllegalStateException("Cannot wait for process " + handle.pid(), e.getCause());
      }
    }
    return true;
  }

  private boolean hasEnded(Duration within) {
    try {
      return process.waitFor(within.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void forget() {
    if (settings.recordFile() != null) {
      delete(settings.recordFile());
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot remove the process record " + file, e);
    }
  }
}

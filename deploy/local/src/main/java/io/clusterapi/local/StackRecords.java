package io.clusterapi.local;

import io.clusterapi.embedded.ChildProcess;
import io.clusterapi.embedded.Ports;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.embedded.StartException;
import io.clusterapi.embedded.StopSignal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The recorded processes of a state folder's stack, started by any launcher.
 *
 * @param state the state folder
 */
public record StackRecords(StateFolder state) {
  // With twenty busy processes on two cores, a service took 35 s to write 100 MB of class data at
  // its end. Killing it would waste that time.
  static final Duration WRITING_ARCHIVE = Duration.ofMinutes(5);
  // A service ends within a second, or within five on a busy machine.
  private static final Duration SERVICE_STOP = Duration.ofSeconds(30);
  private static final Duration BASE_STOP = Duration.ofSeconds(30);
  private static final Duration LAUNCHER_STOP = Duration.ofSeconds(90);

  /** The components whose recorded process runs. */
  public Map<Component, ProcessRecord> running() {
    Map<Component, ProcessRecord> running = new TreeMap<>();
    for (Component component : Component.values()) {
      read(component)
          .filter(record -> record.running().isPresent())
          .ifPresent(record -> running.put(component, record));
    }
    return running;
  }

  /** The components that were started and not stopped, whether or not they still run. */
  public Set<Component> recorded() {
    Set<Component> recorded = new TreeSet<>();
    for (Component component : Component.values()) {
      read(component).ifPresent(_ -> recorded.add(component));
    }
    return recorded;
  }

  /** The state folder of the stack whose broker or database uses this port, if there is one. */
  static Optional<Path> ofPort(int port) {
    return Ports.holder(port)
        .flatMap(holder -> workingFolder(holder.pid()))
        .flatMap(folder ->
            Stream.iterate(folder, Objects::nonNull, Path::getParent)
                .filter(parent -> parent.endsWith("data"))
                .map(Path::getParent)
                .filter(parent -> parent != null && Files.isDirectory(parent.resolve("run")))
                .findFirst());
  }

  // Works for processes of the same user.
  private static Optional<Path> workingFolder(long pid) {
    try {
      return Optional.of(
          Files.readSymbolicLink(Path.of("/proc", Long.toString(pid), "cwd")).toAbsolutePath());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** The record of a component, whether or not it runs. */
  public Optional<ProcessRecord> read(Component component) {
    return ProcessRecord.read(state.record(component));
  }

  /**
   * Stops all recorded processes that still run, beginning with a launcher in the foreground.
   *
   * @return whether anything was running
   */
  public boolean stopAll(StackListener listener) {
    boolean anything = !running().isEmpty();
    Optional<ProcessRecord> launcher =
        ProcessRecord.read(state.launcherRecord())
            .filter(record -> record.identity().pid() != ProcessHandle.current().pid());
    if (launcher.flatMap(ProcessRecord::running).isPresent()) {
      anything = true;
      ChildProcess.stop(state.launcherRecord(), StopSignal.TERM, LAUNCHER_STOP);
    }
    stop(new TreeSet<>(Component.values()), listener);
    for (Component service : Component.services()) {
      Replica.further(service, Replica.MOST).forEach(replica -> replica.forgetPort(state));
    }
    return anything;
  }

  /** Stops the given components that run, and removes the records of ended processes. */
  public void stop(Set<Component> components, StackListener listener) {
    Map<Component, ProcessRecord> left = running();
    stopInOrder(component -> {
      if (!components.contains(component)) {
        return;
      }
      FurtherReplicas.stop(component, state);
      Instant start = Instant.now();
      boolean runs = left.containsKey(component);
      if (runs) {
        listener.stopping(component);
      }
      Duration within =
          runs && writesArchive(left.get(component)) ? WRITING_ARCHIVE : patience(component);
      ChildProcess.stop(state.record(component), ProcessDescriptions.stopSignal(component), within);
      if (runs) {
        listener.stopped(component, Duration.between(start, Instant.now()));
      }
    });
  }

  /**
   * Stops services first, since they write to the others; then the clouds, and finally the servers
   * with the data. Components of the same role stop at the same time.
   */
  static void stopInOrder(Consumer<Component> stop) {
    for (Component.Role role :
        List.of(Component.Role.SERVICE, Component.Role.CLOUD, Component.Role.BASE)) {
      Together.all(Component.values().stream().filter(each -> each.role() == role).toList(), stop);
    }
  }

  private static boolean writesArchive(ProcessRecord record) {
    return record
        .identity()
        .running()
        .flatMap(process -> process.info().commandLine())
        .filter(command -> command.contains("-XX:ArchiveClassesAtExit"))
        .isPresent();
  }

  /** How long a clean stop may take. */
  public static Duration patience(Component component) {
    return component.role() == Component.Role.BASE ? BASE_STOP : SERVICE_STOP;
  }

  /**
   * Prevents two commands from starting or stopping the same stack at the same time. Closing the
   * lock admits the next one.
   */
  public Lock lock() {
    Path file = state.run().resolve("lock");
    try {
      Files.createDirectories(state.run());
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      FileLock lock = tryLock(channel);
      if (lock == null) {
        channel.close();
        throw new StartException(
            "Another ./capi command is starting or stopping this management plane."
                + " Wait for that command to finish, then run: ./capi status");
      }
      return () -> {
        try {
          channel.close();
        } catch (IOException e) {
          throw new UncheckedIOException("Cannot release " + file, e);
        }
      };
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot lock " + file, e);
    }
  }

  private static FileLock tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException _) {
      return null;
    }
  }

  /** Held while a stack starts or stops. */
  @FunctionalInterface
  public interface Lock extends AutoCloseable {
    @Override
    void close();
  }
}

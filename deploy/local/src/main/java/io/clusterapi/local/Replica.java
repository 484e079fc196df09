package io.clusterapi.local;

import io.clusterapi.embedded.Ports;
import io.clusterapi.embedded.ProcessRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One process of a service. The first is the component itself. Each further one has a free port,
 * and a log and a record of its own.
 *
 * @param number from 1
 */
public record Replica(Component service, int number) {
  /** The most replicas of a service in a local stack. */
  public static final int MOST = 6;

  /** The replicas of a component. Only services with a database have several. */
  public static List<Replica> of(Component component, int count) {
    boolean several = component.role() == Component.Role.SERVICE && component != Component.GATEWAY;
    return IntStream.rangeClosed(1, several ? count : 1)
        .mapToObj(number -> new Replica(component, number))
        .toList();
  }

  /** The replicas after the first. */
  public static List<Replica> further(Component component, int count) {
    return of(component, count).stream().skip(1).toList();
  }

  /** The name for users, such as {@code machine-svc-2}. */
  public String id() {
    return number == 1 ? service.id() : service.id() + "-" + number;
  }

  public Path log(StateFolder state) {
    return state.logs().resolve(id() + ".log");
  }

  /** Its last process, unless that was stopped. */
  public Optional<ProcessRecord> read(StateFolder state) {
    return ProcessRecord.read(recordFile(state));
  }

  public boolean runs(StateFolder state) {
    return read(state).flatMap(ProcessRecord::running).isPresent();
  }

  /** The port of a further replica. It stays until the stack is down, since others know it. */
  int port(StateFolder state) {
    synchronized (Replica.class) {
      try {
        if (!Files.exists(portFile(state))) {
          Files.createDirectories(state.run());
          Files.writeString(portFile(state), Integer.toString(Ports.free()));
        }
        return Integer.parseInt(Files.readString(portFile(state)).strip());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  void forgetPort(StateFolder state) {
    try {
      Files.deleteIfExists(portFile(state));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path portFile(StateFolder state) {
    return state.run().resolve(id() + ".port");
  }

  /** The JVM options by which its next process learns why the last one ended. */
  List<String> prepareCrashLog(StateFolder state) {
    try {
      Files.createDirectories(state.run());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return JvmOptions.crashLog(state.run().resolve(id() + ".jvm").toString());
  }

  Path recordFile(StateFolder state) {
    return state.run().resolve(id() + ".process");
  }
}

package io.clusterapi.embedded;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** The base of the embedded Kafka and PostgreSQL: a server that runs as a child process. */
abstract class EmbeddedServer implements Running {
  private static final int PORT_ATTEMPTS = 5;

  private final ChildProcess process;

  EmbeddedServer(ChildProcess process) {
    this.process = process;
  }

  /**
   * Starts a server on the given port, or on a free port.
   *
   * @param port 0 for any
   * @param server the server's name in messages: {@code Kafka}
   * @param setting the key with which a user chooses another port
   * @throws PortTakenException when the port of the settings is taken
   */
  static <S> S onPort(int port, String server, String setting, IntFunction<S> start) {
    if (port != 0) {
      Ports.require(port, server, setting);
      return start.apply(port);
    }
    StartException last = null;
    for (int attempt = 0; attempt < PORT_ATTEMPTS; attempt++) {
      try {
        return start.apply(Ports.free());
      } catch (StartException e) {
        // Between finding a port free and listening on it another program can take it. The
        // server's log is the only sign of that.
        if (!e.getMessage().contains("Address already in use")) {
          throw e;
        }
        last = e;
      }
    }
    throw last;
  }

  @Override
  public int port() {
    return process.port();
  }

  @Override
  public long pid() {
    return process.pid();
  }

  @Override
  public ProcessIdentity identity() {
    return process.identity();
  }

  @Override
  public boolean isAlive() {
    return process.isAlive();
  }

  @Override
  public Path logFile() {
    return process.logFile();
  }

  @Override
  public CompletableFuture<Integer> onExit() {
    return process.onExit();
  }

  @Override
  public void kill() {
    process.kill();
  }

  @Override
  public void close() {
    process.close();
  }
}

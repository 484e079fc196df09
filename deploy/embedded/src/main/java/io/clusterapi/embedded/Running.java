package io.clusterapi.embedded;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** A server that runs as a process of its own. */
public interface Running extends AutoCloseable {

  /** The port of 127.0.0.1 it serves. */
  int port();

  /** The ID of its process. */
  long pid();

  /** The ID and start time of its process. */
  ProcessIdentity identity();

  /** Whether the process runs. */
  boolean isAlive();

  /** The file that receives its output. */
  Path logFile();

  /** Completes with the exit code when the process ends, for any reason. */
  CompletableFuture<Integer> onExit();

  /** Ends it at once, as a crash would (SIGKILL); returns when the process is gone. */
  void kill();

  /** Stops it in order and waits for its end; does nothing when it has ended. */
  @Override
  void close();
}

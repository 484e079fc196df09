package io.clusterapi.http;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.clusterapi.failure.PlainWords;
import io.quarkus.runtime.Startup;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Rotates the log files of a local stack, including those of Kafka and PostgreSQL. No launcher
 * stays behind a detached stack, so each service does this, and one running service is enough.
 */
@Startup
@Singleton
public class LogRotation {
  static final long MAX_BYTES = 8L << 20;
  private static final long PERIOD_MILLIS = 30_000;
  private static final Logger LOG = Logger.getLogger(LogRotation.class);

  public LogRotation(
      Vertx vertx,
      @ConfigProperty(name = "capi.log.rotated-directory") Optional<String> directory) {
    directory
        .map(Path::of)
        .ifPresent(logs ->
            vertx.setPeriodic(
                PERIOD_MILLIS,
                _ ->
                    vertx.executeBlocking(() -> {
                      rotateAll(logs);
                      return null;
                    })));
  }

  static void rotateAll(Path directory) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.log")) {
      for (Path file : files) {
        if (file.toFile().length() > MAX_BYTES) {
          rotate(file);
        }
      }
    } catch (IOException e) {
      LOG.warnf("cannot read capi.log.rotated-directory: %s", PlainWords.of(e));
    }
  }

  /**
   * A process appends to its open file, and would follow a rename. So this copies and truncates.
   */
  private static void rotate(Path file) {
    try (FileChannel log = FileChannel.open(file, READ, WRITE)) {
      if (log.tryLock() == null || log.size() <= MAX_BYTES) {
        return;
      }
      try (FileChannel copy =
          FileChannel.open(Path.of(file + ".1"), CREATE, WRITE, TRUNCATE_EXISTING)) {
        long position = Math.max(0, log.size() - 2 * MAX_BYTES);
        try {
          // The later rounds take the lines that were written during the first.
          for (int round = 0; round < 3; round++) {
            position += log.transferTo(position, 2 * MAX_BYTES, copy);
          }
        } finally {
          // On a full disk, space matters more than old lines.
          log.truncate(0);
        }
      }
    } catch (IOException e) {
      LOG.warnf("cannot rotate %s: %s", file, PlainWords.of(e));
    }
  }
}

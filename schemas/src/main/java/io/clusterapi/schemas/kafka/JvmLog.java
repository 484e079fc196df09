package io.clusterapi.schemas.kafka;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file into which the JVM copies its own messages ({@code -XX:+LogVMOutput}). No Java code runs
 * after {@code -XX:+ExitOnOutOfMemoryError}, so only this file tells why a process ended.
 */
record JvmLog(Path file) {
  private static final String LAST_WORDS = "Terminating due to java.lang.OutOfMemoryError";

  /** The log of this JVM; empty if it writes none. */
  static Optional<JvmLog> find() {
    try {
      String name =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
              .getVMOption("LogFile")
              .getValue();
      return name.isEmpty() ? Optional.empty() : Optional.of(new JvmLog(Path.of(name)));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  Path sibling(String suffix) {
    return Path.of(file + "." + suffix);
  }

  /**
   * Renames the open log, which the next JVM would truncate. It replaces the log of the last
   * process. Returns whether that process ran out of memory.
   */
  boolean takeOver() throws IOException {
    Path kept = sibling("current");
    boolean outOfMemory = Files.exists(kept) && reportsOutOfMemory(kept);
    // It lists the system properties.
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    Files.move(file, kept, StandardCopyOption.ATOMIC_MOVE);
    return outOfMemory;
  }

  private static boolean reportsOutOfMemory(Path log) throws IOException {
    try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
      return lines.anyMatch(line -> line.startsWith(LAST_WORDS));
    }
  }
}

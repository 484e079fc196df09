package io.clusterapi.embedded;

import java.nio.file.Path;
import java.util.List;

/**
 * The start of a command that runs one of our Java programs: this JVM's Java, with a fixed locale
 * and encoding. In a Turkish locale {@code "classic".toUpperCase()} is {@code CLASSİC}, and
 * libraries that compare such words do not start.
 */
public final class JavaCommand {
  /** The locale options of every JVM, including the launcher's. */
  public static final List<String> LOCALE =
      List.of("-Duser.language=en", "-Duser.country=US", "-Dfile.encoding=UTF-8");

  /** Makes a JVM return memory that it does not use. */
  public static final List<String> RETURN_MEMORY =
      List.of(
          "-XX:MinHeapFreeRatio=30",
          "-XX:MaxHeapFreeRatio=50",
          "-XX:-ShrinkHeapInSteps",
          "-XX:TrimNativeHeapInterval=20000");

  /**
   * Spares a JVM page faults. It reads a class-data archive in place: moving the archive to a
   * random address copies all of it, 150 MB for a service. The heap gets huge pages where Linux has
   * them.
   */
  public static final List<String> FEW_PAGE_FAULTS =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0",
          "-XX:+UseTransparentHugePages",
          "-Xlog:pagesize=off");

  /** An idle JVM would wake four times a second to look for unused monitors. */
  public static final List<String> FEW_WAKES =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:AsyncDeflationInterval=10000");

  /** Shrinks each object by four bytes. */
  public static final String COMPACT_HEADERS = "-XX:+UseCompactObjectHeaders";

  private static final int FIRST_HEAP_MEGABYTES = 48;

  private JavaCommand() {}

  /**
   * Options for a heap that begins small. By default it begins with a 64th of the machine's memory,
   * and the JVM soon touches a third of that.
   */
  public static List<String> heap(int megabytes) {
    return List.of(
        "-Xms" + Math.min(FIRST_HEAP_MEGABYTES, megabytes) + "m", "-Xmx" + megabytes + "m");
  }

  /** The program {@code java}. */
  public static String program() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }
}

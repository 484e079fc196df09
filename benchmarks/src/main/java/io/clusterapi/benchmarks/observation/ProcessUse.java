package io.clusterapi.benchmarks.observation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the kernel's usage counters of a process and its descendants. */
final class ProcessUse {
  // sysconf(_SC_CLK_TCK), which Linux fixes at 100 for everything user space sees.
  private static final double TICKS_PER_SECOND = 100;

  private ProcessUse() {}

  /**
   * The CPU-seconds of a process and of its living and ended children. PostgreSQL has a child
   * process for each connection.
   */
  static double cpuSeconds(long pid) {
    return family(pid).mapToDouble(each -> ticks(each, each == pid)).sum() / TICKS_PER_SECOND;
  }

  /** The proportional set size of a process and its descendants, in bytes. */
  static OptionalLong memoryBytes(long pid) {
    return OptionalLong.of(family(pid).mapToLong(ProcessUse::proportionalBytes).sum());
  }

  /** The most resident memory that a process has had, shared pages included. */
  static long peakBytes(long pid) {
    try {
      return readBytes(pid, "status", "VmHWM:");
    } catch (IOException ended) {
      throw new IllegalStateException("Process %d is gone".formatted(pid), ended);
    }
  }

  /**
   * Bytes of live objects by class, after a full collection; empty when the process is no JVM of
   * ours.
   */
  static Map<String, Double> liveBytesAfterCollection(long pid) {
    // Attaching sends SIGQUIT. A JVM answers it, but PostgreSQL would stop at once.
    if (!isJvm(pid)) {
      return Map.of();
    }
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    try {
      Process process =
          new ProcessBuilder(jcmd.toString(), Long.toString(pid), "GC.class_histogram")
              .redirectErrorStream(true)
              .start();
      List<String> lines =
          new String(process.getInputStream().readAllBytes(), UTF_8).lines().toList();
      process.waitFor();
      return classes(lines);
    } catch (IOException _) {
      return Map.of();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Map.of();
    }
  }

  /**
   * The collector of services leaves gaps of up to 5 % of the heap uncompacted and fills them with
   * filler objects, which the histogram counts like others: some 5 MB that come and go from one
   * collection to the next, 150 KB for each of 30 clusters.
   */
  private static final Pattern FILLER =
      Pattern.compile("(\\[L)?jdk\\.internal\\.vm\\.Filler\\w+;?");

  // "   1:         90532        4345536  java.util.HashMap$Node (java.base@25.0.3)"
  static Map<String, Double> classes(List<String> histogram) {
    Map<String, Double> bytes = new HashMap<>();
    for (String line : histogram) {
      String[] words = line.strip().split("\\s+");
      if (words.length >= 4 && words[0].endsWith(":") && !FILLER.matcher(words[3]).matches()) {
        bytes.merge(words[3], Double.parseDouble(words[2]), Double::sum);
      }
    }
    return bytes;
  }

  private static boolean isJvm(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().command())
        .filter(command -> Path.of(command).getFileName().toString().equals("java"))
        .isPresent();
  }

  private static Stream<Long> family(long pid) {
    return Stream.concat(
        Stream.of(pid),
        ProcessHandle.of(pid).stream().flatMap(ProcessHandle::descendants).map(ProcessHandle::pid));
  }

  // Sums fields 14 to 17 of /proc/PID/stat: utime, stime, cutime and cstime. It counts the fields
  // from behind the name, which may contain spaces.
  private static double ticks(long pid, boolean root) {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      return Long.parseLong(fields[11])
          + Long.parseLong(fields[12])
          + Long.parseLong(fields[13])
          + Long.parseLong(fields[14]);
    } catch (IOException ended) {
      if (root) {
        throw new IllegalStateException(
            "Process %d is gone or this system has no /proc; CPU is read from there".formatted(pid),
            ended);
      }
      return 0;
    }
  }

  private static long proportionalBytes(long pid) {
    try {
      return readBytes(pid, "smaps_rollup", "Pss:");
    } catch (IOException _) {
      return 0;
    }
  }

  private static long readBytes(long pid, String file, String label) throws IOException {
    return Files.readAllLines(Path.of("/proc", Long.toString(pid), file)).stream()
        .filter(line -> line.startsWith(label))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
        .findFirst()
        .orElse(0);
  }
}

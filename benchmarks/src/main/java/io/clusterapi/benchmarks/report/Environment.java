package io.clusterapi.benchmarks.report;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The machine and software of a measurement.
 *
 * @param date when the run began
 * @param commit the last one that changed the services, with {@code +} when they were edited since;
 *     empty outside a checkout
 * @param cores the number of cores
 * @param loadBefore the machine's load average over a minute when the run began
 * @param loadAfter the same when it ended
 * @param yardstickMicros the {@link Yardstick}'s time before the run; null in older results
 * @param versions by the name of the software
 * @param serviceFlags the JVM options of the services
 */
public record Environment(
    String date,
    String commit,
    int cores,
    double loadBefore,
    double loadAfter,
    Double yardstickMicros,
    Map<String, String> versions,
    String serviceFlags) {

  /** The current environment. {@link #loadAfter} holds the current load until the run ends. */
  public static Environment now(Path project) {
    Map<String, String> versions = new TreeMap<>();
    versions.put("java", System.getProperty("java.version"));
    versions.put("system", System.getProperty("os.name") + " " + System.getProperty("os.version"));
    return new Environment(
        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
        commit(project),
        Runtime.getRuntime().availableProcessors(),
        load(),
        load(),
        Yardstick.micros(),
        versions,
        "");
  }

  /** A copy with the load and versions at the end of the run. */
  public Environment ended(Map<String, String> moreVersions, String flags) {
    Map<String, String> all = new TreeMap<>(versions);
    all.putAll(moreVersions);
    return new Environment(date, commit, cores, loadBefore, load(), yardstickMicros, all, flags);
  }

  private static double load() {
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    return Math.rint(load * 100) / 100;
  }

  /** A commit of tests, results or a benchmark makes no other build of the services. */
  public static String commit(Path project) {
    String commit = askGit(project, "log", "-1", "--format=%h", "--abbrev=10");
    String changed = askGit(project, "status", "--porcelain", "--untracked-files=no");
    return changed.isEmpty() ? commit : commit + "+";
  }

  /** Runs a command of Git on the sources of the services. */
  private static String askGit(Path project, String... arguments) {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--", "pom.xml", "schemas", "libs", "services", ":!*/src/test/*"));
    try {
      Process process =
          new ProcessBuilder(command)
              .directory(project.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String said =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      return process.waitFor() == 0 ? said : "";
    } catch (IOException _) {
      return "";
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "";
    }
  }
}

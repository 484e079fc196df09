package io.clusterapi.e2e.fuzz;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/** Runs Jazzer against one target. Only the profile {@code fuzz} puts Jazzer on the class path. */
public final class Fuzzer {
  /** CPU time, so that a busy machine causes no finding. Instrumented code is slow. */
  private static final Duration MAX_CPU_TIME = Duration.ofSeconds(10);

  /** Our code, and the parsers that it calls with the user's input. */
  private static final List<String> INSTRUMENTED =
      List.of(
          "io.clusterapi.**",
          "io.fabric8.zjsonpatch.**",
          "org.apache.commons.compress.**",
          "org.semver4j.**",
          "org.yaml.**");

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private static FuzzTarget target;

  private Fuzzer() {}

  /**
   * Adds the target's seeds to its corpus, and starts Jazzer.
   *
   * @param args the target's name, and the duration in seconds
   */
  public static void main(String[] args) throws Exception {
    String name = args[0];
    if (!FuzzTarget.BY_NAME.containsKey(name)) {
      throw new IllegalArgumentException(
          "There is no fuzz target \"%s\". Set fuzz.target to one of %s."
              .formatted(name, new TreeSet<>(FuzzTarget.BY_NAME.keySet())));
    }
    target = FuzzTarget.BY_NAME.get(name).get();
    Path corpus = Files.createDirectories(Path.of("target/fuzz", name));
    List<byte[]> seeds = target.seeds().toList();
    for (int i = 0; i < seeds.size(); i++) {
      Files.write(corpus.resolve("seed-" + i), seeds.get(i));
    }
    startJazzer(
        "--target_class=" + Fuzzer.class.getName(),
        "--instrumentation_includes=" + String.join(File.pathSeparator, INSTRUMENTED),
        "--custom_hook_includes=" + String.join(File.pathSeparator, INSTRUMENTED),
        "--keep_going=50",
        "--reproducer_path=" + corpus.getParent(),
        "-artifact_prefix=" + Files.createDirectories(Path.of(FuzzTarget.FINDINGS, name)) + "/",
        "-max_total_time=" + args[1],
        "-max_len=8192",
        "-timeout=120",
        "-report_slow_units=120",
        "-print_final_stats=1",
        corpus.toString());
  }

  private static void startJazzer(String... options) throws Exception {
    Class<?> jazzer = Class.forName("com.code_intelligence.jazzer.Jazzer");
    // Jazzer indexes every class that this property lists, which would exhaust the small heap.
    Path jar = Path.of(jazzer.getProtectionDomain().getCodeSource().getLocation().toURI());
    System.setProperty("java.class.path", jar.toString());
    jazzer.getMethod("main", String[].class).invoke(null, (Object) options);
  }

  /** Jazzer calls this method with each input. */
  public static void fuzzerTestOneInput(byte[] input) throws Exception {
    long start = THREADS.getCurrentThreadCpuTime();
    target.accepts(input);
    Duration used = Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - start);
    if (used.compareTo(MAX_CPU_TIME) > 0) {
      throw new AssertionError("The input took " + used.toSeconds() + " s of CPU time");
    }
  }
}

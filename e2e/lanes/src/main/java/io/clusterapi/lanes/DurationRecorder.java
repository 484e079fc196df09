package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The program behind {@code .ci/record}. */
final class DurationRecorder {
  /** Each run appends its measurements to this file, so the last row of a name counts. */
  static final Path MEASUREMENTS = Path.of("target/lanes/durations.txt");

  private DurationRecorder() {}

  static void run(List<String> arguments) throws IOException {
    boolean balance = arguments.contains("--balance");
    List<String> files = arguments.stream().filter(word -> !word.startsWith("-")).toList();
    Path source = files.isEmpty() ? MEASUREMENTS : Path.of(files.getFirst());
    if (!Files.exists(source) && !(balance && files.isEmpty())) {
      throw new IOException(
          "There is no "
              + source
              + ". .ci/run and .ci/all write their durations to "
              + MEASUREMENTS
              + ".");
    }
    Durations measured = Files.exists(source) ? Durations.read(source) : new Durations(Map.of());
    List<TestClass> classes = TestClass.findAll(Path.of(""));
    Durations table = Durations.read(Path.of(Durations.FILE)).update(measured, classes);
    if (balance) {
      table = table.balance();
    }
    Files.writeString(Path.of(Durations.FILE), table.format());
    System.out.printf(
        "%s: %d of %d rows are measured.%n",
        Durations.FILE,
        table.rows().values().stream().filter(Durations.Row::measured).count(),
        table.rows().size());
    Plan plan = new Plan(classes, table);
    for (int share = 0; share < Plan.SHARES; share++) {
      int seconds = table.estimate(plan.ci(share, List.of()).parts());
      System.out.printf(
          "Share %d: %.1f minutes%s%n",
          share,
          seconds / 60.0,
          seconds > Plan.CI_SECONDS ? ", which leaves no time for changed classes" : "");
    }
  }
}

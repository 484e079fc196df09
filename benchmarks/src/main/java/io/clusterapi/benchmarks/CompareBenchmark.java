package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import io.clusterapi.benchmarks.observation.Reading;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Plot;
import io.clusterapi.benchmarks.report.Plots;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.benchmarks.stack.LaunchedStack;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures this build and another one in turns, so that the machine's speed cancels out. */
@Command(name = "compare", sortOptions = false)
final class CompareBenchmark extends Benchmark {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int CLUSTERS = 10;
  private static final double MEGABYTE = 1 << 20;

  @Option(
      names = "--with",
      required = true,
      paramLabel = "FOLDER",
      description = "A checkout of the other build, such as an earlier release.")
  private Path other;

  @Option(
      names = "--rest",
      defaultValue = "60",
      description = "Seconds from the start until memory is read (default: ${DEFAULT-VALUE}).")
  private int rest = 60;

  /** Seconds of the start; bytes of the idle stack and CPU-seconds of a cluster, by component. */
  private record Costs(double start, Map<String, Double> memory, Map<String, Double> cpu) {}

  @Override
  String name() {
    return "compare";
  }

  @Override
  String measures() {
    return "Start, idle memory and CPU of a cluster, each as a ratio to another build in the same run.";
  }

  @Override
  Map<String, String> parameters() {
    return new TreeMap<>(Map.of("clusters", "" + CLUSTERS, "rest", "" + rest));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    Samples figures = new Samples();
    List<Plot> plots = new ArrayList<>();
    for (int run = 0; run < runs(3); run++) {
      Costs theirs = measure(bench, other.toAbsolutePath());
      Costs ours = measure(bench, bench.project());
      add(figures, "start", "s", theirs.start(), ours.start(), 0.5);
      add(
          figures,
          "idle memory",
          "MB",
          sum(theirs.memory()) / MEGABYTE,
          sum(ours.memory()) / MEGABYTE,
          0.6);
      add(figures, "CPU of a cluster", "CPU-s", sum(theirs.cpu()), sum(ours.cpu()), 0.6);
      plots = new ArrayList<>(plot("the other build", theirs));
      plots.addAll(plot("this build", ours));
    }
    return List.of(
        new Result(
            name(),
            name(),
            measures(),
            parameters(),
            bench.environment(choice),
            figures.measurements(),
            plots,
            List.of("Each build ran as its own ./capi up starts it, on an empty folder.")));
  }

  private Costs measure(Bench bench, Path checkout) throws Exception {
    bench.say("Measuring " + checkout);
    try (LaunchedStack launched = new LaunchedStack(checkout)) {
      launched.build();
      double start = launched.start();
      try (BenchStack stack = launched.open();
          StackProbe probe = new StackProbe(stack)) {
        Thread.sleep(rest * 1000L);
        Map<String, Double> memory = probe.usedMemory();
        createClusters(stack, probe, "warm-up");
        Map<String, Double> before = probe.cpu();
        createClusters(stack, probe, "measured");
        Map<String, Double> cpu = new TreeMap<>(probe.cpu());
        cpu.remove(Reading.SELF);
        cpu.replaceAll((component, after) -> (after - before.get(component)) / CLUSTERS);
        return new Costs(start, memory, cpu);
      }
    }
  }

  private static void createClusters(BenchStack stack, StackProbe probe, String prefix) {
    try (ClusterBatch batch = new ClusterBatch(stack.api(), Shape.of(prefix, CLUSTERS))) {
      batch.create(PATIENCE);
      probe.awaitQuiet(PATIENCE);
    }
  }

  private static void add(
      Samples figures, String name, String unit, double theirs, double ours, double wanted) {
    figures.add(name + ", the other build", unit, theirs);
    figures.add(name + ", this build", unit, ours);
    figures.add(name + ", ratio", "", ours / theirs, wanted);
  }

  private static List<Plot> plot(String build, Costs costs) {
    return List.of(
        Plots.bars("idle memory of " + build, "MB", Plots.each(costs.memory(), MEGABYTE)),
        Plots.bars("CPU of a cluster in " + build, "CPU-s", costs.cpu()));
  }

  private static double sum(Map<String, Double> values) {
    return values.values().stream().mapToDouble(Double::doubleValue).sum();
  }
}

package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.copies.Copies;
import io.clusterapi.benchmarks.copies.PatchedFleet;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures one idle fleet without, with, and again without a check and a maximum age. The lower of
 * the two CPU figures without them counts, so that work after the start cannot flatter the ratio.
 */
@Command(name = "patching", sortOptions = false)
final class PatchingBenchmark extends Benchmark {
  private static final double WANTED_RATIO = 1.2;
  private static final String IMAGE_LOOKUP = "ec2:DescribeImages";

  @Option(
      names = {"-N", "--clusters"},
      defaultValue = "1000",
      description = "The size of the fleet (default: ${DEFAULT-VALUE}).")
  private int clusters = 1000;

  @Option(
      names = "--seconds",
      defaultValue = "60",
      description = "How long each of the three measurements is (default: ${DEFAULT-VALUE}).")
  private int seconds = 60;

  @Mixin private Settling settling = new Settling();

  @Override
  String name() {
    return "patching";
  }

  @Override
  String measures() {
    return "CPU and memory of an idle fleet with a WorkloadCheck, a maximum age and pinned images, relative to the same fleet without them.";
  }

  @Override
  Map<String, String> parameters() {
    return Map.of("clusters", Integer.toString(clusters), "seconds", Integer.toString(seconds));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    if (choice.onRunning()) {
      throw new Failure("This benchmark needs a fleet of its own.", "Run it without --on-running.");
    }
    if (clusters < 1 || clusters > Copies.MOST) {
      throw new Failure(
          "Found --clusters %d.".formatted(clusters), "Choose from 1 to " + Copies.MOST + ".");
    }
    Path temporary =
        bench.project().resolve("benchmarks/target/patching-" + ProcessHandle.current().pid());
    choice.useState(choice.state().orElse(temporary));
    try {
      if (!Files.exists(choice.state().orElseThrow())) {
        RepublishBenchmark.createFleet(bench, choice, clusters);
      }
      bench.say("Starting the stack with %d clusters.".formatted(clusters));
      try (BenchStack stack = choice.open(bench.project(), Set.of("aws"), clusters, Map.of());
          StackProbe probe = new StackProbe(stack)) {
        return List.of(compare(bench, choice, stack, probe));
      }
    } finally {
      BenchStack.deleteTree(temporary);
    }
  }

  private Result compare(Bench bench, StackChoice choice, BenchStack stack, StackProbe probe)
      throws Exception {
    if (probe.countAvailable() != clusters) {
      throw new Failure(
          "Found %d available clusters in --state.".formatted(probe.countAvailable()),
          "Specify that number with --clusters, or a new directory.");
    }
    RestartBenchmark.awaitAllCaughtUp(stack, probe, System.nanoTime());
    IdleBenchmark idle = IdleBenchmark.once(seconds, settling);
    PatchedFleet fleet = new PatchedFleet(stack.api(), probe, clusters);
    fleet.disable();
    Result before = idle.measure(bench, choice, probe, clusters);
    fleet.enable();
    Result with = idle.measure(bench, choice, probe, clusters);
    Samples figures = new Samples();
    figures.add("clusters that pass the check", "", fleet.countPassing());
    fleet.proveThatChecksAreLive();
    fleet.disable();
    Result after = idle.measure(bench, choice, probe, clusters);

    figures.add("CPU before", "% of a core", read(before, "CPU"));
    figures.add("CPU after", "% of a core", read(after, "CPU"));
    Result lower = read(before, "CPU") <= read(after, "CPU") ? before : after;
    addRatio(figures, "CPU", "% of a core", lower, with);
    addRatio(figures, "memory", "MB", before, with);
    addRatio(figures, "live objects, all JVMs", "MB", before, with);
    for (String figure : List.of("memory of cluster-svc", "live objects of cluster-svc")) {
      figures.add(figure + ": without", "MB", read(before, figure));
      figures.add(figure + ": with", "MB", read(with, figure));
    }
    figures.add("journal rows a minute: with", "", read(with, "journal rows a minute"));
    figures.add("planning turns a minute: with", "", read(with, "planning turns a minute"));
    figures.add(
        "image lookups since the start", "", probe.read().calls().getOrDefault(IMAGE_LOOKUP, 0.0));
    return new Result(
        "patching-%04d".formatted(clusters),
        name(),
        measures(),
        parameters(),
        bench.environment(choice),
        figures.measurements(),
        List.of(lower.plots().getFirst(), with.plots().getFirst()),
        List.of(
            "The first plot is without the check and the policy, and the second with them.",
            "All clusters use one image in one account. The figures include the simulator."));
  }

  private static void addRatio(
      Samples figures, String figure, String unit, Result without, Result with) {
    figures.add(figure + ": without", unit, read(without, figure));
    figures.add(figure + ": with", unit, read(with, figure));
    figures.add(figure + ": ratio", "", read(with, figure) / read(without, figure), WANTED_RATIO);
  }

  private static double read(Result result, String figure) {
    return result.measurements().stream()
        .filter(measurement -> measurement.name().equals(figure))
        .findFirst()
        .orElseThrow()
        .median();
  }
}

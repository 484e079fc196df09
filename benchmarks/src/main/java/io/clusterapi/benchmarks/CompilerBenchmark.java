package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.observation.Reading;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Plot;
import io.clusterapi.benchmarks.report.Plots;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares the JIT compiler's tiers on warm stacks, which run one after the other. */
@Command(name = "compiler", sortOptions = false)
final class CompilerBenchmark extends Benchmark {
  private static final String SETTING = "capi.local.compiler";
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int BATCHES = 3;
  private static final double MEGABYTE = 1 << 20;

  @Mixin private ClusterOptions shape = new ClusterOptions();

  @Option(
      names = "--warm-up",
      defaultValue = "300",
      description = "Clusters created before the measurement (default: ${DEFAULT-VALUE}).")
  private int warmUp = 300;

  @Option(
      names = {"-N", "--clusters"},
      defaultValue = "20",
      description = "Clusters in each batch (default: ${DEFAULT-VALUE}).")
  private int batchSize = 20;

  @Option(
      names = "--rest",
      defaultValue = "90",
      description =
          "Idle seconds before memory is read; services need a minute to trim their heaps (default: ${DEFAULT-VALUE}).")
  private int rest = 90;

  /** By component: the CPU-seconds per cluster in each batch, and the idle megabytes. */
  private record Usage(List<Map<String, Double>> cpu, Map<String, Double> memory) {}

  @Override
  String name() {
    return "compiler";
  }

  @Override
  String measures() {
    return "CPU per cluster after a warm-up, and idle memory afterwards, with the first and the second compiler tier.";
  }

  @Override
  Map<String, String> parameters() {
    return new TreeMap<>(
        Map.of(
            "warm-up",
            "" + warmUp,
            "clusters",
            "" + batchSize,
            "rest",
            "" + rest,
            "keys",
            "" + shape.keys,
            "workers",
            "" + shape.workers));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    if (choice.onRunning() || choice.state().isPresent() || choice.sets(SETTING)) {
      throw new Failure(
          "compiler starts a new stack for each tier.",
          "Leave out --on-running, --state and --set " + SETTING + ".");
    }
    if (batchSize < 1 || warmUp < 0 || rest < 0) {
      throw new Failure(
          "An option is out of range: %s.".formatted(parameters()),
          "Use at least 1 for --clusters, and at least 0 for --warm-up and --rest.");
    }
    List<Plot> plots = new ArrayList<>();
    Usage c1 = measure(bench, choice, "c1", plots);
    Usage c2 = measure(bench, choice, "c2", plots);
    return List.of(
        new Result(
            name() + "-java" + Runtime.version().feature(),
            name(),
            measures(),
            parameters(),
            bench.environment(choice),
            compare(c1, c2).measurements(),
            plots,
            List.of(
                choice.aboutLimits(),
                "The stack of c2 ran with -XX:TieredStopAtLevel=4, and the same heaps. CPU includes the compiler's threads.",
                "The figures leave out the simulator. All clusters stay, so idle memory includes them.",
                "PostgreSQL does the same work in both stacks: a ratio far from 1 suggests that the machine's speed changed.")));
  }

  private Usage measure(Bench bench, StackChoice choice, String tier, List<Plot> plots)
      throws Exception {
    int total = warmUp + runs(BATCHES) * batchSize;
    // With a larger pool, one batch would pay for the keys of another.
    Map<String, String> settings = Map.of(SETTING, tier, "capi.pki.key-pool-size", "1");
    try (BenchStack stack = choice.open(bench.project(), Set.of("aws"), total, settings);
        StackProbe probe = new StackProbe(stack)) {
      List<Map<String, Double>> batches = new ArrayList<>();
      int created = 0;
      while (created < total) {
        int count = created < warmUp ? Math.min(batchSize, warmUp - created) : batchSize;
        Map<String, Double> cpu = create(stack, probe, created, count);
        created += count;
        bench.say(
            "%s, %d of %d clusters: %.2f CPU-s each".formatted(tier, created, total, sum(cpu)));
        if (created > warmUp) {
          batches.add(cpu);
        }
      }
      Thread.sleep(rest * 1000L);
      Map<String, Double> memory = Plots.each(probe.usedMemory(), MEGABYTE);
      plots.add(
          Plots.bars("CPU per cluster in the last batch, " + tier, "CPU-s", batches.getLast()));
      plots.add(Plots.bars("idle memory, " + tier, "MB", memory));
      return new Usage(batches, memory);
    }
  }

  private Map<String, Double> create(BenchStack stack, StackProbe probe, int existing, int count) {
    try (ClusterBatch batch =
        new ClusterBatch(stack.api(), shape.shape("aws", "benchmark", "tier", count), existing)) {
      Reading before = probe.read();
      batch.create(PATIENCE);
      if (existing + count >= warmUp) {
        probe.awaitQuiet(Duration.ofSeconds(30));
      }
      return Plots.each(probe.read().since(before).cpu(), count);
    }
  }

  private static Samples compare(Usage c1, Usage c2) {
    Samples figures = new Samples();
    String postgres = Component.POSTGRES.id();
    for (int batch = 0; batch < c1.cpu().size(); batch++) {
      Map<String, Double> first = c1.cpu().get(batch);
      Map<String, Double> second = c2.cpu().get(batch);
      figures.add("CPU per cluster, c1", "CPU-s", sum(first));
      figures.add("CPU per cluster, c2", "CPU-s", sum(second));
      figures.add("CPU per cluster, ratio", "", sum(second) / sum(first), 0.75);
      figures.add("CPU of PostgreSQL, ratio", "", second.get(postgres) / first.get(postgres));
    }
    figures.add("idle memory, c1", "MB", sum(c1.memory()));
    figures.add("idle memory, c2", "MB", sum(c2.memory()));
    figures.add("idle memory, ratio", "", sum(c2.memory()) / sum(c1.memory()), 1.2);
    return figures;
  }

  /** The sum over the processes that a production server runs. */
  private static double sum(Map<String, Double> values) {
    return values.values().stream().mapToDouble(Double::doubleValue).sum()
        - values.getOrDefault(Reading.SELF, 0.0)
        - values.getOrDefault(Component.SIMULATOR.id(), 0.0);
  }
}

package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.Additions;
import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import io.clusterapi.benchmarks.clusters.Replicas;
import io.clusterapi.benchmarks.observation.Reading;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Measurement;
import io.clusterapi.benchmarks.report.Plot;
import io.clusterapi.benchmarks.report.Plots;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lives through one large cluster and one small cluster, and compares the CPU of a machine. */
@Command(name = "large", sortOptions = false)
final class LargeClusterBenchmark extends Benchmark {
  private static final Duration PATIENCE = Duration.ofMinutes(40);
  private static final String NAMESPACE = "benchmark";
  private static final int FEW = 20;
  private static final int SMALL = 100;
  private static final int SINGLE_WORKERS = 5;

  private static final int LARGEST_POOL = 1000;

  /** The machines that a rollout replaces at once. It is the same at each size. */
  private static final int SURGE = 20;

  /** Conditions are published up to a second after the last machine is ready. */
  private static final Duration AFTERMATH = Duration.ofSeconds(2);

  @Option(
      names = "--workers",
      defaultValue = "2000",
      description =
          "Workers of the large cluster; half of them are replaced (default: ${DEFAULT-VALUE}).")
  private int workers = 2000;

  private final Samples figures = new Samples();
  private final List<Plot> plots = new ArrayList<>();

  /** A step of a cluster's life. */
  private interface Step {
    void run() throws InterruptedException;
  }

  /** The CPU-seconds of one machine, without the simulator's. */
  private record Costs(double made, double replaced, double oneMore, double deleted) {}

  @Override
  String name() {
    return "large";
  }

  @Override
  String measures() {
    return "CPU to create, replace or delete a Machine in one large cluster, compared with a small cluster.";
  }

  @Override
  Map<String, String> parameters() {
    return Map.of("workers", Integer.toString(workers));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    if (workers < 2 * SMALL) {
      throw new Failure(
          "Found --workers %d.".formatted(workers),
          "Give at least %d, since the small cluster has %d.".formatted(2 * SMALL, SMALL));
    }
    try (BenchStack stack =
            choice.openWithHeap(bench.project(), Set.of("aws"), 256 + workers / 4, Map.of());
        StackProbe probe = new StackProbe(stack)) {
      Life life = new Life(bench, stack.api(), probe);
      // A new process compiles the code of a machine first, which would favour the large cluster.
      life.ofSmallCluster("warm-up");
      Costs small = life.ofSmallCluster("small");
      Costs large = life.ofLargeCluster();
      figures.add("made, ratio", "", large.made() / small.made(), 1.5);
      figures.add("replaced, ratio", "", large.replaced() / small.replaced(), 1.5);
      figures.add("one more, ratio", "", large.oneMore() / small.oneMore(), 3);
      figures.add("deleted, ratio", "", large.deleted() / small.deleted(), 1.5);
      life.ofPool();
    }
    return List.of(
        new Result(
            "large-%04d".formatted(workers),
            name(),
            measures(),
            parameters(),
            bench.environment(choice),
            figures.measurements(),
            plots,
            List.of(
                "CPU is that of the services, the broker and the database. The simulator's is apart.",
                "One more worker is added to %d and to %d workers.".formatted(FEW, workers),
                "Each cluster has a MachineHealthCheck of all its Machines.",
                choice.aboutLimits())));
  }

  /** Takes clusters through the measured steps. */
  private final class Life {
    private final Bench bench;
    private final ApiClient api;
    private final StackProbe probe;

    Life(Bench bench, ApiClient api, StackProbe probe) {
      this.bench = bench;
      this.api = api;
      this.probe = probe;
    }

    Costs ofSmallCluster(String name) throws InterruptedException {
      try (ClusterBatch cluster = create(name)) {
        Replicas replicas = Replicas.ofWorkers(NAMESPACE, name + "-0000");
        replicas.scale(api, FEW, PATIENCE);
        double oneMore = addSingleWorkers(name, replicas, FEW);
        double made = grow(name + ": made", replicas, FEW + SINGLE_WORKERS, SMALL);
        double replaced = replace(name, replicas, SMALL);
        return new Costs(made, replaced, oneMore, delete(name, cluster, SMALL));
      }
    }

    Costs ofLargeCluster() throws InterruptedException {
      String name = "large";
      try (ClusterBatch cluster = create(name)) {
        Replicas replicas = Replicas.ofWorkers(NAMESPACE, name + "-0000");
        int half = workers / 2;
        grow(name + ": made, first half", replicas, 0, half);
        double replaced = replace(name, replicas, half);
        double made = grow(name + ": made", replicas, half, workers);
        double oneMore = addSingleWorkers(name, replicas, workers);
        probe
            .memory()
            .live()
            .forEach((process, bytes) ->
                figures.add("large: live objects of " + process, "MB", bytes / (1 << 20)));
        return new Costs(made, replaced, oneMore, delete(name, cluster, workers + SINGLE_WORKERS));
      }
    }

    void ofPool() throws InterruptedException {
      try (ClusterBatch cluster = create("pool")) {
        int most = Math.min(workers, LARGEST_POOL);
        int many = most - SINGLE_WORKERS;
        Replicas pool = Additions.addPool(api, NAMESPACE, "pool-0000", most);
        pool.scale(api, FEW, PATIENCE);
        double small = addSingleWorkers("small pool", pool, FEW);
        grow("large pool: made", pool, FEW + SINGLE_WORKERS, many);
        double large = addSingleWorkers("large pool", pool, many);
        figures.add("one more in a pool, ratio", "", large / small, 3);
        delete("large pool", cluster, most);
      }
    }

    private ClusterBatch create(String name) {
      ClusterBatch cluster =
          new ClusterBatch(
              api, new Shape("aws", NAMESPACE, name, 1, 1, 0, Optional.empty(), 1, false));
      cluster.create(PATIENCE);
      Additions.addHealthCheck(api, NAMESPACE, name + "-0000");
      return cluster;
    }

    private double grow(String label, Replicas replicas, int from, int to)
        throws InterruptedException {
      return measure(label, to - from, () -> replicas.scale(api, to, PATIENCE));
    }

    private double replace(String name, Replicas replicas, int count) throws InterruptedException {
      return measure(
          name + ": replaced", count, () -> replicas.replace(api, count, SURGE, PATIENCE));
    }

    private double addSingleWorkers(String name, Replicas replicas, int present)
        throws InterruptedException {
      List<Double> costs = new ArrayList<>();
      for (int more = 1; more <= SINGLE_WORKERS; more++) {
        costs.add(grow(name + ": one more", replicas, present + more - 1, present + more));
      }
      return Measurement.percentile(costs, 50);
    }

    private double delete(String name, ClusterBatch cluster, int count)
        throws InterruptedException {
      double cost = measure(name + ": deleted", count, () -> cluster.delete(PATIENCE));
      cluster.deleteRest();
      return cost;
    }

    // Reads only the kernel's counters, since a full reading costs as much as a machine.
    private double measure(String label, int machines, Step step) throws InterruptedException {
      probe.awaitQuiet(PATIENCE);
      Map<String, Double> before = probe.cpu();
      long began = System.nanoTime();
      step.run();
      double seconds = (System.nanoTime() - began) / 1e9;
      Thread.sleep(AFTERMATH.toMillis());
      Map<String, Double> cpu = new TreeMap<>(probe.cpu());
      cpu.remove(Reading.SELF);
      cpu.replaceAll((process, total) -> (total - before.get(process)) / machines);
      double simulator = cpu.getOrDefault(Component.SIMULATOR.id(), 0.0);
      double plane = cpu.values().stream().mapToDouble(Double::doubleValue).sum() - simulator;
      figures.add(label, "CPU-s", plane);
      figures.add(label + ", simulator", "CPU-s", simulator);
      figures.add(label + ", time", "s", seconds);
      String title = "CPU of a machine, " + label;
      plots.removeIf(plot -> plot.title().equals(title));
      plots.add(Plots.bars(title, "CPU-s", cpu));
      bench.say(
          "  %s: %d in %.1f s, %.3f CPU-s each, and %.3f in the simulator"
              .formatted(label, machines, seconds, plane, simulator));
      return plane;
    }
  }
}

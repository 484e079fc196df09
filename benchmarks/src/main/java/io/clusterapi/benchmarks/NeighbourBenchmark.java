package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import io.clusterapi.benchmarks.clusters.Replicas;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.observation.Trail;
import io.clusterapi.benchmarks.report.Measurement;
import io.clusterapi.benchmarks.report.Plot;
import io.clusterapi.benchmarks.report.Plots;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.ApiClient;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Scales one cluster again and again, while another namespace makes and deletes many clusters. */
@Command(name = "neighbour", sortOptions = false)
final class NeighbourBenchmark extends Benchmark {
  private static final Duration PATIENCE = Duration.ofMinutes(40);
  private static final Duration BETWEEN_SCALINGS = Duration.ofSeconds(2);
  private static final int WARM_UP = 16;
  private static final int SCALINGS_ALONE = 7;
  private static final List<String> SERVICES =
      List.of("machine-svc", "controlplane-svc", "provider-aws", "cluster-svc");
  private static final Replicas WORKERS = Replicas.ofWorkers("neighbour", "neighbour-0000");

  @Option(
      names = {"-N", "--clusters"},
      defaultValue = "500",
      description =
          "Clusters that the other namespace creates at once (default: ${DEFAULT-VALUE}).")
  private int count = 500;

  @Mixin private ClusterOptions each = new ClusterOptions();

  private final Samples figures = new Samples();
  private final List<Plot> plots = new ArrayList<>();

  /** When a scaling was sent, and the seconds until its worker was ready. */
  private record Scaling(long sentMillis, double seconds) {}

  @Override
  String name() {
    return "neighbour";
  }

  @Override
  String measures() {
    return "The time until one more worker is ready: alone, and while another namespace creates or deletes many clusters.";
  }

  @Override
  Map<String, String> parameters() {
    return new TreeMap<>(
        Map.of("clusters", "" + count, "workers", "" + each.workers, "keys", "" + each.keys));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    Shape own = new Shape("aws", "neighbour", "neighbour", 1, 1, 1, Optional.empty(), 1, false);
    try (BenchStack stack = choice.open(bench.project(), Set.of("aws"), count, Map.of());
        StackProbe probe = new StackProbe(stack);
        ClusterBatch neighbour = new ClusterBatch(stack.api(), own);
        ClusterBatch warmUp = new ClusterBatch(stack.api(), shape("warm-up", WARM_UP));
        ClusterBatch storm = new ClusterBatch(stack.api(), shape("storm", count))) {
      ApiClient api = stack.api();
      neighbour.create(PATIENCE);
      warmUp.create(PATIENCE);
      warmUp.delete(PATIENCE);
      probe.awaitQuiet(PATIENCE);
      Set<String> locks = new HashSet<>(probe.locks());

      List<Scaling> scalings = new ArrayList<>();
      while (scalings.size() < SCALINGS_ALONE) {
        scalings.add(scale(api));
      }
      double alone = percentile(scalings, 50);
      figures.add("alone", "s", alone);
      plotSteps(stack, "alone", scalings);
      scaleBeside(
          bench, stack, "made", new FutureTask<>(() -> storm.create(PATIENCE).seconds()), alone);
      scaleBeside(bench, stack, "deleted", new FutureTask<>(() -> storm.delete(PATIENCE)), alone);

      locks.removeAll(probe.locks());
      figures.add("locks lost", "", locks.size(), 0);
    }
    return List.of(
        new Result(
            "neighbour-%04d".formatted(count),
            name(),
            measures(),
            parameters(),
            bench.environment(choice),
            figures.measurements(),
            plots,
            List.of(
                "A lock counts as lost when the database session that held it at the start no longer does.",
                choice.aboutLimits())));
  }

  private Shape shape(String prefix, int clusters) {
    return each.shape("aws", "storm", prefix, clusters);
  }

  private void scaleBeside(
      Bench bench, BenchStack stack, String label, FutureTask<Double> storm, double alone)
      throws InterruptedException, ExecutionException, SQLException {
    new Thread(storm, "storm").start();
    List<Scaling> scalings = new ArrayList<>();
    List<Double> loads = new ArrayList<>();
    do {
      scalings.add(scale(stack.api()));
      loads.add(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    } while (!storm.isDone());
    figures.add(label + ": all clusters", "s", storm.get());
    figures.add(label + ": scalings", "", scalings.size());
    figures.add(label + ": load average", "", Measurement.percentile(loads, 50));
    double median = percentile(scalings, 50);
    figures.add(label + ": scaling, p50", "s", median);
    figures.add(label + ": scaling, p90", "s", percentile(scalings, 90));
    figures.add(label + ": scaling, slowest", "s", percentile(scalings, 100));
    figures.add(label + ": p50 against alone", "", median / alone, 3);
    bench.say("  %s: %.1f s against %.1f s alone".formatted(label, median, alone));
    plotSteps(stack, label, scalings);
  }

  private static double percentile(List<Scaling> scalings, int percent) {
    return Measurement.percentile(scalings.stream().map(Scaling::seconds).toList(), percent);
  }

  /** Shows where the scalings spent their time. */
  private void plotSteps(BenchStack stack, String label, List<Scaling> scalings)
      throws SQLException {
    try (Trail trail = new Trail(stack, SERVICES)) {
      for (Scaling scaling : scalings) {
        trail.follow(WORKERS.namespace(), WORKERS.cluster(), scaling.sentMillis());
      }
      plots.add(Plots.steps(label + ": time until each step", "ms", trail.medians()));
    }
  }

  /** Waits for a second worker, and removes that worker again. */
  private static Scaling scale(ApiClient api) throws InterruptedException {
    Thread.sleep(BETWEEN_SCALINGS.toMillis());
    long sent = System.currentTimeMillis();
    double seconds = WORKERS.scale(api, 2, PATIENCE);
    WORKERS.scale(api, 1, PATIENCE);
    return new Scaling(sent, seconds);
  }
}

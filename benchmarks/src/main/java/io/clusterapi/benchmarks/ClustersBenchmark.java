package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Creation;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import io.clusterapi.benchmarks.clusters.KeyPools;
import io.clusterapi.benchmarks.observation.Memory;
import io.clusterapi.benchmarks.observation.Reading;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Plot;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import io.clusterapi.local.LedgerReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the creation and deletion of clusters through the public API. */
@Command(name = "clusters", sortOptions = false)
final class ClustersBenchmark extends Benchmark {
  /** The key algorithm of a cluster's certificates. */
  enum Keys {
    rsa,
    ecdsa;

    /** The value of {@code encryptionAlgorithm}; empty for the default. */
    Optional<String> algorithm() {
      return this == ecdsa ? Optional.of("ECDSA-P256") : Optional.empty();
    }
  }

  /** Whether RSA keys are made ahead of the first cluster. */
  enum Pool {
    warm,
    cold
  }

  private static final Duration QUIET = Duration.ofSeconds(30);
  private static final int IDLE_MILLIS = 5_000;

  @Option(
      names = {"-N", "--clusters"},
      split = ",",
      defaultValue = "10,100",
      description = "How many clusters; several numbers with commas (default: ${DEFAULT-VALUE}).")
  private List<Integer> counts = List.of(10, 100);

  @Option(
      names = "--control-plane",
      defaultValue = "1",
      description = "Control plane machines of each (default: ${DEFAULT-VALUE}).")
  private int controlPlane = 1;

  @Option(
      names = "--workers",
      defaultValue = "1",
      description = "Workers of each (default: ${DEFAULT-VALUE}).")
  private int workers = 1;

  @Option(
      names = "--keys",
      defaultValue = "rsa",
      description = "rsa (RSA-2048) or ecdsa (ECDSA-P256) (default: ${DEFAULT-VALUE}).")
  private Keys keys = Keys.rsa;

  @Option(
      names = "--pool",
      defaultValue = "cold",
      description =
          "cold generates RSA keys on demand; warm generates all before the first cluster (default: ${DEFAULT-VALUE}).")
  private Pool pool = Pool.cold;

  @Option(
      names = "--writers",
      defaultValue = "16",
      description = "How many clusters are applied at the same time (default: ${DEFAULT-VALUE}).")
  private int writers = 16;

  @Option(
      names = "--wait",
      description =
          "Each writer waits until its cluster is ready before it applies the next, as a pipeline does. By default, all are applied at once.")
  private boolean waiting;

  @Option(
      names = "--infrastructure",
      defaultValue = "aws",
      description = "The provider (default: ${DEFAULT-VALUE}).")
  private String infrastructure = "aws";

  @Option(
      names = "--warm-up",
      defaultValue = "16",
      description =
          "Clusters that are created and deleted before the measurement (default: ${DEFAULT-VALUE}).")
  private int warmUp = 16;

  @Option(names = "--by-class", description = "Show each service's live objects by class.")
  private boolean byClass;

  /** Further benchmarks that can run while the clusters exist. */
  enum Also {
    idle,
    restart
  }

  @Option(
      names = "--also",
      split = ",",
      description = "Also run idle, restart or both before the clusters are deleted.")
  private List<Also> also = List.of();

  @Option(
      names = "--patience",
      defaultValue = "1800",
      description = "Seconds the creation, or the deletion, may take (default: ${DEFAULT-VALUE}).")
  private int patience = 1800;

  @Override
  String name() {
    return "clusters";
  }

  @Override
  String measures() {
    return "Time, CPU, writes and memory to create clusters through the public API, and to delete them.";
  }

  @Override
  Map<String, String> parameters() {
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put("clusters", listed(counts));
    parameters.put("machines", controlPlane + "+" + workers);
    parameters.put("keys", keys.toString());
    parameters.put("pool", pool.toString());
    parameters.put("writers", writers + (waiting ? " waiting" : ""));
    parameters.put("infrastructure", infrastructure);
    return parameters;
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    List<Result> results = new ArrayList<>();
    for (int count : counts) {
      int poolSize = KeyPools.size(pool == Pool.warm, count);
      try (BenchStack stack =
              choice.open(
                  bench.project(),
                  Set.of(infrastructure),
                  count,
                  Map.of("capi.pki.key-pool-size", Integer.toString(poolSize)));
          StackProbe probe = new StackProbe(stack)) {
        results.add(measure(bench, choice, stack, probe, count));
      }
    }
    return results;
  }

  private Result measure(
      Bench bench, StackChoice choice, BenchStack stack, StackProbe probe, int count)
      throws Exception {
    if (warmUp > 0) {
      bench.say("Warming up with %d clusters.".formatted(warmUp));
      createAndDelete(stack, shape("warm-up", warmUp));
      probe.awaitQuiet(QUIET);
    }
    Samples figures = new Samples();
    List<Plot> plots = new ArrayList<>();
    int times = runs(count <= 20 ? 5 : 1);
    for (int run = 0; run < times; run++) {
      KeyPools.await(probe, pool == Pool.warm, count, Duration.ofSeconds(patience));
      bench.say("%d clusters, run %d of %d".formatted(count, run + 1, times));
      boolean last = run == times - 1;
      plots =
          once(
              bench,
              stack,
              probe,
              count,
              run,
              figures,
              prefix -> {
                if (last) {
                  measureAlso(bench, choice, stack, probe, prefix, count);
                }
              });
    }
    Map<String, String> parameters = new LinkedHashMap<>(parameters());
    parameters.put("clusters", Integer.toString(count));
    return new Result(
        resultName(count),
        name(),
        measures(),
        parameters,
        bench.environment(choice),
        figures.measurements(),
        plots,
        List.of(
            choice.aboutLimits(),
            ClusterFigures.ABOUT_CPU,
            ClusterFigures.ABOUT_MEMORY,
            "With a cold pool a cluster's five RSA keys are made by the service when it needs them; one lies ready."));
  }

  // Prints and stores each result at once, because the clusters took long to create.
  private void measureAlso(
      Bench bench, StackChoice choice, BenchStack stack, StackProbe probe, String prefix, int count)
      throws InterruptedException {
    for (Also each : also) {
      try {
        bench.show(
            each == Also.idle
                ? new IdleBenchmark().measure(bench, choice, probe, count)
                : new RestartBenchmark(Set.of())
                    .measure(
                        bench,
                        choice,
                        stack,
                        probe,
                        new RestartBenchmark.InPlace(count, prefix, count),
                        1,
                        new Samples()),
            choice);
      } catch (Failure e) {
        bench.say("%s was not measured: %s".formatted(each, e.text()));
      }
    }
  }

  /** A step between the creation and the deletion of the clusters. */
  private interface InPlace {
    void with(String prefix) throws InterruptedException;
  }

  private String resultName(int count) {
    return "clusters-%04d%s%s%s%s%s"
        .formatted(
            count,
            controlPlane == 1 && workers == 1 ? "" : "-%d+%d".formatted(controlPlane, workers),
            keys == Keys.rsa ? "" : "-ecdsa",
            pool == Pool.cold ? "" : "-warm",
            waiting ? "-waiting" : "",
            infrastructure.equals("aws") ? "" : "-" + infrastructure);
  }

  private Shape shape(String prefix, int count) {
    return new Shape(
        infrastructure,
        "benchmark",
        prefix,
        count,
        controlPlane,
        workers,
        keys.algorithm(),
        writers,
        waiting);
  }

  private void createAndDelete(BenchStack stack, Shape shape) {
    try (ClusterBatch batch = new ClusterBatch(stack.api(), shape)) {
      batch.create(Duration.ofSeconds(patience));
      batch.delete(Duration.ofSeconds(patience));
      batch.deleteRest();
    }
  }

  private List<Plot> once(
      Bench bench,
      BenchStack stack,
      StackProbe probe,
      int count,
      int run,
      Samples figures,
      InPlace inPlace)
      throws InterruptedException {
    probe.awaitQuiet(QUIET);
    Reading atRest = probe.read();
    Thread.sleep(IDLE_MILLIS);
    Reading idle = probe.read().since(atRest);
    Memory empty = probe.memory();
    String prefix = "run-" + run;
    try (ClusterBatch batch = new ClusterBatch(stack.api(), shape(prefix, count))) {
      Reading before = probe.read();
      Creation creation = batch.create(Duration.ofSeconds(patience));
      probe.awaitQuiet(QUIET);
      Reading made = probe.read().since(before);
      Memory full = probe.memory();
      bench.say(
          "  ready after %.1f s, %.2f CPU-s a cluster"
              .formatted(creation.seconds(), made.stackCpu() / count));
      ClusterFigures of = new ClusterFigures(figures, count);
      of.creation(creation, made, idle, promised(count));
      if (waiting) {
        of.slowdown(creation);
      }
      of.memory(empty, full);
      inPlace.with(prefix);

      probe.awaitQuiet(QUIET);
      Reading beforeDeletion = probe.read();
      double seconds = batch.delete(Duration.ofSeconds(patience));
      probe.awaitQuiet(QUIET);
      Reading deleted = probe.read().since(beforeDeletion);
      batch.deleteRest();
      of.deletion(seconds, deleted);
      figures.add("left in the clouds", "", left(stack), 0);
      List<Plot> plots = new ArrayList<>(of.plots(creation, made));
      if (byClass) {
        plots.addAll(of.classes(empty, full));
      }
      return plots;
    }
  }

  // Whether the target applies: 30 s for 100 clusters and 300 s for 1,000, on two idle cores.
  private boolean promised(int count) {
    return count >= 100 && controlPlane == 1 && workers == 1 && pool == Pool.cold;
  }

  private static double left(BenchStack stack) {
    if (!stack.components().contains(Component.SIMULATOR)) {
      return 0;
    }
    // Resources that predate the first cluster, such as images, belong to no cluster.
    return LedgerReader.read(stack.port(Component.SIMULATOR), true).size();
  }
}

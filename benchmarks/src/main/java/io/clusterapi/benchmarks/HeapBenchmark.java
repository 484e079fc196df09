package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.copies.Copies;
import io.clusterapi.benchmarks.observation.Memory;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the heap that a cluster takes when the services' caches of clusters are full. */
@Command(name = "heap", sortOptions = false)
final class HeapBenchmark extends Benchmark {
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  /** The default of {@code capi.reconcile.clusters-in-memory}. */
  private static final int CACHED = 200;

  @Option(
      names = {"-N", "--clusters"},
      split = ",",
      defaultValue = "250,1000",
      description = "The sizes of a small and a large fleet (default: ${DEFAULT-VALUE}).")
  private List<Integer> sizes = List.of(250, 1000);

  @Override
  String name() {
    return "heap";
  }

  @Override
  String measures() {
    return "The live objects of each further cluster, between two fleets that both exceed the services' caches.";
  }

  @Override
  Map<String, String> parameters() {
    return Map.of("clusters", listed(sizes));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    check(choice);
    int further = sizes.get(1) - sizes.get(0);
    Samples figures = new Samples();
    for (int run = 0; run < runs(1); run++) {
      Map<String, Double> small = measureFleet(bench, choice, sizes.get(0)).live();
      Map<String, Double> large = measureFleet(bench, choice, sizes.get(1)).live();
      large.keySet().retainAll(Component.services().stream().map(Component::id).toList());
      large.replaceAll((service, bytes) -> (bytes - small.get(service)) / 1024 / further);
      figures.add(
          "live objects of a further cluster in all services",
          "kB",
          large.values().stream().mapToDouble(Double::doubleValue).sum());
      large.forEach((service, kilobytes) ->
          figures.add("live objects of a further cluster in " + service, "kB", kilobytes));
    }
    return List.of(
        new Result(
            name(),
            name(),
            measures(),
            parameters(),
            bench.environment(choice),
            figures.measurements(),
            List.of(),
            List.of(
                "Each further copy of a cluster without workers takes %.0f kB in all services."
                    .formatted(figures.measurements().getFirst().median()))));
  }

  private void check(StackChoice choice) {
    if (choice.onRunning() || choice.state().isPresent()) {
      throw new Failure(
          "This benchmark creates two fleets, so it needs stacks of its own.",
          "Run it without --on-running and --state.");
    }
    if (sizes.size() != 2
        || sizes.get(0) <= CACHED
        || sizes.get(1) <= sizes.get(0)
        || sizes.get(1) > Copies.MOST) {
      throw new Failure(
          "Found --clusters %s.".formatted(listed(sizes)),
          "Give two ascending numbers from %d to %d.".formatted(CACHED + 1, Copies.MOST));
    }
  }

  /** After a start, each service reconciles every cluster, which fills its cache. */
  private static Memory measureFleet(Bench bench, StackChoice choice, int size) throws Exception {
    Path directory =
        bench.project().resolve("benchmarks/target/heap-" + ProcessHandle.current().pid());
    choice.useState(directory);
    try {
      bench.say("Preparing %d clusters.".formatted(size));
      RepublishBenchmark.createFleet(bench, choice, size);
      try (BenchStack stack = choice.open(bench.project(), Set.of("aws"), size, Map.of());
          StackProbe probe = new StackProbe(stack)) {
        RestartBenchmark.awaitAllCaughtUp(stack, probe, System.nanoTime());
        probe.awaitQuiet(PATIENCE);
        return probe.memory();
      }
    } finally {
      BenchStack.deleteTree(directory);
    }
  }
}

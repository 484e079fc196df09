package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.clusters.Replicas;
import io.clusterapi.benchmarks.copies.ListedClusters;
import io.clusterapi.benchmarks.http.ListLoad;
import io.clusterapi.benchmarks.http.ListLoad.Form;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Measurement;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists of many Clusters, through the gateway and TLS. */
@Command(name = "list", sortOptions = false)
final class ListBenchmark extends Benchmark {
  private static final String NAMESPACE = "benchmark-list";
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int CLIENTS = 10;
  private static final int WORKERS = 5;
  private static final int FACTOR = 10;

  @Option(
      names = {"-N", "--clusters"},
      defaultValue = "1000",
      description =
          "How many Clusters are listed, beside a list of ten times as many (default: ${DEFAULT-VALUE}).")
  private int count = 1000;

  @Option(
      names = "--lists",
      defaultValue = "5",
      description = "How often in each run (default: ${DEFAULT-VALUE}).")
  private int lists = 5;

  @Override
  String name() {
    return "list";
  }

  @Override
  String measures() {
    return "Lists of available Clusters through the gateway and TLS, at two sizes, and a new worker during ten large lists.";
  }

  @Override
  Map<String, String> parameters() {
    return Map.of("clusters", Integer.toString(count), "lists", Integer.toString(lists));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    Samples figures = new Samples();
    if (count < 1 || lists < 1) {
      throw new Failure(
          "Found --clusters %d and --lists %d.".formatted(count, lists), "Give numbers from 1.");
    }
    ClusterBatch.Shape shape = new ClusterOptions().shape("aws", NAMESPACE, "running", 1);
    // The heap is that of one cluster, since a list must need no more.
    try (BenchStack stack = choice.open(bench.project(), Set.of("aws"), 1, Map.of());
        StackProbe probe = new StackProbe(stack);
        ClusterBatch running = new ClusterBatch(stack.api(), shape)) {
      running.create(PATIENCE);
      probe.awaitQuiet(PATIENCE);
      try (ListedClusters few = new ListedClusters(stack, shape, count);
          ListedClusters many = new ListedClusters(stack, shape, FACTOR * count)) {
        figures.add("size of a Cluster", "kB", few.measureBytes() / 1e3);
        ListLoad load = new ListLoad(stack);
        for (int run = 0; run < runs(1); run++) {
          measureWorkers(stack, Replicas.ofWorkers(NAMESPACE, shape.name(0)), load, many, figures);
          for (Form form : Form.values()) {
            bench.say("  " + form.words());
            measureLists(load, form, few, many, figures);
          }
        }
      }
      if (choice.onRunning() || choice.state().isPresent()) {
        running.delete(PATIENCE);
        running.deleteRest();
      }
    }
    return List.of(
        new Result(
            "list-%04d".formatted(count),
            name(),
            measures(),
            parameters(),
            bench.environment(choice),
            figures.measurements(),
            List.of(),
            List.of(
                "Benchmark and stack share the machine, TLS of both sides among it.",
                "The listed Clusters are copies of an available Cluster as it is stored, written straight into the database.")));
  }

  private void measureLists(
      ListLoad load, Form form, ListedClusters few, ListedClusters many, Samples figures)
      throws Exception {
    List<Double> small = new ArrayList<>();
    List<Double> large = new ArrayList<>();
    load.list(few.namespace(), form);
    for (int i = 0; i < lists; i++) {
      small.add(load.list(few.namespace(), form));
      large.add(load.list(many.namespace(), form));
    }
    String list = "list " + form.words();
    figures.add(list + ", p50", "ms", median(small));
    figures.add("tenfold " + list + ", p50", "ms", median(large));
    figures.add("tenfold against single " + list, "times", median(large) / median(small), 12);
  }

  private static void measureWorkers(
      BenchStack stack, Replicas workers, ListLoad load, ListedClusters many, Samples figures)
      throws Exception {
    Callable<Double> grow =
        () -> {
          List<Double> times = new ArrayList<>();
          for (int i = 0; i < WORKERS; i++) {
            times.add(workers.scale(stack.api(), workers.read(stack.api()) + 1, PATIENCE));
          }
          return median(times);
        };
    // Cold services would make the time alone too long.
    grow.call();
    load.list(many.namespace(), Form.STORED);
    double during = load.during(CLIENTS, many.namespace(), grow);
    double alone = grow.call();
    figures.add("a new worker alone", "s", alone);
    figures.add("a new worker during ten lists", "s", during);
    figures.add("a new worker during ten lists against alone", "times", during / alone, 3);
  }

  private static double median(List<Double> values) {
    return Measurement.percentile(values, 50);
  }
}

package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.RestartBenchmark.InPlace;
import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Creation;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import io.clusterapi.benchmarks.clusters.Fleet;
import io.clusterapi.benchmarks.clusters.KeyPools;
import io.clusterapi.benchmarks.clusters.Replicas;
import io.clusterapi.benchmarks.http.ListLoad;
import io.clusterapi.benchmarks.http.ListLoad.Form;
import io.clusterapi.benchmarks.observation.Memory;
import io.clusterapi.benchmarks.observation.Reading;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Plot;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Adds clusters to one stack in steps, and deletes none. This measures several fleet sizes faster
 * than {@code clusters}, which starts each size from zero.
 */
@Command(name = "growth", sortOptions = false)
final class GrowthBenchmark extends Benchmark {
  private static final Duration QUIET = Duration.ofSeconds(30);
  private static final int IDLE_MILLIS = 5_000;
  private static final int WARM_UP = 16;
  private static final int LISTS = 5;
  private static final int CHANGES = 5;

  @Option(
      names = {"-N", "--clusters"},
      split = ",",
      defaultValue = "500,1000",
      description = "The number of clusters after each step (default: ${DEFAULT-VALUE}).")
  private List<Integer> counts = List.of(500, 1000);

  @Option(
      names = "--patience",
      defaultValue = "1800",
      description = "Seconds that 500 clusters may take (default: ${DEFAULT-VALUE}).")
  private int patience = 1800;

  @Option(
      names = "--restarts",
      paramLabel = "ROUNDS",
      defaultValue = "0",
      description =
          "How often each service is killed at the end of each run, with all clusters in place (default: ${DEFAULT-VALUE}).")
  private int restarts;

  @Option(
      names = "--kill",
      split = ",",
      paramLabel = "SERVICE",
      description = "Kill only these services in those rounds (default: all).")
  private Set<String> killed = new TreeSet<>();

  @Option(
      names = "--rest",
      paramLabel = "SECONDS",
      defaultValue = "0",
      description =
          "How long the idle stack is measured at the end of each run, before its Clusters are listed and some are scaled (default: ${DEFAULT-VALUE}).")
  private int rest;

  @Mixin private Settling settling = new Settling();
  @Mixin private ClusterOptions each = new ClusterOptions();

  @Option(
      names = "--infrastructure",
      defaultValue = "aws",
      description = "The provider (default: ${DEFAULT-VALUE}).")
  private String infrastructure = "aws";

  @Option(
      names = "--minutes",
      defaultValue = "1440",
      description = "No further step begins after this time (default: ${DEFAULT-VALUE}).")
  private int minutes = 1440;

  @Override
  String name() {
    return "growth";
  }

  @Override
  String measures() {
    return "Time, CPU, writes and memory while a fleet grows in steps, from the first cluster to the end of each step.";
  }

  @Override
  Map<String, String> parameters() {
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put("clusters", listed(counts));
    parameters.put("machines", "1+" + each.workers);
    parameters.put("keys", each.keys.toString());
    parameters.put("infrastructure", infrastructure);
    return parameters;
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    List<String> services = Component.services().stream().map(Component::id).toList();
    if (!services.containsAll(killed)) {
      throw new Failure(
          "Found --kill %s.".formatted(listed(List.copyOf(killed))),
          "Choose from " + listed(services));
    }
    List<Integer> steps = counts.stream().sorted().distinct().toList();
    Map<Integer, Samples> figures = new TreeMap<>();
    steps.forEach(step -> figures.put(step, new Samples()));
    Samples restarted = new Samples();
    int times = runs(choice.state().isPresent() ? 1 : 5);
    for (int run = 1; run <= times; run++) {
      try (BenchStack stack =
              choice.open(
                  bench.project(),
                  Set.of(infrastructure),
                  steps.getLast(),
                  Map.of("capi.pki.key-pool-size", Integer.toString(KeyPools.size(false, 0))));
          StackProbe probe = new StackProbe(stack)) {
        bench.say("Run %d of %d".formatted(run, times));
        InPlace clusters = grow(bench, choice, stack, probe, steps, figures);
        if (rest > 0) {
          bench.show(
              IdleBenchmark.once(rest, settling).measure(bench, choice, probe, clusters.all()),
              choice);
          bench.show(use(bench, choice, stack, probe, clusters.all()), choice);
        }
        if (restarts > 0) {
          restart(bench, choice, stack, probe, clusters, restarted);
        }
      }
    }
    return List.of();
  }

  // Measures restarts. A failed restart does not end the series, whose runs take half an hour each.
  private void restart(
      Bench bench,
      StackChoice choice,
      BenchStack stack,
      StackProbe probe,
      InPlace clusters,
      Samples figures)
      throws InterruptedException {
    try {
      bench.show(
          new RestartBenchmark(killed)
              .measure(bench, choice, stack, probe, clusters, restarts, figures),
          choice);
    } catch (Failure e) {
      bench.say("Restarts were not measured: " + e.text());
    }
  }

  /** Shows and keeps each step at once, since it may take half an hour. */
  private InPlace grow(
      Bench bench,
      StackChoice choice,
      BenchStack stack,
      StackProbe probe,
      List<Integer> steps,
      Map<Integer, Samples> figures)
      throws InterruptedException {
    Instant lastBegin = Instant.now().plus(Duration.ofMinutes(minutes));
    Fleet fleet = new Fleet(stack.api(), count -> shape(Fleet.PREFIX, count));
    int earlier = fleet.size();
    if (earlier == 0) {
      warmUp(stack);
    } else {
      bench.say("  %d clusters are in place.".formatted(earlier));
      long start = System.nanoTime();
      RestartBenchmark.awaitAllCaughtUp(stack, probe, start);
      probe.awaitQuiet(Duration.ofSeconds(patience));
      bench.say("  The stack rests after %.0f s.".formatted((System.nanoTime() - start) / 1e9));
    }
    if (earlier >= steps.getLast()) {
      return new InPlace(earlier, Fleet.PREFIX, earlier);
    }
    probe.awaitQuiet(QUIET);
    Reading atRest = probe.read();
    Thread.sleep(IDLE_MILLIS);
    Reading idle = probe.read().since(atRest);
    Memory first = probe.memory();

    Reading before = probe.read();
    Creation creation = new Creation(List.of(), List.of());
    for (int count : steps.stream().filter(step -> step > earlier).toList()) {
      creation = creation.then(fleet.growTo(count, Duration.ofSeconds(patience)));
      probe.awaitQuiet(QUIET);
      Reading made = probe.read().since(before);
      int added = count - earlier;
      ClusterFigures of = new ClusterFigures(figures.get(count), added);
      of.creation(creation, made, idle, added >= 100);
      Memory full = probe.memory();
      of.memory(first, full);
      bench.say(
          "  %d ready after %.1f s, %.2f CPU-s a cluster"
              .formatted(count, creation.seconds(), made.stackCpu() / added));
      List<Plot> plots = new ArrayList<>(of.plots(creation, made));
      plots.addAll(of.classes(first, full));
      bench.show(result(bench, choice, earlier, count, figures.get(count), plots), choice);
      if (Instant.now().isAfter(lastBegin)) {
        break;
      }
    }
    return new InPlace(fleet.size(), Fleet.PREFIX, fleet.size());
  }

  private void warmUp(BenchStack stack) {
    try (ClusterBatch warmUp = new ClusterBatch(stack.api(), shape("warm-up", WARM_UP))) {
      warmUp.create(Duration.ofSeconds(patience));
      warmUp.delete(Duration.ofSeconds(patience));
      warmUp.deleteRest();
    }
  }

  private Result use(Bench bench, StackChoice choice, BenchStack stack, StackProbe probe, int count)
      throws IOException, InterruptedException, SQLException {
    Samples figures = new Samples();
    figures.add("available clusters", "", probe.countAvailable());
    ListLoad load = new ListLoad(stack);
    for (Form form : List.of(Form.STORED, Form.TABLE)) {
      for (int i = 0; i < LISTS; i++) {
        figures.add("list " + form.words(), "ms", load.list(Fleet.NAMESPACE, form));
      }
    }
    for (int i = 0; i < CHANGES; i++) {
      String cluster = shape(Fleet.PREFIX, count).name(i * count / CHANGES);
      Replicas workers = Replicas.ofWorkers(Fleet.NAMESPACE, cluster);
      int more = workers.read(stack.api()) + 1;
      figures.add(
          "a new worker", "s", workers.scale(stack.api(), more, Duration.ofSeconds(patience)));
    }
    return new Result(
        "growth-list-%04d".formatted(count),
        name(),
        "Lists of all Clusters through the gateway and TLS, one after another. Then some clusters gain a worker in turn.",
        Map.of("clusters", Integer.toString(count)),
        bench.environment(choice),
        figures.measurements(),
        List.of(),
        List.of());
  }

  private Shape shape(String prefix, int count) {
    return each.shape(infrastructure, Fleet.NAMESPACE, prefix, count);
  }

  private Result result(
      Bench bench, StackChoice choice, int earlier, int count, Samples figures, List<Plot> plots) {
    Map<String, String> parameters = new LinkedHashMap<>(parameters());
    parameters.put("clusters", Integer.toString(count));
    parameters.put("steps", listed(counts));
    parameters.put("in place before", Integer.toString(earlier));
    return new Result(
        "growth-%04d".formatted(count),
        name(),
        measures(),
        parameters,
        bench.environment(choice),
        figures.measurements(),
        plots,
        List.of(
            choice.aboutLimits(),
            "Keys are made when they are needed. Times of several steps are added; what lies between them is not counted.",
            ClusterFigures.ABOUT_CPU,
            ClusterFigures.ABOUT_MEMORY));
  }
}

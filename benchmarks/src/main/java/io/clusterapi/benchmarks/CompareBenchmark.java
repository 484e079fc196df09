package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import io.clusterapi.benchmarks.clusters.Fleet;
import io.clusterapi.benchmarks.copies.Copies;
import io.clusterapi.benchmarks.copies.ListedClusters;
import io.clusterapi.benchmarks.http.ListLoad;
import io.clusterapi.benchmarks.http.ListLoad.Form;
import io.clusterapi.benchmarks.http.WatchLoad;
import io.clusterapi.benchmarks.observation.Reading;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Plot;
import io.clusterapi.benchmarks.report.Plots;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.benchmarks.stack.LaunchedStack;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import io.clusterapi.local.StateFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures this build and another one in turns, so that the machine's speed cancels out. */
@Command(name = "compare", sortOptions = false)
final class CompareBenchmark extends Benchmark {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int CLUSTERS = 10;
  private static final double MEGABYTE = 1 << 20;
  private static final int LISTED = 1000;
  private static final int LISTS = 20;
  private static final int WATCHERS = 1000;
  private static final int CHANGES = 30;

  /** No figure may regress. The tenth allows for noise between runs. */
  private static final double WANTED_RATIO = 1.1;

  @Option(
      names = "--with",
      required = true,
      paramLabel = "DIRECTORY",
      description = "A checkout of the other build, usually the last release.")
  private Path other;

  @Option(
      names = "--rest",
      defaultValue = "60",
      description = "The seconds for which idle CPU is measured (default: ${DEFAULT-VALUE}).")
  private int rest = 60;

  @Option(
      names = "--fleet",
      paramLabel = "CLUSTERS",
      description =
          "Measure only idle CPU, idle writes and live objects, with this many clusters. They are copies of one that the other build creates, with ECDSA keys and no workers.")
  private int fleet;

  @Option(names = "--idle", description = "Measure only the start and the idle memory.")
  private boolean idleOnly;

  @Option(
      names = "--api",
      description = "Measure only the CPU for a list of 1,000 Clusters, and for 1,000 watchers.")
  private boolean apiOnly;

  @Mixin private Settling settling = new Settling();

  /**
   * A figure of one build.
   *
   * @param avoidable whether its target is zero, so that it has no ratio
   */
  private record Cost(String name, String unit, double value, boolean avoidable) {
    Cost(String name, String unit, double value) {
      this(name, unit, value, false);
    }
  }

  @Override
  String name() {
    return "compare";
  }

  @Override
  String measures() {
    return "Startup time, idle memory, CPU per cluster and idle CPU, compared with another build in the same run.";
  }

  @Override
  Map<String, String> parameters() {
    return new TreeMap<>(Map.of("clusters", "" + CLUSTERS, "rest", "" + rest, "fleet", "" + fleet));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    if (Stream.of(idleOnly, apiOnly, fleet > 0).filter(chosen -> chosen).count() > 1) {
      throw new Failure("--idle, --api and --fleet exclude each other.", "Give only one of them.");
    }
    if (choice.state().isPresent() && (fleet == 0 || runs(1) > 1)) {
      // The other build may not be able to open the folder after this build.
      throw new Failure("compare takes --state only for one run with --fleet.", "Leave it out.");
    }
    int times = choice.state().isPresent() ? 1 : runs(3);
    Samples figures = new Samples();
    List<Plot> plots = new ArrayList<>();
    for (int run = 0; run < times; run++) {
      plots.clear();
      bench.say("Run %d of %d.".formatted(run + 1, times));
      Path temporary = Files.createTempDirectory("capi-fleet-");
      Path state = choice.state().orElse(temporary);
      List<Cost> theirs;
      List<Cost> ours;
      try {
        theirs = measure(other.toAbsolutePath(), "the other build", state, plots);
        ours = measure(bench.project(), "this build", state, plots);
      } finally {
        BenchStack.deleteTree(temporary);
      }
      for (int i = 0; i < ours.size(); i++) {
        Cost cost = ours.get(i);
        double before = theirs.get(i).value();
        figures.add(cost.name() + ", the other build", cost.unit(), before);
        if (cost.avoidable()) {
          figures.add(cost.name() + ", this build", cost.unit(), cost.value(), 0);
        } else {
          figures.add(cost.name() + ", this build", cost.unit(), cost.value());
          figures.add(cost.name() + ", ratio", "", cost.value() / before, WANTED_RATIO);
        }
      }
    }
    return List.of(
        new Result(
            nameResult(),
            name(),
            measures(),
            parameters(),
            bench.environment(choice),
            figures.measurements(),
            plots,
            List.of("Each build ran as its own ./capi up starts it, on the same Java.")));
  }

  /** Runs that measure different figures do not replace each other's results. */
  private String nameResult() {
    String scope = idleOnly ? "-idle" : apiOnly ? "-api" : fleet > 0 ? "-fleet" : "";
    return name() + scope + "-java" + Runtime.version().feature();
  }

  private List<Cost> measure(Path checkout, String build, Path state, List<Plot> plots)
      throws Exception {
    if (apiOnly) {
      return measureApi(checkout);
    }
    return fleet > 0
        ? measureFleet(checkout, build, state, plots)
        : measureFew(checkout, build, plots);
  }

  private List<Cost> measureFew(Path checkout, String build, List<Plot> plots) throws Exception {
    List<Cost> costs = new ArrayList<>();
    try (LaunchedStack launched = new LaunchedStack(checkout, 0, Optional.empty())) {
      launched.build();
      costs.add(new Cost("start", "s", launched.start()));
      try (BenchStack stack = launched.open();
          StackProbe probe = new StackProbe(stack)) {
        costs.add(new Cost("CPU of the start", "CPU-s", probe.stackCpu()));
        settling.await(probe, 0);
        Map<String, Double> memory = probe.usedMemory();
        costs.add(new Cost("idle memory", "MB", sum(memory) / MEGABYTE));
        plots.add(Plots.bars("idle memory of " + build, "MB", Plots.each(memory, MEGABYTE)));

        if (idleOnly) {
          return costs;
        }

        Reading fresh = create(stack, probe, Shape.of("fresh", CLUSTERS));
        costs.add(
            new Cost("CPU of a cluster in a fresh stack", "CPU-s", fresh.stackCpu() / CLUSTERS));
        costs.add(new Cost("CPU at rest", "% of a core", sum(measureRest(probe, CLUSTERS))));

        Reading warm = create(stack, probe, Shape.of("warm", CLUSTERS));
        costs.addAll(costsOfACluster(warm));
        plots.add(
            Plots.bars("CPU of a cluster in " + build, "CPU-s", Plots.each(warm.cpu(), CLUSTERS)));
      }
    }
    return costs;
  }

  /** These figures are measured after a warm-up, so they need no class-data archives. */
  private static List<Cost> measureApi(Path checkout) throws Exception {
    try (LaunchedStack launched = new LaunchedStack(checkout, 0, Optional.empty())) {
      launched.start();
      try (BenchStack stack = launched.open();
          StackProbe probe = new StackProbe(stack)) {
        List<Cost> costs = new ArrayList<>(List.of(measureList(stack, probe)));
        costs.addAll(measureWatchers(stack, probe));
        return costs;
      }
    }
  }

  /** The CPU of the whole stack for one list, after as many lists for its compilers. */
  private static Cost measureList(BenchStack stack, StackProbe probe) throws Exception {
    Shape original = Shape.of("original", 1);
    create(stack, probe, original);
    try (ListedClusters clusters = new ListedClusters(stack, original, LISTED)) {
      ListLoad load = new ListLoad(stack);
      list(load, clusters);
      double before = probe.stackCpu();
      list(load, clusters);
      return new Cost(
          "CPU of a list of 1,000 Clusters", "CPU-ms", (probe.stackCpu() - before) * 1000 / LISTS);
    }
  }

  private static void list(ListLoad load, ListedClusters clusters) throws Exception {
    for (int i = 0; i < LISTS; i++) {
      load.list(clusters.namespace(), Form.STORED);
    }
  }

  private static List<Cost> measureWatchers(BenchStack stack, StackProbe probe) throws Exception {
    new WatchLoad(stack, 1, CHANGES).run(probe);
    WatchLoad.Seen seen = new WatchLoad(stack, WATCHERS, CHANGES).run(probe);
    return List.of(
        new Cost("CPU to connect 1,000 watchers", "CPU-ms", seen.connectingCpu()),
        new Cost("CPU of a change with 1,000 watchers", "CPU-ms", seen.changeCpu()));
  }

  private static List<Cost> costsOfACluster(Reading made) {
    double idle = made.counter("capi_reconcile_idle_total") / made.counter("capi_reconcile_total");
    return List.of(
        new Cost("CPU of a cluster", "CPU-s", made.stackCpu() / CLUSTERS),
        new Cost("records of a cluster", "", made.allRecords() / CLUSTERS),
        new Cost("transactions of a cluster", "", made.commits() / CLUSTERS),
        new Cost("reconciliations that changed nothing", "%", idle * 100));
  }

  private static Reading create(BenchStack stack, StackProbe probe, Shape shape) {
    try (ClusterBatch batch = new ClusterBatch(stack.api(), shape)) {
      Reading before = probe.read();
      batch.create(PATIENCE.plusSeconds(3L * shape.count()));
      probe.awaitQuiet(PATIENCE);
      return probe.read().since(before);
    }
  }

  /** Each build is measured after a start on the finished fleet, so both are equally warm. */
  private List<Cost> measureFleet(Path checkout, String build, Path state, List<Plot> plots)
      throws Exception {
    try (LaunchedStack launched = new LaunchedStack(checkout, fleet, Optional.of(state))) {
      launched.build();
      launched.start();
      if (growFleet(launched, 1)) {
        launched.stop();
        Copies.fill(new StateFolder(state), Math.min(fleet, Copies.MOST));
        launched.start();
      }
      if (growFleet(launched, fleet)) {
        launched.stop();
        launched.start();
      }
      try (BenchStack stack = launched.open();
          StackProbe probe = new StackProbe(stack)) {
        RestartBenchmark.awaitAllCaughtUp(stack, probe, System.nanoTime());
        Map<String, Double> cpu = measureRest(probe, fleet);
        Reading before = probe.read();
        Thread.sleep(rest * 1000L);
        Reading idle = probe.read().since(before);
        plots.add(Plots.bars("CPU at rest in " + build, "% of a core", cpu));
        Map<String, Double> live = probe.memory().live();
        plots.add(Plots.bars("live objects in " + build, "MB", Plots.each(live, MEGABYTE)));
        live.keySet().retainAll(Component.services().stream().map(Component::id).toList());
        double simulator = cpu.get(Component.SIMULATOR.id());
        return List.of(
            new Cost("CPU at rest without the simulator", "% of a core", sum(cpu) - simulator),
            new Cost("live objects of the services", "MB", sum(live) / MEGABYTE),
            new Cost("journal rows at rest", "", idle.journalRows(), true),
            new Cost("Kafka records at rest", "", idle.allRecords(), true));
      }
    }
  }

  /** Returns whether clusters were missing. */
  private static boolean growFleet(LaunchedStack launched, int size) throws SQLException {
    try (BenchStack stack = launched.open();
        StackProbe probe = new StackProbe(stack)) {
      Fleet clusters = new Fleet(stack.api(), Fleet::smallest);
      boolean grown = !clusters.growTo(size, PATIENCE.multipliedBy(3)).ready().isEmpty();
      if (grown) {
        probe.awaitQuiet(PATIENCE);
      }
      return grown;
    }
  }

  /**
   * The percent of a core that each process takes at rest. It reads only the kernel's counters,
   * since a full reading makes the services work.
   */
  private Map<String, Double> measureRest(StackProbe probe, int clusters)
      throws InterruptedException {
    settling.await(probe, clusters);
    Map<String, Double> before = probe.cpu();
    Thread.sleep(rest * 1000L);
    Map<String, Double> cpu = probe.cpu();
    cpu.replaceAll((process, total) -> (total - before.get(process)) / rest * 100);
    return cpu;
  }

  /** The sum over the stack's processes. */
  private static double sum(Map<String, Double> values) {
    return values.values().stream().mapToDouble(Double::doubleValue).sum()
        - values.getOrDefault(Reading.SELF, 0.0);
  }
}

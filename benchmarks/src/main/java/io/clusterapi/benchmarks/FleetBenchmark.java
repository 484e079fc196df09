package io.clusterapi.benchmarks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.benchmarks.browser.Chromium;
import io.clusterapi.benchmarks.browser.FleetView;
import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.http.FleetLoad;
import io.clusterapi.benchmarks.report.Measurement;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The web page's fleet in Chromium: its first view, and changes on their way to the screen. */
@Command(name = "fleet", sortOptions = false)
final class FleetBenchmark extends Benchmark {
  private static final long MILLIS_BETWEEN_CHANGES = 100;
  private static final List<String> NOTES =
      List.of(
          "The fleet is one real cluster and paused copies of its Cluster, with its whole status.",
          "A first view goes from the opening of a sign-in link, with an empty cache, to the frame that shows the whole list.",
          "A change counts from the sending of its request, so its commit is included. Ten rows in view change each second, and ten out of view.",
          "Browser, benchmark and stack share the machine.");

  @Option(
      names = {"-N", "--clusters"},
      split = ",",
      defaultValue = "1000,3000",
      description = "Sizes of the fleet (default: ${DEFAULT-VALUE}).")
  private List<Integer> sizes = List.of(1000, 3000);

  @Option(
      names = "--changes",
      defaultValue = "200",
      description = "Changes that are timed for each size (default: ${DEFAULT-VALUE}).")
  private int changes = 200;

  /** Grows with each change, so that a row's number identifies the change. */
  private int workers = 10;

  private record Sent(String cluster, int workers, long at) {}

  @Override
  String name() {
    return "fleet";
  }

  @Override
  String measures() {
    return "The time until the web UI shows the fleet in Chromium, and until it shows a change.";
  }

  @Override
  Map<String, String> parameters() {
    return Map.of("clusters", listed(sizes), "changes", Integer.toString(changes));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    if (!Chromium.isInstalled()) {
      throw new Failure(Chromium.MISSING + ".", "");
    }
    if (choice.onRunning()) {
      throw new Failure(
          "This benchmark leaves its Clusters behind.", "Run it without --on-running.");
    }
    List<Result> results = new ArrayList<>();
    try (BenchStack stack =
        choice.open(bench.project(), Set.of("aws"), Collections.max(sizes), Map.of())) {
      FleetLoad load = new FleetLoad(stack, createOriginal(stack));
      for (int size : sizes.stream().sorted().toList()) {
        bench.say("  " + size + " clusters");
        load.growTo(size);
        Samples figures = measureFleet(load, size);
        results.add(
            new Result(
                "fleet-%04d".formatted(size),
                name(),
                measures(),
                parameters(),
                bench.environment(choice),
                figures.measurements(),
                List.of(),
                NOTES));
      }
    }
    return results;
  }

  private static ObjectNode createOriginal(BenchStack stack) throws Exception {
    ClusterBatch.Shape shape = ClusterBatch.Shape.of("original", 1);
    try (ClusterBatch batch = new ClusterBatch(stack.api(), shape)) {
      batch.create(Duration.ofMinutes(10));
    }
    return stack
        .api()
        .list("cluster.x-k8s.io/v1beta2", "Cluster", shape.namespace())
        .items()
        .getFirst();
  }

  private Samples measureFleet(FleetLoad load, int size) throws Exception {
    Samples figures = new Samples();
    try (FleetView view = new FleetView()) {
      for (int run = 0; run < runs(7); run++) {
        double millis = view.open(load.createLink(), size);
        if (size <= 1000) {
          figures.add("first view", "ms", millis, 1500);
        } else {
          figures.add("first view", "ms", millis);
        }
      }
      List<Double> times = timeChanges(load, view, size);
      figures.add("change to screen, p50", "ms", Measurement.percentile(times, 50));
      figures.add("change to screen, p99", "ms", Measurement.percentile(times, 99), 1000);
    }
    figures.add("list before compression", "MB", load.measureList() / 1e6);
    return figures;
  }

  private List<Double> timeChanges(FleetLoad load, FleetView view, int size) throws Exception {
    List<String> visible = view.visibleClusters().stream().filter(FleetLoad::isCopy).toList();
    List<Sent> sent = new ArrayList<>();
    long start = System.currentTimeMillis();
    for (int i = 0; i < changes; i++) {
      Thread.sleep(Math.max(0, start + i * MILLIS_BETWEEN_CHANGES - System.currentTimeMillis()));
      Sent change =
          new Sent(visible.get(i % visible.size()), ++workers, System.currentTimeMillis());
      load.setWantedWorkers(change.cluster(), change.workers());
      sent.add(change);
      String other = FleetLoad.idOf(size - 1 - i % size);
      if (!visible.contains(other)) {
        load.setWantedWorkers(other, change.workers());
      }
    }
    // A row also counts the control plane's Machine.
    return sent.stream()
        .map(change ->
            (double) (view.awaitShown(change.cluster(), change.workers() + 1) - change.at()))
        .toList();
  }
}

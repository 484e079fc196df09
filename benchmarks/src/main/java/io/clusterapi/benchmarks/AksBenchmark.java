package io.clusterapi.benchmarks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.benchmarks.observation.Reading;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Plot;
import io.clusterapi.benchmarks.report.Plots;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Watch;
import io.clusterapi.clusterctl.progress.StatusConditions;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Recipe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Counts the calls to Azure in each phase of one AKS cluster's life. */
@Command(name = "aks", sortOptions = false)
final class AksBenchmark extends Benchmark {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final String CORE = "cluster.x-k8s.io/v1beta2";
  private static final String NAME = "managed";
  private static final String OLD_VERSION = "v1.34.3";

  /** Tokens and kubeconfigs are read with a POST. */
  private static final Pattern READ =
      Pattern.compile("(?i)login:.*|.*:GET.*|.*listCluster\\w+Credential");

  @Option(
      names = "--rest",
      defaultValue = "3600",
      description = "Idle seconds (default: ${DEFAULT-VALUE}).")
  private int rest = 3600;

  private final Samples figures = new Samples();
  private final List<Plot> plots = new ArrayList<>();

  private interface Phase {
    void run() throws InterruptedException;
  }

  @Override
  String name() {
    return "aks";
  }

  @Override
  String measures() {
    return "Calls to Azure while one AKS cluster is created, scaled, upgraded, idle and deleted.";
  }

  @Override
  Map<String, String> parameters() {
    return Map.of("rest", Integer.toString(rest));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    try (BenchStack stack = choice.open(bench.project(), Set.of("azure"), 1, Map.of());
        StackProbe probe = new StackProbe(stack)) {
      ApiClient api = stack.api();
      Map<String, Phase> phases = new LinkedHashMap<>();
      phases.put("creation", () -> applyAndWait(api, OLD_VERSION, 2));
      phases.put("scaling", () -> applyAndWait(api, OLD_VERSION, 3));
      phases.put("upgrade", () -> applyAndWait(api, Recipe.KUBERNETES, 3));
      phases.put("rest", () -> TimeUnit.SECONDS.sleep(rest));
      phases.put("deletion", () -> manifests(Recipe.KUBERNETES, 3).delete(api, PATIENCE, _ -> {}));
      Reading before = probe.read();
      for (var phase : phases.entrySet()) {
        bench.say("  " + phase.getKey());
        phase.getValue().run();
        probe.awaitQuiet(PATIENCE);
        Reading after = probe.read();
        addFigures(phase.getKey(), after.since(before));
        before = after;
      }
    }
    return List.of(
        new Result(
            name(),
            name(),
            measures(),
            parameters(),
            bench.environment(choice),
            figures.measurements(),
            plots,
            List.of("A real operation of AKS takes minutes, and so needs more reads.")));
  }

  private void addFigures(String phase, Reading used) {
    Map<String, Double> calls = new TreeMap<>(used.calls());
    calls.values().removeIf(count -> count == 0);
    double reads =
        calls.keySet().stream().filter(READ.asMatchPredicate()).mapToDouble(calls::get).sum();
    figures.add(phase + ": reads", "", reads);
    figures.add(phase + ": writes", "", used.allCalls() - reads);
    plots.add(Plots.bars(phase, "calls", calls));
  }

  private static Bundle manifests(String version, int workers) {
    return new Recipe("azure", NAME, NAME, version, 1, workers).bundle("aks", List.of());
  }

  /** Returns when all Machines of the pools are ready and have this version. */
  private static void applyAndWait(ApiClient api, String version, int workers)
      throws InterruptedException {
    Bundle manifests = manifests(version, workers);
    int wanted =
        manifests.objects().stream().mapToInt(object -> object.at("/spec/replicas").asInt()).sum();
    Semaphore changes = new Semaphore(0);
    try (Watch _ = api.watch(CORE, "Machine", NAME, "", () -> {}, _ -> changes.release())) {
      manifests.apply(api, _ -> {});
      while (!areReady(api.list(CORE, "Machine", NAME).items(), wanted, version)) {
        if (!changes.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
          throw new Failure(
              "The cluster did not get %d ready Machines of %s.".formatted(wanted, version), "");
        }
        changes.drainPermits();
      }
    }
  }

  private static boolean areReady(List<ObjectNode> machines, int wanted, String version) {
    return machines.size() == wanted
        && machines.stream()
            .allMatch(machine ->
                StatusConditions.isTrue(machine, "Ready")
                    && machine.at("/status/nodeInfo/kubeletVersion").asText().equals(version));
  }
}

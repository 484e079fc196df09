package io.clusterapi.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.observation.ChildProcesses;
import io.clusterapi.benchmarks.observation.Reading;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Watch;
import io.clusterapi.clusterctl.progress.StatusConditions;
import io.clusterapi.embedded.test.ChartServer;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.cluster.Bundle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Installs one chart in many clusters. Then cluster-svc restarts, and an edit changes no value. */
@Command(name = "addons", sortOptions = false)
final class AddonsBenchmark extends Benchmark {
  private static final Duration PATIENCE = Duration.ofMinutes(30);
  private static final String NAMESPACE = "addons";
  private static final double MEGABYTE = 1 << 20;
  private static final String CHART =
      """
      apiVersion: addons.cluster.x-k8s.io/v1alpha1
      kind: HelmChartProxy
      metadata: {name: demo, namespace: addons}
      spec:
        clusterSelector: {}
        repoURL: https://charts.example
        chartName: demo
        version: 1.0.0
        options: {wait: true}
        valuesTemplate: "cluster: {{ .Cluster.metadata.name }}{{/* edit %d */}}"
      """;
  private static final String TEMPLATE =
      """
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: demo}
      spec:
        selector: {matchLabels: {app: demo}}
        template:
          metadata: {labels: {app: demo, cluster: {{ .Values.cluster }} }}
          spec: {tolerations: [{operator: Exists}], containers: [{name: demo, image: demo}]}
      """;

  @Option(
      names = {"-N", "--clusters"},
      defaultValue = "200",
      description = "Clusters that get the chart (default: ${DEFAULT-VALUE}).")
  private int count = 200;

  @Mixin private ClusterOptions each = new ClusterOptions();
  private final Samples figures = new Samples();

  @Override
  String name() {
    return "addons";
  }

  @Override
  String measures() {
    return "CPU, memory and Helm calls to install one chart in many clusters, and for unchanged releases.";
  }

  @Override
  Map<String, String> parameters() {
    return new TreeMap<>(
        Map.of("clusters", "" + count, "workers", "" + each.workers, "keys", "" + each.keys));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    try (ChartServer charts = new ChartServer(Optional.empty());
        BenchStack stack =
            choice.open(
                bench.project(),
                Set.of("aws"),
                count,
                Map.of("capi.addons.mirrors", "https://charts.example=" + charts.url("http")));
        StackProbe probe = new StackProbe(stack)) {
      LocalStack own = stack.own();
      charts.publish("1.0.0", TEMPLATE);
      try (ClusterBatch clusters =
          new ClusterBatch(stack.api(), each.shape("aws", NAMESPACE, "fleet", count))) {
        bench.say("  the clusters took %.0f s".formatted(clusters.create(PATIENCE).seconds()));
      }
      probe.awaitQuiet(PATIENCE);
      install(stack, probe);
      own.kill(Component.CLUSTER);
      own.startService(Component.CLUSTER);
      try (ChildProcesses helm = new ChildProcesses(stack.pid(Component.CLUSTER))) {
        applyAndWait(stack.api(), 2);
        figures.add("calls of Helm for unchanged releases", "", helm.count(), 0);
      }
    }
    return List.of(
        new Result(
            "addons-%04d".formatted(count),
            name(),
            measures(),
            parameters(),
            bench.environment(choice),
            figures.measurements(),
            List.of(),
            List.of(
                "The chart has one DaemonSet. CPU and memory of cluster-svc include its processes of Helm.")));
  }

  private void install(BenchStack stack, StackProbe probe) throws InterruptedException {
    String service = Component.CLUSTER.id();
    figures.add("memory of cluster-svc before", "MB", probe.usedMemory().get(service) / MEGABYTE);
    Map<String, Double> before = probe.cpu();
    long start = System.nanoTime();
    try (ChildProcesses helm = new ChildProcesses(stack.pid(Component.CLUSTER))) {
      applyAndWait(stack.api(), 1);
      figures.add("all releases", "s", (System.nanoTime() - start) / 1e9);
      figures.add("calls of Helm", "", helm.count(), count);
      figures.add("peak memory of cluster-svc", "MB", helm.peakBytes() / MEGABYTE);
    }
    figures.add(
        "CPU for a cluster",
        "CPU-s",
        probe.cpu().entrySet().stream()
                .filter(
                    used -> !Set.of(Component.SIMULATOR.id(), Reading.SELF).contains(used.getKey()))
                .mapToDouble(used -> used.getValue() - before.get(used.getKey()))
                .sum()
            / count);
  }

  /** Returns when each release is ready for this generation of the chart. */
  private void applyAndWait(ApiClient api, int generation) throws InterruptedException {
    Set<String> ready = ConcurrentHashMap.newKeySet();
    CountDownLatch missing = new CountDownLatch(count);
    try (Watch _ =
        api.watch(
            "addons.cluster.x-k8s.io/v1alpha1",
            "HelmReleaseProxy",
            NAMESPACE,
            "",
            () -> {},
            event -> {
              JsonNode release = event.object();
              if (release.at("/status/chartGeneration").asInt() == generation
                  && StatusConditions.isTrue(release, "Ready")
                  && ready.add(release.at("/metadata/name").asText())) {
                missing.countDown();
              }
            })) {
      Bundle.read(CHART.formatted(generation), _ -> Optional.empty()).apply(api, _ -> {});
      if (!missing.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
        throw new Failure("%d of %d releases became ready.".formatted(ready.size(), count), "");
      }
    }
  }
}

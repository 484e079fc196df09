package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.ClusterBatch.Creation;
import io.clusterapi.benchmarks.observation.Memory;
import io.clusterapi.benchmarks.observation.Reading;
import io.clusterapi.benchmarks.report.Measurement;
import io.clusterapi.benchmarks.report.Plot;
import io.clusterapi.benchmarks.report.Plots;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.local.Component;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Records the figures of a batch of clusters, as totals and for each cluster.
 *
 * @param figures collects the figures
 * @param count the number of clusters
 */
record ClusterFigures(Samples figures, int count) {
  static final String ABOUT_CPU =
      "CPU is that of all processes of the stack; the measuring process runs on the same machine and is shown apart.";
  static final String ABOUT_MEMORY =
      "Live objects are those a full collection leaves; what is kept of the journal (up to 8 MB in each service, whatever the number of clusters) is full after the clusters made before. Memory as heaps grew depends on when the collector ran.";

  private static final Set<String> SERVICES =
      Component.services().stream().map(Component::id).collect(Collectors.toSet());

  /**
   * Records the time and the cost of the creation.
   *
   * @param made the stack's usage during the creation
   * @param idle its usage at rest
   * @param promised whether the target of 0.3 s for each cluster applies
   */
  void creation(Creation creation, Reading made, Reading idle, boolean promised) {
    if (promised) {
      figures.add("until all are ready", "s", creation.seconds(), 0.3 * count);
    } else {
      figures.add("until all are ready", "s", creation.seconds());
    }
    figures.add("clusters a minute", "", count / creation.seconds() * 60);
    List<Double> latencies = creation.latencies();
    figures.add("apply to ready, p50", "s", Measurement.percentile(latencies, 50));
    figures.add("apply to ready, p99", "s", Measurement.percentile(latencies, 99));
    double cpuOfClusters = made.stackCpu() - idle.stackCpu() / idle.seconds() * made.seconds();
    figures.add("CPU of a cluster", "CPU-s", made.stackCpu() / count);
    figures.add("CPU of a cluster, idle taken off", "CPU-s", cpuOfClusters / count);
    made.cpu()
        .forEach((component, cpu) ->
            figures.add("CPU of a cluster in " + component, "CPU-s", cpu / count));
    figures.add("journal rows of a cluster", "rows", made.journalRows() / count);
    figures.add("Kafka records of a cluster", "records", made.allRecords() / count);
    figures.add("WAL of a cluster", "kB", made.walBytes() / 1024 / count);
    figures.add("database commits of a cluster", "", made.commits() / count);
    figures.add("calls to the cloud of a cluster", "", made.allCalls() / count);
    double turns = made.counter("capi_reconcile_total");
    figures.add("planning turns of a cluster", "", turns / count);
    figures.add(
        "turns that changed nothing",
        "%",
        turns == 0 ? 0 : made.counter("capi_reconcile_idle_total") / turns * 100);
    figures.add(
        "conflicts of a cluster", "", made.counter("capi_transitions_conflicts_total") / count);
  }

  /** Records the latency of the last tenth against the first. It needs 20 clusters or more. */
  void slowdown(Creation creation) {
    if (count < 20) {
      return;
    }
    List<Double> latencies = creation.latencies();
    int tenth = count / 10;
    figures.add(
        "apply to ready, last tenth against first",
        "",
        mean(latencies.subList(count - tenth, count)) / mean(latencies.subList(0, tenth)),
        1.2);
  }

  /** Records the memory of a cluster, as the difference to the stack before the batch. */
  void memory(Memory empty, Memory full) {
    figures.add("memory without clusters", "MB", empty.usedBytes() / (1 << 20), 2560);
    figures.add(
        "memory of a cluster, heaps as they grew",
        "kB",
        (full.usedBytes() - empty.usedBytes()) / 1024 / count);
    Map<String, Double> live = new TreeMap<>();
    Map<String, Double> before = empty.live();
    full.live()
        .forEach((component, bytes) ->
            live.put(component, (bytes - before.getOrDefault(component, 0.0)) / 1024 / count));
    figures.add(
        "live objects of a cluster in all services",
        "kB",
        live.entrySet().stream()
            .filter(each -> SERVICES.contains(each.getKey()))
            .mapToDouble(Map.Entry::getValue)
            .sum());
    live.forEach((component, kilobytes) ->
        figures.add("live objects of a cluster in " + component, "kB", kilobytes));
  }

  /** Records the time and the cost of the deletion. */
  void deletion(double seconds, Reading deleted) {
    figures.add("until all are gone", "s", seconds);
    figures.add("CPU of a deletion", "CPU-s", deleted.stackCpu() / count);
    figures.add("journal rows of a deletion", "rows", deleted.journalRows() / count);
    figures.add("Kafka records of a deletion", "records", deleted.allRecords() / count);
  }

  /** Charts of the clusters' creation. */
  List<Plot> plots(Creation creation, Reading made) {
    return List.of(
        Plots.course("clusters becoming ready, over the time it took", "", creation.ready()),
        Plots.bars("CPU of a cluster by component", "CPU-s", Plots.each(made.cpu(), count)),
        Plots.bars("journal rows of a cluster by service", "", Plots.each(made.journal(), count)),
        Plots.bars("Kafka records of a cluster by topic", "", Plots.each(made.records(), count)),
        Plots.bars("calls to the cloud of a cluster", "", Plots.each(made.calls(), count)));
  }

  /** Charts of each service's live objects by class. */
  List<Plot> classes(Memory empty, Memory full) {
    return SERVICES.stream()
        .filter(full.classes()::containsKey)
        .map(service ->
            Plots.bars(
                "live objects of a cluster in " + service,
                "kB",
                Plots.each(full.grownSince(empty, service), 1024.0 * count)))
        .toList();
  }

  private static double mean(List<Double> values) {
    return values.stream().mapToDouble(Double::doubleValue).average().orElse(0);
  }
}

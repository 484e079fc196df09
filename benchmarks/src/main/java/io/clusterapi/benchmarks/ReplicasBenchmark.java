package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.benchmarks.stack.CpuLimit;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.Component;
import io.clusterapi.local.Replica;
import io.clusterapi.schemas.RecordKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Clusters a minute with one replica of each service and with two, under a limit of CPU. */
@Command(name = "replicas", sortOptions = false)
final class ReplicasBenchmark extends Benchmark {
  private static final Duration PATIENCE = Duration.ofMinutes(60);
  private static final int PARTITIONS = 6;

  @Option(
      names = {"-N", "--clusters"},
      defaultValue = "60",
      description = "Clusters that are created under the CPU limit (default: ${DEFAULT-VALUE}).")
  private int count = 60;

  @Option(
      names = "--cpu",
      defaultValue = "0.1",
      description = "Share of a core for each replica (default: ${DEFAULT-VALUE}).")
  private double share = 0.1;

  @Option(
      names = "--warm-up",
      defaultValue = "10",
      description =
          "Clusters for each replica that are created first, without the limit (default: ${DEFAULT-VALUE}).")
  private int warmUp = 10;

  @Override
  String name() {
    return "replicas";
  }

  @Override
  String measures() {
    return "Clusters per minute with one and with two active replicas of each service, each with the same CPU limit.";
  }

  @Override
  Map<String, String> parameters() {
    return Map.of(
        "clusters", Integer.toString(count),
        "cpu", Double.toString(share),
        "warm-up", Integer.toString(warmUp));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    if (share < 0.02 || count < 1 || warmUp < 1) {
      throw new Failure(
          "Found --cpu %s, --clusters %d and --warm-up %d.".formatted(share, count, warmUp),
          "Give each replica at least 0.02 of a core, and make at least one cluster each time.");
    }
    Samples figures = new Samples();
    for (int run = 0; run < runs(1); run++) {
      double one = measure(bench, choice, 1, figures);
      double two = measure(bench, choice, 2, figures);
      figures.add("two replicas against one", "times", two / one);
    }
    return List.of(
        new Result(
            "replicas-%04d".formatted(count),
            name(),
            measures(),
            parameters(),
            bench.environment(choice),
            figures.measurements(),
            List.of(),
            List.of(
                "The gateway, Kafka, PostgreSQL and the simulator have no limit. The figures count only if the machine had CPU to spare.",
                "The first replica of a service takes all requests and leads, so it also publishes the journal.",
                "The clusters' names spread them evenly over the partitions.",
                choice.aboutLimits())));
  }

  /** Returns the number of clusters created per minute. */
  private double measure(Bench bench, StackChoice choice, int replicas, Samples figures)
      throws Exception {
    String label = replicas == 1 ? "one replica: " : "two replicas: ";
    bench.say("%s%d clusters.".formatted(label, count));
    choice.useReplicas(replicas);
    try (BenchStack stack =
            choice.open(
                bench.project(),
                Set.of("aws"),
                count,
                Map.of("capi.kafka.partitions", "" + PARTITIONS));
        ClusterBatch first = new ClusterBatch(stack.api(), Shape.of("warm", warmUp * replicas));
        ClusterBatch batch = new ClusterBatch(stack.api(), Shape.of(findEvenPrefix(), count))) {
      stack.own();
      first.create(PATIENCE);
      Map<Replica, ProcessHandle> processes = processes(stack, replicas);
      Map<Replica, Long> before = new LinkedHashMap<>();
      processes.forEach((replica, process) -> before.put(replica, CpuLimit.cpuNanos(process)));
      double seconds;
      try (CpuLimit _ = new CpuLimit(List.copyOf(processes.values()), share)) {
        seconds = batch.create(PATIENCE).seconds();
      }
      figures.add(label + "clusters a minute", "clusters", count * 60 / seconds);
      processes.forEach((replica, process) ->
          figures.add(
              label + "CPU of " + replica.id(),
              "cores",
              (CpuLimit.cpuNanos(process) - before.get(replica)) / 1e9 / seconds));
      return count * 60 / seconds;
    }
  }

  /** Finds a name prefix that spreads the few clusters evenly over the partitions. */
  private String findEvenPrefix() {
    return IntStream.range(0, 2_000)
        .mapToObj(number -> "made" + number)
        .min(Comparator.comparingLong(this::countFullestPartition))
        .orElseThrow();
  }

  private long countFullestPartition(String prefix) {
    Shape shape = Shape.of(prefix, count);
    long[] clusters = new long[PARTITIONS];
    for (int i = 0; i < count; i++) {
      clusters[RecordKey.partition(shape.namespace() + "/" + shape.name(i), PARTITIONS)]++;
    }
    return Arrays.stream(clusters).max().orElseThrow();
  }

  private static Map<Replica, ProcessHandle> processes(BenchStack stack, int replicas) {
    Map<Replica, ProcessHandle> processes = new LinkedHashMap<>();
    for (Component service : stack.components()) {
      if (service.role() == Component.Role.SERVICE && service != Component.GATEWAY) {
        for (Replica replica : Replica.of(service, replicas)) {
          processes.put(
              replica, replica.read(stack.state()).flatMap(ProcessRecord::running).orElseThrow());
        }
      }
    }
    return processes;
  }
}

package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.CostlyInput;
import io.clusterapi.benchmarks.clusters.Tenant;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import picocli.CommandLine.Command;

/** The answer to a costly class or Cluster, and its effect on another namespace. */
@Command(name = "costly", sortOptions = false)
final class CostlyBenchmark extends Benchmark {
  private static final int RUNS = 5;

  /** The memory limit of a service's Pod in deploy/kubernetes. The heap gets half of it. */
  private static final int POD_MEBIBYTES = 768;

  private static final Duration QUIET = Duration.ofSeconds(20);

  private final Samples figures = new Samples();
  private int workers = 1;

  @Override
  String name() {
    return "costly";
  }

  @Override
  String measures() {
    return "Response time and peak memory for expensive ClusterClasses and Clusters, and their effect on another cluster.";
  }

  @Override
  Map<String, String> parameters() {
    return Map.of("runs", Integer.toString(runs(RUNS)));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    if (choice.onRunning()) {
      throw new Failure(
          "This benchmark needs new services with the heap of a Pod.",
          "Run it without --on-running.");
    }
    String example = Files.readString(bench.project().resolve("examples/aws-topology.yaml"));
    try (BenchStack stack =
            choice.openWithHeap(bench.project(), Set.of("aws"), POD_MEBIBYTES / 2, Map.of());
        StackProbe probe = new StackProbe(stack);
        Tenant neighbour = new Tenant(stack.api(), "neighbour", example);
        Tenant mistaken = new Tenant(stack.api(), "mistaken", example)) {
      neighbour.build();
      // The first scaling loads classes, so it would favour whichever side comes second.
      neighbour.scale(++workers);
      for (CostlyInput input : CostlyInput.values()) {
        bench.say("  " + input.title());
        measureFirstAnswer(input, mistaken, probe);
        for (int run = 0; run < runs(RUNS); run++) {
          comparePair(input, mistaken, neighbour, probe, run % 2 == 0);
        }
        figures.add(
            input.title() + ": peak memory",
            "MiB",
            probe.peakBytesOfLargestService() / (1 << 20),
            POD_MEBIBYTES);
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
            List.of(),
            List.of(choice.aboutLimits())));
  }

  private void measureFirstAnswer(CostlyInput input, Tenant mistaken, StackProbe probe)
      throws InterruptedException {
    probe.awaitQuiet(QUIET);
    double before = probe.cpu().get("cluster-svc");
    figures.add(input.title() + ": first answer", "s", mistaken.submit(input), 2);
    figures.add(
        input.title() + ": CPU of cluster-svc for the first answer",
        "CPU-s",
        probe.cpu().get("cluster-svc") - before);
  }

  /** The two scalings follow each other in alternating order, because the machine's load drifts. */
  private void comparePair(
      CostlyInput input, Tenant mistaken, Tenant neighbour, StackProbe probe, boolean aloneFirst)
      throws InterruptedException, ExecutionException {
    double alone = 0;
    double beside = 0;
    for (boolean isAlone : List.of(aloneFirst, !aloneFirst)) {
      probe.awaitQuiet(QUIET);
      if (isAlone) {
        alone = neighbour.scale(++workers);
      } else {
        beside = scaleBeside(input, mistaken, neighbour);
      }
    }
    figures.add(input.title() + ": scaling alone", "s", alone);
    figures.add(input.title() + ": scaling beside it", "s", beside);
    figures.add(input.title() + ": scaling beside it against alone", "", beside / alone, 2);
  }

  /** Submits the input as the scaling begins, and again a second after each answer. */
  private double scaleBeside(CostlyInput input, Tenant mistaken, Tenant neighbour)
      throws InterruptedException, ExecutionException {
    int wanted = ++workers;
    FutureTask<Double> scaling = new FutureTask<>(() -> neighbour.scale(wanted));
    Thread thread = new Thread(scaling, "scaling");
    thread.start();
    do {
      figures.add(input.title() + ": answer", "s", mistaken.submit(input), 2);
      thread.join(1_000);
    } while (thread.isAlive());
    return scaling.get();
  }
}

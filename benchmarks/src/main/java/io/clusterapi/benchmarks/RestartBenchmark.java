package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.clusters.ClusterBatch.Shape;
import io.clusterapi.benchmarks.clusters.Replicas;
import io.clusterapi.benchmarks.http.WriteLoad;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Plots;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Kills each service, writes to it while it is down, and makes a change as soon as it is ready. */
@Command(name = "restart", sortOptions = false)
final class RestartBenchmark extends Benchmark {
  private static final Duration PATIENCE = Duration.ofMinutes(30);
  private static final Duration QUIET = Duration.ofSeconds(60);

  /** A look at the offsets and metrics costs CPU, which the restarted service needs. */
  private static final Duration POLL = Duration.ofMillis(500);

  private static final int PAUSE_PER_LOOK = 5;

  private static final String NAMESPACE = "benchmark";
  private static final String PREFIX = "kept";

  /**
   * The existing clusters.
   *
   * @param all their number
   * @param prefix the name prefix of the clusters that may be scaled
   * @param scalable the number of those clusters
   */
  record InPlace(int all, String prefix, int scalable) {
    // Counts down from the last cluster, which a check in the order of names would reach last.
    private String name(int turn) {
      return "%s-%04d".formatted(prefix, scalable - 1 - turn % scalable);
    }
  }

  @Option(
      names = {"-N", "--clusters"},
      defaultValue = "100",
      description = "Clusters in place (default: ${DEFAULT-VALUE}).")
  private int count = 100;

  private final Set<String> only;

  /**
   * @param only the services that are killed; empty for all
   */
  RestartBenchmark(Set<String> only) {
    this.only = only;
  }

  @Override
  String name() {
    return "restart";
  }

  @Override
  String measures() {
    return "Failed writes after each service is killed, and the time until it is ready, handles a change and has caught up.";
  }

  @Override
  Map<String, String> parameters() {
    return Map.of("clusters", Integer.toString(count));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    try (BenchStack stack = choice.open(bench.project(), Set.of("aws"), count, Map.of())) {
      stack.own();
      try (StackProbe probe = new StackProbe(stack);
          ClusterBatch batch = new ClusterBatch(stack.api(), Shape.of(PREFIX, count))) {
        batch.create(PATIENCE);
        // The clusters need no deletion, since the stack is discarded.
        return List.of(
            measure(
                bench,
                choice,
                stack,
                probe,
                new InPlace(count, PREFIX, count),
                runs(1),
                new Samples()));
      }
    }
  }

  /**
   * Measures restarts on a stack that the benchmark has started and filled with clusters.
   *
   * @param rounds how often each service is killed
   * @param figures the figures of earlier stacks; this method adds to them
   */
  Result measure(
      Bench bench,
      StackChoice choice,
      BenchStack stack,
      StackProbe probe,
      InPlace clusters,
      int rounds,
      Samples figures)
      throws InterruptedException {
    Map<String, Double> last = new TreeMap<>();
    bench.say("Restarts with %d clusters in place.".formatted(clusters.all()));
    int turn = 0;
    for (int round = 0; round < rounds; round++) {
      for (Component service : services(stack)) {
        if (!only.isEmpty() && !only.contains(service.id())) {
          continue;
        }
        probe.awaitQuiet(QUIET);
        double caughtUp = once(bench, stack, probe, service, clusters, ++turn, figures);
        last.put(service.id(), caughtUp);
        bench.say("  %s: caught up after %.1f s".formatted(service.id(), caughtUp));
      }
    }
    Map<String, String> parameters = new TreeMap<>(parameters());
    parameters.put("clusters", Integer.toString(clusters.all()));
    return new Result(
        "restart-%04d".formatted(clusters.all()),
        name(),
        measures(),
        parameters,
        bench.environment(choice),
        figures.measurements(),
        List.of(Plots.bars("until caught up, by service", "s", last)),
        List.of(
            "Killed with SIGKILL. From then on one of its objects is annotated twice a second. Once it is ready, a resting cluster gains one worker.",
            "Caught up: ready, every cluster planned once, nothing published that it has not taken (by the offsets its consumers have committed, which they do every second), its journal published.",
            "cluster-svc connects to 40 settled clusters a second; until then their stored state counts.",
            "The times until ready and until caught up count from the start of the new process."));
  }

  private static List<Component> services(BenchStack stack) {
    return Component.services().stream().filter(each -> stack.components().contains(each)).toList();
  }

  /** Restarts a service once, and returns the seconds until it has caught up. */
  private static double once(
      Bench bench,
      BenchStack stack,
      StackProbe probe,
      Component service,
      InPlace clusters,
      int turn,
      Samples figures)
      throws InterruptedException {
    ApiClient api = stack.api();
    stack.own().kill(service);
    Optional<WriteLoad> writes =
        findObject(service, clusters.name(0)).map(path -> new WriteLoad(stack, path));
    long start = System.nanoTime();
    stack.own().startService(service);
    double ready = since(start);
    figures.add(service.id() + ": ready", "s", ready);
    Replicas workers = Replicas.ofWorkers(NAMESPACE, clusters.name(turn));
    figures.add(service.id() + ": from readiness to a new worker", "s", addWorker(api, workers));
    if (writes.isPresent()) {
      WriteLoad.Outcome outcome = writes.get().finish();
      int failed = outcome.failures().size();
      outcome.failures().stream().distinct().forEach(failure -> bench.say("  " + failure));
      figures.add(service.id() + ": writes", "", outcome.seconds().size() + failed);
      figures.add(service.id() + ": failed writes", "", failed, 0);
      outcome.seconds().stream()
          .max(Double::compare)
          .ifPresent(slowest -> figures.add(service.id() + ": slowest write", "s", slowest));
    }
    double caughtUp = awaitCaughtUp(probe, service, start);
    figures.add(service.id() + ": caught up", "s", caughtUp);
    if (service == Component.CLUSTER) {
      awaitLinks(probe, start);
      figures.add("cluster-svc: every cluster looked at again", "s", since(start));
    }
    return caughtUp;
  }

  /** The path of an object that the service owns. The gateway owns none. */
  private static Optional<String> findObject(Component service, String cluster) {
    String path =
        "/apis/%scluster.x-k8s.io/v1beta2/namespaces/" + NAMESPACE + "/%s/" + cluster + "%s";
    return Optional.ofNullable(
        switch (service.id()) {
          case "cluster-svc" -> path.formatted("", "clusters", "");
          case "machine-svc" -> path.formatted("", "machinedeployments", "-md-0");
          case "controlplane-svc" ->
              path.formatted("controlplane.", "kubeadmcontrolplanes", "-control-plane");
          case "provider-aws" -> path.formatted("infrastructure.", "awsclusters", "");
          default -> null;
        });
  }

  /** Returns the seconds until one more worker is ready. That takes every service. */
  private static double addWorker(ApiClient api, Replicas workers) throws InterruptedException {
    return workers.scale(api, workers.read(api) + 1, PATIENCE);
  }

  /** Waits until all services have caught up, and cluster-svc has seen every cluster. */
  static void awaitAllCaughtUp(BenchStack stack, StackProbe probe, long start)
      throws InterruptedException {
    for (Component service : services(stack)) {
      awaitCaughtUp(probe, service, start);
    }
    awaitLinks(probe, start);
  }

  /** Returns the seconds from the start until the service has caught up. */
  private static double awaitCaughtUp(StackProbe probe, Component service, long start)
      throws InterruptedException {
    await(
        start,
        () -> probe.consumerLag() == 0 && !isBehind(probe, service),
        "%s has not caught up.".formatted(service.id()));
    return since(start);
  }

  // Waits until cluster-svc has probed every cluster again. Settled clusters are probed late.
  private static void awaitLinks(StackProbe probe, long start) throws InterruptedException {
    await(
        start,
        () -> probe.metric(Component.CLUSTER, "capi_links_waiting") == 0,
        "cluster-svc has not looked at all clusters again.");
  }

  private static void await(long start, BooleanSupplier reached, String otherwise)
      throws InterruptedException {
    for (long look = System.nanoTime(); !reached.getAsBoolean(); look = System.nanoTime()) {
      if (since(start) > PATIENCE.toSeconds()) {
        throw new Failure(otherwise, "");
      }
      // The metrics of a large fleet take long to write.
      Thread.sleep(Math.max(POLL.toMillis(), (long) (PAUSE_PER_LOOK * since(look) * 1000)));
    }
  }

  // The gateway keeps nothing, plans nothing and publishes nothing of its own.
  private static boolean isBehind(StackProbe probe, Component service) {
    return service != Component.GATEWAY
        && (probe.metric(service, "capi_reconcile_unchecked") > 0
            || probe.metric(service, "capi_relay_lag") > 0
            || probe.metric(service, "capi_reconcile_waiting") > 0);
  }

  private static double since(long start) {
    return (System.nanoTime() - start) / 1e9;
  }
}

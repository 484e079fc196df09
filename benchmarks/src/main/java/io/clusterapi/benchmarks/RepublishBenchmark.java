package io.clusterapi.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.clusterapi.benchmarks.clusters.ClusterBatch;
import io.clusterapi.benchmarks.copies.Copies;
import io.clusterapi.benchmarks.observation.Reading;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.benchmarks.report.Result;
import io.clusterapi.benchmarks.report.Samples;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.StackListener;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StateFolder;
import io.clusterapi.model.recovery.RecoveryState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Empties the broker under fleets of copied clusters, and then asks for the same rebuilding. */
@Command(name = "republish", sortOptions = false)
final class RepublishBenchmark extends Benchmark {
  private static final Duration PATIENCE = Duration.ofMinutes(20);
  private static final Duration POLL = Duration.ofMillis(250);
  private static final Pattern CLOUD_READ = Pattern.compile("\\b(Describe|Get|List)[A-Z]");

  /** Ten times the clusters may take twelve times as long. */
  private static final double WANTED_GROWTH = 1.2;

  @Option(
      names = {"-N", "--clusters"},
      split = ",",
      defaultValue = "100,1000",
      description = "The sizes of the fleets (default: ${DEFAULT-VALUE}).")
  private List<Integer> sizes = List.of(100, 1000);

  @Option(
      names = "--service-heap",
      paramLabel = "MB",
      defaultValue = "192",
      description =
          "Largest heap of each service, but not of the simulator (default: ${DEFAULT-VALUE}, as in the local stack).")
  private int heap = 192;

  @Override
  String name() {
    return "republish";
  }

  @Override
  String measures() {
    return "The time to rebuild Kafka from the database, after the broker lost everything and on request, and the writes to the cloud meanwhile.";
  }

  @Override
  Map<String, String> parameters() {
    return Map.of("clusters", listed(sizes), "service-heap", Integer.toString(heap));
  }

  @Override
  List<Result> measure(Bench bench, StackChoice choice) throws Exception {
    if (choice.onRunning() || choice.state().isPresent()) {
      throw new Failure(
          "This benchmark deletes the broker's data, so it needs a stack of its own.",
          "Run it without --on-running and --state.");
    }
    if (sizes.stream().anyMatch(size -> size < 1 || size > Copies.MOST)) {
      throw new Failure(
          "Found --clusters %s.".formatted(listed(sizes)), "Choose from 1 to " + Copies.MOST + ".");
    }
    Path directory =
        bench.project().resolve("benchmarks/target/republish-" + ProcessHandle.current().pid());
    choice.useState(directory);
    Samples figures = new Samples();
    List<Map<String, Double>> times = new ArrayList<>();
    for (int size : sizes) {
      try {
        bench.say("Preparing %d clusters.".formatted(size));
        createFleet(bench, choice, size);
        times.add(measureFleet(bench, choice, size, figures));
      } finally {
        BenchStack.deleteTree(directory);
      }
    }
    int last = sizes.size() - 1;
    times
        .get(last)
        .forEach((cause, seconds) ->
            figures.add(
                cause + ": last fleet against first",
                "",
                seconds / times.getFirst().get(cause),
                WANTED_GROWTH * sizes.get(last) / sizes.getFirst()));
    return List.of(
        new Result(
            name(),
            name(),
            measures(),
            parameters(),
            bench.environment(choice),
            figures.measurements(),
            List.of(),
            List.of(
                "Each fleet consists of copies of one AWS cluster without workers. The copies have no recent commands or deletions.",
                "A time ends when all services have read all republished records. Cloud writes are counted until every cluster was reconciled afterwards.")));
  }

  /** Fills the state directory with copies of one cluster, and leaves its stack stopped. */
  static void createFleet(Bench bench, StackChoice choice, int size) throws Exception {
    try (BenchStack stack = choice.open(bench.project(), Set.of("aws"), size, Map.of());
        StackProbe probe = new StackProbe(stack);
        ClusterBatch original = new ClusterBatch(stack.api(), Copies.ORIGINAL)) {
      original.create(PATIENCE);
      probe.awaitQuiet(PATIENCE);
    }
    Copies.fill(new StateFolder(choice.state().orElseThrow()), size);
  }

  private Map<String, Double> measureFleet(
      Bench bench, StackChoice choice, int size, Samples figures) throws Exception {
    try (BenchStack stack = choice.open(bench.project(), Set.of("aws"), size, Map.of());
        StackProbe probe = new StackProbe(stack)) {
      // The launcher has one heap size, and the simulator needs more than the default.
      Set<Component> services = new TreeSet<>(stack.components());
      services.retainAll(Component.services());
      services.forEach(stack.own()::kill);
      try {
        LocalStack.startOnly(
            services, stack.own().options().withHeapMegabytes(heap), StackListener.NONE);
        choice.noteHeap(heap);
        awaitSteadyState(stack, probe);
        Reading before = probe.read();
        Map<String, Double> times = new LinkedHashMap<>();
        times.put("after a loss", time(stack, probe, () -> emptyBroker(stack)));
        figures.add(size + " clusters: records", "", probe.read().allRecords());
        times.put("on request", time(stack, probe, () -> ask(stack, true)));
        times.forEach((cause, seconds) -> figures.add(size + " clusters: " + cause, "s", seconds));
        figures.add(
            size + " clusters: cloud writes",
            "",
            countWrites(probe.read()) - countWrites(before),
            0);
        figures.add(
            size + " clusters: unavailable afterwards", "", size - probe.countAvailable(), 0);
        return times;
      } finally {
        new StackRecords(stack.state()).stop(services, StackListener.NONE);
      }
    }
  }

  private static void emptyBroker(BenchStack stack) {
    stack.own().kill(Component.KAFKA);
    BenchStack.deleteTree(stack.state().data(Component.KAFKA));
    stack.own().startKafka();
  }

  /** The seconds from the end of a cause until its recovery has finished. */
  private static double time(BenchStack stack, StackProbe probe, Runnable cause)
      throws InterruptedException {
    Set<Component> running = stack.components();
    JsonNode before = ask(stack, false);
    cause.run();
    long start = System.nanoTime();
    for (JsonNode now = before;
        now.equals(before) || !now.path("finished").asBoolean();
        now = ask(stack, false)) {
      if (System.nanoTime() - start > PATIENCE.toNanos() || !stack.components().equals(running)) {
        throw new Failure(
            "The services have not finished: " + now.path("services"),
            "If one does not answer, try a larger --service-heap.");
      }
      Thread.sleep(POLL.toMillis());
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    probe.awaitQuiet(PATIENCE);
    awaitSteadyState(stack, probe);
    return seconds;
  }

  private static void awaitSteadyState(BenchStack stack, StackProbe probe)
      throws InterruptedException {
    RestartBenchmark.awaitAllCaughtUp(stack, probe, System.nanoTime());
    probe.awaitQuiet(PATIENCE);
  }

  private static JsonNode ask(BenchStack stack, boolean start) {
    return stack
        .api()
        .post(
            RecoveryState.PATH,
            JsonNodeFactory.instance.objectNode().put("start", start),
            "republish");
  }

  private static double countWrites(Reading reading) {
    return reading.calls().entrySet().stream()
        .filter(call -> !CLOUD_READ.matcher(call.getKey()).find())
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }
}

package io.clusterapi.benchmarks;

import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.local.Component;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import picocli.CommandLine.Option;

/** The options that choose the stack to measure, and whether to keep the result. */
final class StackChoice {
  /** Every JVM of the stack inherits these options, and they win over its command line. */
  private static final String OVERRIDES = System.getenv("_JAVA_OPTIONS");

  /** A stack on free ports has addresses for about this many load balancers. */
  private static final int SMALL_BLOCK = 4000;

  @Option(
      names = "--on-running",
      description = "Measure the running stack instead of starting a new one.")
  private boolean onRunning;

  @Option(
      names = "--state",
      paramLabel = "DIRECTORY",
      description =
          "Keep the stack's data in this directory. growth and compare --fleet continue with its clusters.")
  private Path state;

  @Option(
      names = "--heap",
      paramLabel = "MB",
      description =
          "Largest heap of each service and of the simulator (default: 256, and beyond 100 clusters half a megabyte for each).")
  private int heap;

  @Option(names = "--rate-limits", description = "Apply the rate limits of the real clouds.")
  private boolean rateLimits;

  @Option(
      names = "--all-providers",
      description =
          "Run the providers of all clouds instead of only the one whose clusters are measured.")
  private boolean allProviders;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "A further capi.* key for the services, or capi.simulator.* for the simulator.")
  private Map<String, String> settings = new HashMap<>();

  @Option(
      names = "--no-keep",
      negatable = false,
      description = "Only show the result; do not write it to benchmarks/results.")
  private boolean noKeep;

  private final Map<String, String> versions = new HashMap<>();
  private int usedHeap = heapFor(0);
  private int replicas = 1;

  /** Sets the number of replicas of each service for the stacks that are opened later. */
  void useReplicas(int count) {
    replicas = count;
  }

  /** The versions of the software under the stack; known once a stack has been opened. */
  Map<String, String> versions() {
    return versions;
  }

  /** Keeps the data of the stacks that are opened later in this directory. */
  void useState(Path directory) {
    state = directory;
  }

  /** Notes for the report that the services were started again with this heap. */
  void noteHeap(int megabytes) {
    usedHeap = megabytes;
  }

  boolean sets(String key) {
    return settings.containsKey(key);
  }

  boolean keep() {
    return !noKeep;
  }

  /** The suffix of the result's name for a run with all providers. */
  String suffix() {
    return allProviders ? "-all-providers" : "";
  }

  /** The folder that keeps the data after the run. */
  Optional<Path> state() {
    return Optional.ofNullable(state).map(Path::toAbsolutePath);
  }

  boolean onRunning() {
    return onRunning;
  }

  /** Options of services, for the report. */
  String serviceFlags() {
    return onRunning
        ? "what the stack was started with"
        : "-Xmx%dm -XX:+UseSerialGC -XX:TieredStopAtLevel=1".formatted(usedHeap)
            + (OVERRIDES == null ? "" : ", overridden by " + OVERRIDES)
            + (settings.isEmpty() ? "" : " and " + new TreeMap<>(settings));
  }

  /** A note for the result that says whether the clouds' rate limits applied. */
  String aboutLimits() {
    if (onRunning) {
      return "The running stack's own settings applied; with simulated clouds it has no rate limits unless capi.provider.rate-limits=true.";
    }
    return rateLimits
        ? "Calls were held back to what a real AWS account allows: two RunInstances a second."
        : "Rate limits of real clouds were lifted (capi.provider.rate-limits=false); with them AWS allows two instances a second.";
  }

  /**
   * Starts a stack, or connects to the running stack.
   *
   * @param clusters the expected number of clusters
   * @param more keys for the services and the simulator; the user's keys take precedence
   */
  BenchStack open(
      Path project, Set<String> infrastructures, int clusters, Map<String, String> more) {
    Map<String, String> all = new HashMap<>(more);
    if (clusters > SMALL_BLOCK) {
      all.put("capi.simulator.load-balancer.addresses", "127.64.0.0/10");
    }
    return openWithHeap(project, infrastructures, heapFor(clusters), all);
  }

  /** Opens a stack with the given heap, unless the user has chosen a heap. */
  BenchStack openWithHeap(
      Path project, Set<String> infrastructures, int megabytes, Map<String, String> more) {
    usedHeap = heap > 0 ? heap : megabytes;
    BenchStack stack =
        onRunning ? BenchStack.running(project) : start(project, infrastructures, more);
    versions.put("kafka", AppInfoParser.getVersion());
    versions.put("postgres", stack.databaseVersion());
    return stack;
  }

  /**
   * A heap that grows with the number of clusters. A fixed heap would measure garbage collection:
   * the simulator keeps each cluster in memory, and stalled at 400 clusters with 256 MB.
   */
  static int heapFor(int clusters) {
    return 256 + Math.max(0, clusters - 100) / 2;
  }

  private BenchStack start(Path project, Set<String> infrastructures, Map<String, String> more) {
    Map<String, String> services = new HashMap<>();
    Map<String, String> simulator = new HashMap<>();
    Map<String, String> all = new HashMap<>(more);
    all.putAll(settings);
    all.forEach(
        (key, value) -> (key.startsWith("capi.simulator.") ? simulator : services).put(key, value));
    return BenchStack.start(
        project,
        new BenchStack.Wish(
            allProviders ? Set.copyOf(Component.infrastructures()) : infrastructures,
            usedHeap,
            rateLimits,
            services,
            simulator),
        replicas,
        state());
  }
}

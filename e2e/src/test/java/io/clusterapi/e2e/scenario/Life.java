package io.clusterapi.e2e.scenario;

import io.clusterapi.e2e.fault.FaultCluster;
import io.clusterapi.e2e.fault.Recording;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The life of one cluster on AWS, without a fault: create, scale, upgrade, delete. */
final class Life {
  static final String NEXT_VERSION = "v1.36.1";

  /**
   * @param journal each record with its time, key and reasons
   * @param took the real time from the first manifest to the end of the deletion
   */
  record Result(List<String> journal, Duration took) {}

  private Life() {}

  static Result live(long seed) throws Throwable {
    try (SimulatedRun simulation = new SimulatedRun("Life", seed)) {
      Stack stack =
          simulation.inside(() -> Stack.start(simulation.folder(), List.of("aws"), Map.of()));
      Recording run = simulation.inside(() -> Recording.start(stack, "life", seed));
      long began = System.nanoTime();
      simulation.inside(() -> createScaleUpgradeDelete(run));
      Duration took = Duration.ofNanos(System.nanoTime() - began);
      return simulation.inside(
          () -> {
            run.close();
            return new Result(Journal.of(stack.events().records()), took);
          });
    }
  }

  private static FaultCluster createScaleUpgradeDelete(Recording run) throws Exception {
    return run.cluster("aws", 1, 1)
        .apply()
        .awaitReached()
        .scale(1, 2)
        .awaitReached()
        .upgrade(NEXT_VERSION)
        .awaitReached()
        .delete()
        .awaitGone();
  }

  /** Writes the journal of a seed into a file, for a comparison with another JVM. */
  public static void main(String[] arguments) throws Throwable {
    Files.write(Path.of(arguments[1]), live(Long.parseLong(arguments[0])).journal());
    System.exit(0);
  }
}

package io.clusterapi.e2e.scenario;

import io.clusterapi.e2e.fault.FaultCluster;
import io.clusterapi.e2e.fault.Recording;
import io.clusterapi.e2e.fault.StoreInvariant;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A cluster's life in a {@link Storm}. The seed chooses the cloud, the user's changes, their times
 * and the faults. The invariants of docs/reliability.md judge the run.
 */
@Tag("simulated")
class SeedsTest {
  private static final Duration CONVERGES_WITHIN = Duration.ofSeconds(60);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(6);

  /** {@code capi.simulation.seeds} says how many. */
  static LongStream seeds() {
    int count = Integer.getInteger("capi.simulation.seeds", Settings.byLane(1, 8, 1000));
    return LongStream.range(0, count).map(number -> Settings.turningSeed() + number);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void theInvariantsHold(long seed) throws Throwable {
    List<String> clouds = Component.infrastructures();
    String cloud = clouds.get(Math.floorMod(seed, clouds.size()));
    try (SimulatedRun simulation = new SimulatedRun("Seeds", seed)) {
      simulation.inside(() -> {
        Stack stack = Stack.start(simulation.folder(), List.of(cloud), Map.of());
        try (Recording run = Recording.start(stack, "seeds", seed)) {
          live(run, cloud);
        }
        System.out.printf("seed %d on %s: %s%n", seed, cloud, stack.plane().faults().struck());
        return null;
      });
    }
  }

  private static void live(Recording run, String cloud) throws Exception {
    Random random = run.random("user");
    FaultCluster cluster = run.cluster(cloud, 1, 1);
    List<String> losses = new ArrayList<>();
    // The second storm meets a cluster that runs.
    for (int round = 0; round < 2; round++) {
      try (Storm storm = new Storm(run, cloud, random)) {
        String loss = storm.planLoss(random, 40);
        if (round == 0) {
          cluster.apply();
          losses.add(loss + " in creation");
        }
        for (int changes = round + random.nextInt(2); changes > 0; changes--) {
          pause(random);
          losses.add(loss + " in " + change(cluster, random));
        }
        pause(random);
      }
      run.converge(CONVERGES_WITHIN, cluster);
      StoreInvariant.await(run.stack());
    }
    try (Storm storm = new Storm(run, cloud, random)) {
      losses.add(storm.planLoss(random, 3) + " in pause");
      cluster.setPaused(true);
      pause(random);
    }
    cluster.awaitPaused();
    StoreInvariant.await(run.stack());
    cluster.setPaused(false);
    run.awaitQuiet();
    try (Storm storm = new Storm(run, cloud, random)) {
      losses.add(storm.planLoss(random, 40) + " in deletion");
      cluster.delete();
      pause(random);
    }
    cluster.awaitGone();
    StoreInvariant.await(run.stack());
    System.out.println("Kafka lost " + losses);
  }

  /** The templates of the other clouds name an image, which a new version would have to follow. */
  private static String change(FaultCluster cluster, Random random) throws Exception {
    if (cluster.infrastructure().equals("aws") && random.nextBoolean()) {
      cluster.upgrade(Life.NEXT_VERSION);
      return "upgrade";
    }
    cluster.scale(random.nextInt(3) == 0 ? 3 : 1, random.nextInt(3));
    return "scaling";
  }

  private static void pause(Random random) {
    LockSupport.parkNanos((long) (random.nextDouble() * LONGEST_PAUSE.toNanos()));
  }
}

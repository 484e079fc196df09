package io.clusterapi.e2e.scenario;

import io.clusterapi.e2e.fault.Nemesis;
import io.clusterapi.e2e.fault.Recording;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.embedded.test.Background;
import io.clusterapi.local.Component;
import io.clusterapi.simulation.fault.Faults;
import io.clusterapi.simulation.fault.Faults.Fault;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Faults in the records, statements, services and cloud calls of a run, until it is closed. The
 * seed leaves some kinds out, since one kind of fault can hide another.
 */
final class Storm implements AutoCloseable {
  private static final Duration LONGEST_RESTART = Duration.ofSeconds(3);

  /** The highest probability of each fault at one step. */
  private static final Map<Fault, Double> STRENGTH =
      Map.of(
          Fault.LATE_RECORD, 0.1,
          Fault.REPEATED_RECORDS, 0.2,
          Fault.LOST_STATEMENT, 0.02,
          Fault.LOST_ANSWER, 0.02,
          Fault.CRASH, 0.006);

  private final Recording run;
  private final Faults faults;
  private final SimulatedClouds clouds;
  private final CompletableFuture<Void> restarts;
  private volatile boolean over;

  Storm(Recording run, String cloud, Random random) throws Exception {
    this.run = run;
    this.faults = run.stack().plane().faults();
    this.clouds = new SimulatedClouds(run.stack());
    for (Fault fault : Fault.values()) {
      faults.set(fault, random.nextInt(4) == 0 ? 0 : STRENGTH.get(fault) * random.nextDouble());
    }
    for (String kind : new String[] {"fail-before", "fail-after", "throttle"}) {
      if (random.nextBoolean()) {
        clouds.every(cloud, kind, 0.05 * random.nextDouble(), random.nextInt(1000));
      }
    }
    clouds.begin();
    Random pauses = new Random(random.nextLong());
    restarts = Background.run(() -> restartServices(pauses));
  }

  /** In two of three storms, Kafka loses records within so many batches. Answers what it loses. */
  String planLoss(Random random, int batches) {
    int choice = random.nextInt(3);
    if (choice == Faults.Loss.values().length) {
      return "nothing";
    }
    faults.planLoss(Faults.Loss.values()[choice], 1 + random.nextInt(batches));
    return Faults.Loss.values()[choice].name();
  }

  /** Starts each service again that has died, as Kubernetes would. */
  private void restartServices(Random pauses) {
    Nemesis nemesis = new Nemesis(run);
    while (!over || !run.stack().local().options().components().stream().allMatch(this::isAlive)) {
      LockSupport.parkNanos((long) (pauses.nextDouble() * LONGEST_RESTART.toNanos()));
      nemesis.restartWhatEnded();
    }
  }

  private boolean isAlive(Component component) {
    return run.stack().local().isAlive(component);
  }

  @Override
  public void close() throws Exception {
    faults.end();
    clouds.end();
    over = true;
    restarts.join();
  }
}

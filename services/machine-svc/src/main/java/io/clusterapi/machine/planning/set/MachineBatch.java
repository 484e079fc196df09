package io.clusterapi.machine.planning.set;

import io.clusterapi.machine.planning.machine.Machines;
import java.time.Duration;
import java.util.Optional;

/**
 * How many Machines a MachineSet may create now. A Machine is starting until it has its host, and
 * each Machine that gets its host makes room for the next. So one plan stays small, and a set that
 * the cloud cannot serve stops growing.
 *
 * @param limit the limit that holds back the other missing Machines
 */
public record MachineBatch(int size, Optional<Limit> limit) {
  /** The Machines of other sets do not wake a set, so a set that waits for them checks again. */
  public static final Duration RECHECK = Duration.ofSeconds(10);

  public enum Limit {
    /** Kubernetes supports 5,000 Nodes. The rest is room for rollouts. */
    MACHINES_OF_CLUSTER(
        7_500,
        "a Cluster can have at most %d Machines; lower spec.replicas or use another Cluster"),
    STARTING_OF_SET(
        200,
        "at most %d Machines of a MachineSet can be waiting for their instances at a time; more"
            + " are created as those instances start"),
    STARTING_OF_CLUSTER(
        1_000,
        "at most %d Machines of a Cluster can be waiting for their instances at a time; more are"
            + " created as those instances start");

    private final int max;
    private final String message;

    Limit(int max, String format) {
      this.max = max;
      this.message = format.formatted(max);
    }

    public String message() {
      return message;
    }

    public boolean countsOtherSets() {
      return this != STARTING_OF_SET;
    }
  }

  public static MachineBatch next(int missing, Machines ofSet, Machines ofCluster) {
    MachineBatch batch = new MachineBatch(missing, Optional.empty());
    for (Limit limit : Limit.values()) {
      int used =
          switch (limit) {
            case MACHINES_OF_CLUSTER -> ofCluster.count();
            case STARTING_OF_SET -> countStarting(ofSet);
            case STARTING_OF_CLUSTER -> countStarting(ofCluster);
          };
      int room = Math.max(0, limit.max - used);
      if (room < batch.size()) {
        batch = new MachineBatch(room, Optional.of(limit));
      }
    }
    return batch;
  }

  private static int countStarting(Machines machines) {
    return machines.count(machine -> !machine.hasHost() && !machine.deleting());
  }
}

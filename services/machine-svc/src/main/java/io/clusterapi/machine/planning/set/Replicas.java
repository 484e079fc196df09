package io.clusterapi.machine.planning.set;

import io.clusterapi.events.ReplicaCounts;
import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.model.core.StatusVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The counts of a group of Machines.
 *
 * @param total includes Machines that are being deleted
 */
public record Replicas(int total, int ready, int available, int upToDate) {
  static final Replicas NONE = new Replicas(0, 0, 0, 0);

  public static Replicas of(Machines machines) {
    return new Replicas(
        machines.count(),
        machines.count(machine -> machine.countsAs("Ready")),
        machines.count(MachineTraits::isAvailable),
        machines.count(machine -> machine.countsAs("UpToDate")));
  }

  Replicas plus(Replicas other) {
    return new Replicas(
        total + other.total,
        ready + other.ready,
        available + other.available,
        upToDate + other.upToDate);
  }

  public ReplicaCounts counts(int desired) {
    return ReplicaCounts.newBuilder()
        .setDesired(desired)
        .setReplicas(total)
        .setReady(ready)
        .setAvailable(available)
        .setUpToDate(upToDate)
        .build();
  }

  public static List<StatusVersion> statusVersions(Map<String, Integer> versions) {
    if (versions.isEmpty()) {
      return null;
    }
    List<StatusVersion> list = new ArrayList<>();
    versions.forEach((version, replicas) -> {
      StatusVersion row = new StatusVersion();
      row.version = version;
      row.replicas = replicas;
      list.add(row);
    });
    return list;
  }
}

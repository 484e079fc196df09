package io.clusterapi.clusterctl.move;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.Move;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Shows and releases the clusters that a restore has left behind the fence. */
public final class HeldClusters {
  /** The reasons of all clusters go to a service in one request. */
  private static final int MOST_REASONS = 20;

  private static final String ADOPT_LATER =
      "To adopt an instance that has joined its cluster in the meantime, run clusterctl restore"
          + " FILE again.";
  private static final String OF_ANOTHER_PLANE =
      "A cluster that exists only in the cloud may belong to another management plane. If so,"
          + " do not touch its instances.";

  private final Plane plane;
  private final Consumer<String> out;

  public HeldClusters(Plane plane, Consumer<String> out) {
    this.plane = plane;
    this.out = out;
  }

  /** Prints them, and returns whether there are any. */
  public boolean report() {
    List<HeldCluster> held = read();
    if (held.isEmpty()) {
      out.accept("No cluster is held.");
      return false;
    }
    Set<ClusterName> stored = readStored();
    for (HeldCluster one : held) {
      out.accept(
          "Held: "
              + one.cluster()
              + (stored.contains(one.cluster()) ? "" : " (only in the cloud)"));
      one.reasons().forEach(reason -> out.accept("  " + reason));
    }
    List<ClusterName> unknown =
        held.stream().map(HeldCluster::cluster).filter(one -> !stored.contains(one)).toList();
    if (unknown.size() < held.size()) {
      out.accept("A held cluster is not reconciled. Make its objects match its cloud resources,");
      out.accept("then run clusterctl restore --release NAME.");
      out.accept(ADOPT_LATER);
    }
    if (!unknown.isEmpty()) {
      out.accept(OF_ANOTHER_PLANE);
      out.accept("If nobody will apply its manifests to this management plane, release it:");
      unknown.forEach(
          one -> out.accept("  clusterctl restore --release %s --force".formatted(one)));
    }
    return true;
  }

  private Set<ClusterName> readStored() {
    return plane.entries().stream()
        .filter(MovePlan::isCluster)
        .map(entry -> new ClusterName(entry.namespace(), entry.name()))
        .collect(Collectors.toSet());
  }

  /**
   * Compares clusters with the clouds again, and lets the services work on them.
   *
   * @param force whether to release them although the plane may not know all their resources
   */
  public void release(List<ClusterName> clusters, boolean force) {
    List<ClusterName> held = read().stream().map(HeldCluster::cluster).toList();
    for (ClusterName cluster : clusters) {
      if (!held.contains(cluster)) {
        throw new Failure(
            cluster + " is not held.", "Write the name as clusterctl restore --status shows it.");
      }
    }
    if (!force) {
      refuseUnknownResources(clusters);
    }
    for (ClusterName cluster : clusters) {
      // cluster-svc is the last, so an interrupted release still shows as held.
      plane.owners().forEach(owner -> plane.backups(owner).resume(cluster));
      out.accept("Released " + cluster + ".");
    }
  }

  private void refuseUnknownResources(List<ClusterName> clusters) {
    out.accept("Comparing the objects with the cloud resources");
    List<String> problems = new ArrayList<>();
    PlaneComparison.run(
            plane,
            one -> clusters.stream().anyMatch(named -> named.covers(one) || one.covers(named)),
            out)
        .forEach(
            (cluster, differences) ->
                differences.stream()
                    .filter(Difference::needsForce)
                    .forEach(one -> problems.add(cluster + ": " + one)));
    if (!problems.isEmpty()) {
      throw new Failure(
          "Releasing the hold could duplicate or terminate instances:\n- "
              + String.join("\n- ", problems)
              + (readStored().containsAll(clusters) ? "" : "\n" + OF_ANOTHER_PLANE),
          "Nothing was released. Fix the cause, or add --force.\n" + ADOPT_LATER);
    }
  }

  private List<HeldCluster> read() {
    plane
        .open()
        .filter(Move::restores)
        .ifPresent(
            move -> {
              throw new Failure(
                  "%s has not finished %s.".formatted(plane.name(), move.title()),
                  "Run that command again.");
            });
    return plane.backups(Owner.CLUSTER).held();
  }

  static List<String> describe(Set<Difference> differences) {
    List<String> reasons = new ArrayList<>();
    differences.stream()
        .sorted(Comparator.comparing(Difference::type))
        .limit(MOST_REASONS)
        .forEach(one -> reasons.add(one.toString()));
    if (differences.size() > MOST_REASONS) {
      reasons.add("... and %d more".formatted(differences.size() - MOST_REASONS));
    }
    return reasons;
  }
}

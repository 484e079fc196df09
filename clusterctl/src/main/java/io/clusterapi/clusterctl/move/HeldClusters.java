package io.clusterapi.clusterctl.move;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.move.Move;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Shows and releases the clusters that a restore has left behind the fence. */
public final class HeldClusters {
  /** The reasons of all clusters go to a service in one request. */
  private static final int MOST_REASONS = 20;

  private static final String ADOPT_LATER =
      "If an instance's Node has joined its cluster since the restore, run the same restore"
          + " command again so that the management plane adopts the instance.";
  private static final String OF_ANOTHER_PLANE =
      "A cluster that has cloud resources but no objects in this management plane may belong"
          + " to another management plane. If so, do not change or delete its instances.";

  private final Plane plane;
  private final Consumer<String> out;

  public HeldClusters(Plane plane, Consumer<String> out) {
    this.plane = plane;
    this.out = out;
  }

  /** Compares them afresh, prints what differs, and returns whether any cluster is held. */
  public boolean report() {
    List<ClusterName> held = read();
    if (held.isEmpty()) {
      out.accept("No cluster is held.");
      return false;
    }
    ReleaseForecast forecast = new ReleaseForecast(plane, held, true, _ -> {});
    for (ClusterName one : held) {
      out.accept("Held: " + one + (forecast.isStored(one) ? "" : " (only in the cloud)"));
      List<String> reasons = describe(forecast.findAll(one));
      reasons.forEach(reason -> out.accept("  " + reason));
      if (reasons.isEmpty()) {
        out.accept("  no differences remain");
      }
    }
    List<ClusterName> unknown = held.stream().filter(one -> !forecast.isStored(one)).toList();
    if (unknown.size() < held.size()) {
      out.accept("A held cluster is not reconciled. Make its objects match its cloud resources,");
      out.accept("then run clusterctl restore --release NAME.");
      out.accept(ADOPT_LATER);
    }
    if (!unknown.isEmpty()) {
      out.accept(OF_ANOTHER_PLANE);
      out.accept(
          "If you do not want this management plane to manage a cluster that it has no objects"
              + " for, remove the cluster from the list of held clusters:");
      unknown.forEach(
          one -> out.accept("  clusterctl restore --release %s --force".formatted(one)));
    }
    return true;
  }

  /**
   * Applies the topologies of clusters, compares them with the clouds again, lists the Machines
   * that their specs do not want, and lets the services work on them.
   *
   * @param force whether to release them although the plane may not know all their resources
   */
  public void release(List<ClusterName> clusters, boolean force) {
    Set<ClusterName> held = Set.copyOf(read());
    for (ClusterName cluster : clusters) {
      if (!held.contains(cluster)) {
        throw new Failure(
            cluster + " is not held.", "Specify the name as clusterctl restore --status shows it.");
      }
    }
    if (!force) {
      out.accept("Comparing the objects with the cloud resources");
    }
    forecast(clusters, force)
        .ifPresent(forecast -> {
          refuseSecondInit(clusters, forecast);
          if (!force) {
            refuseObstacles(clusters, forecast);
          }
          listDeletions(clusters, forecast);
        });
    // cluster-svc is the last, so an interrupted release still shows as held.
    plane.owners().forEach(owner -> plane.backups(owner).resumeAll(clusters));
    clusters.forEach(cluster -> out.accept("Released " + cluster + "."));
  }

  /** A forced release must work even if the comparison does not. */
  private Optional<ReleaseForecast> forecast(List<ClusterName> clusters, boolean force) {
    try {
      return Optional.of(new ReleaseForecast(plane, clusters, !force, out));
    } catch (Failure failure) {
      if (!force) {
        throw failure;
      }
      out.accept("Warning: cannot tell which Machines will be deleted: " + failure.getMessage());
      return Optional.empty();
    }
  }

  /** Two control planes with different etcd clusters would serve one endpoint. */
  private static void refuseSecondInit(List<ClusterName> clusters, ReleaseForecast forecast) {
    for (ClusterName cluster : clusters) {
      List<String> instances = forecast.findInitializedInstances(cluster);
      if (!instances.isEmpty()) {
        throw new Failure(
            ("The stored state of %s is older than its first control plane instance."
                    + " Releasing the hold would run kubeadm init again, although these instances already exist:\n- %s")
                .formatted(cluster, String.join("\n- ", instances)),
            "Nothing was released, and --force does not change that. Use a newer backup, or delete"
                + " these instances to create the cluster again.\n"
                + ADOPT_LATER);
      }
    }
  }

  private void listDeletions(List<ClusterName> clusters, ReleaseForecast forecast) {
    for (ClusterName cluster : clusters) {
      List<Difference> deletions = forecast.findDeletions(cluster);
      if (!deletions.isEmpty()) {
        out.accept("Releasing the hold on " + cluster + " deletes or replaces these Machines:");
        deletions.forEach(one -> out.accept("  " + one.text()));
      }
    }
  }

  private static void refuseObstacles(List<ClusterName> clusters, ReleaseForecast forecast) {
    List<String> problems = new ArrayList<>();
    for (ClusterName cluster : clusters) {
      forecast.findObstacles(cluster).forEach(one -> problems.add(cluster + ": " + one));
    }
    if (!problems.isEmpty()) {
      throw new Failure(
          "Releasing the hold could duplicate or terminate instances:\n- "
              + String.join("\n- ", problems)
              + (clusters.stream().allMatch(forecast::isStored) ? "" : "\n" + OF_ANOTHER_PLANE),
          "Nothing was released. Fix the cause, or add --force.\n" + ADOPT_LATER);
    }
  }

  /** The clusters that any service holds. */
  private List<ClusterName> read() {
    plane
        .open()
        .filter(Move::restores)
        .ifPresent(move -> {
          throw new Failure(
              "%s has not finished %s.".formatted(plane.name(), move.title()),
              "Run that command again.");
        });
    Set<ClusterName> held = new LinkedHashSet<>();
    for (Owner owner : plane.owners()) {
      plane.backups(owner).held().forEach(one -> held.add(one.cluster()));
    }
    return List.copyOf(held);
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

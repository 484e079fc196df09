package io.clusterapi.clusterctl.move;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.Move;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Takes clusters back from the management plane that has fenced this one (ADR 0098). It is a move
 * without objects. The clusters then stay held as after a restore, since their objects are old.
 */
public final class TakeBack {
  private static final String PEER = "another management plane";

  private final Plane plane;
  private final Consumer<String> out;

  public TakeBack(Plane plane, Consumer<String> out) {
    this.plane = plane;
    this.out = out;
  }

  /** cluster-svc rejects such a release too, but only after the other services have resumed. */
  public static void refuseRelease(Plane plane, Set<ClusterName> clusters) {
    for (HeldCluster one : plane.backups(Owner.CLUSTER).held()) {
      if (one.managedElsewhere() && clusters.contains(one.cluster())) {
        throw new Failure(
            "Another management plane manages the cluster %s, so no cluster was released from its hold."
                .formatted(one.cluster()),
            "To manage the cluster from this management plane again, run clusterctl restore --take-back "
                + one.cluster());
      }
    }
  }

  public void run(List<ClusterName> clusters) {
    plane.open().filter(Move::takesBack).ifPresent(this::complete);
    List<ClusterName> held = readHeld().stream().map(HeldCluster::cluster).toList();
    for (ClusterName cluster : clusters) {
      if (!held.contains(cluster) || cluster.namespace().equals(ClusterName.ANY)) {
        throw new Failure(
            cluster + " is not a held Cluster.",
            "Specify the name as NAMESPACE/NAME. To list the held clusters, run clusterctl restore --status.");
      }
    }
    if (plane.open().filter(Move::adopts).isEmpty()) {
      complete(
          new Move(
              UUID.randomUUID().toString(),
              Move.Side.TARGET,
              Move.TAKE_BACK,
              PEER,
              clusters.stream().map(ClusterName::namespace).distinct().toList(),
              Move.Phase.HELD,
              false,
              clusters.stream().map(ClusterName::toString).toList()));
    }
    new YoungerHosts(plane, PEER, out).adopt();
  }

  private void complete(Move begun) {
    Move move = begun;
    if (!move.phase().decided()) {
      plane.hold(move);
      try {
        // This changes the condition, and includes services that a rejected release has reached.
        List<HeldCluster> held = readHeld();
        plane.owners().forEach(owner -> plane.backups(owner).keepHeld(begun.id(), held));
      } catch (Failure failure) {
        plane.finish(plane.advance(move, Move.Phase.ABORTED), List::of);
        throw new Failure(
            failure.getMessage(), "No cluster was taken back from the other management plane.");
      }
      move = plane.advance(move, Move.Phase.COMMITTED);
    }
    plane.finish(move, List::of);
    if (!move.givesUp()) {
      move.clusters().forEach(cluster -> out.accept("Took " + cluster + " back."));
    }
  }

  private List<HeldCluster> readHeld() {
    return plane.backups(Owner.CLUSTER).held();
  }
}

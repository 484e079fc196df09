package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.model.operations.RolloutPolicySpec;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.planning.ChildNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Takes an approval if it names exactly the changes that lack one. Rotations and edits are approved
 * apart, and the stage asks for the rotations first. In an automatic stage, only an edit that has
 * missed the correction of an earlier stage needs an approval.
 */
final class StageApproval {
  private final RolloutPolicySpec.Stage stage;
  private final FleetRound round;
  private final Set<String> approved = new TreeSet<>();
  private final Set<String> unapproved = new HashSet<>();
  private List<FleetCluster> asking = List.of();
  private Optional<FleetCluster> missedCorrection = Optional.empty();

  StageApproval(RolloutPolicySpec.Stage stage, FleetRound round) {
    this.stage = stage;
    this.round = round;
  }

  /**
   * @param before the fingerprints of the approved changes
   * @param exempt the Clusters whose change goes without an approval
   * @return the fingerprints of the approved changes that are still pending
   */
  Set<String> take(
      Set<String> before,
      List<FleetCluster> pending,
      Predicate<FleetCluster> exempt,
      List<StageProof> proofs) {
    List<FleetCluster> rotations = new ArrayList<>();
    List<FleetCluster> edits = new ArrayList<>();
    for (FleetCluster cluster : pending) {
      boolean rotating = cluster.member().rotating;
      Optional<FleetCluster> missed =
          proofs.stream()
              .filter(_ -> !rotating)
              .flatMap(proof -> proof.findMissedCorrection(cluster.member()).stream())
              .findFirst();
      boolean needed = Rollouts.MANUAL.equals(stage.approval) || missed.isPresent();
      if (!needed && before.isEmpty()) {
        continue;
      }
      cluster.findDeferredFingerprint().filter(before::contains).ifPresent(approved::add);
      String fingerprint = cluster.fingerprint();
      if (before.contains(fingerprint)) {
        approved.add(fingerprint);
      } else if (needed && !exempt.test(cluster)) {
        (rotating ? rotations : edits).add(cluster);
        missedCorrection = missedCorrection.or(() -> missed);
      }
    }
    for (List<FleetCluster> lacking : List.of(rotations, edits)) {
      if (!lacking.isEmpty()) {
        takeFor(lacking);
      }
    }
    return approved;
  }

  /** Release 0.4 has named even a single change by its fingerprint, so that id counts too. */
  private void takeFor(List<FleetCluster> lacking) {
    String given = RolloutControls.approval(round.policy(), stage.name);
    if (given.equals(idOf(lacking)) || given.equals(hashOf(lacking))) {
      round.note(
          StageReason.Approved,
          "%s is approved for stage %s".formatted(describe(lacking), stage.name));
      lacking.forEach(cluster -> approved.add(cluster.fingerprint()));
    } else {
      lacking.forEach(cluster -> unapproved.add(cluster.key()));
      asking = asking.isEmpty() ? lacking : asking;
    }
  }

  /** A single change is approved by its own id. */
  private String idOf(List<FleetCluster> lacking) {
    return lacking.size() == 1 ? lacking.getFirst().member().change : hashOf(lacking);
  }

  private static String hashOf(List<FleetCluster> lacking) {
    return ChildNames.suffix(
        10, lacking.stream().map(FleetCluster::fingerprint).sorted().toArray(String[]::new));
  }

  private String describe(List<FleetCluster> lacking) {
    return lacking.size() == 1
        ? "change " + idOf(lacking)
        : "batch %s of %d changes".formatted(idOf(lacking), lacking.size());
  }

  boolean lacks(FleetCluster cluster) {
    return unapproved.contains(cluster.key());
  }

  /** The id that the next approval must name. */
  Optional<String> findId() {
    return asking.isEmpty() ? Optional.empty() : Optional.of(idOf(asking));
  }

  boolean asksForRotation() {
    return !asking.isEmpty() && asking.getFirst().member().rotating;
  }

  /** The stage's message while it has an {@link #findId id to approve}. */
  String describeWait() {
    return "waits for the approval of "
        + describe(asking)
        + (asksForRotation()
            ? ", which rotates credentials"
            : asking.getFirst().member().refreshing
                ? ", which replaces Machines because of their age or image"
                : missedCorrection
                    .map(cluster ->
                        ", which is older than the revert or correction of " + round.name(cluster))
                    .orElse(""));
  }
}

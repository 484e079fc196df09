package io.clusterapi.loop.plan;

import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.rollout.Checkpoint;
import io.clusterapi.rollout.Checkpoint.Stage;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.RolloutReport;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** An owner's side of the WorkloadChecks of its Cluster (ADR 0102). */
public final class CheckGate {
  /** The gate of an owner that no check concerns. */
  static final CheckGate OPEN = new CheckGate(null, true, null, null);

  /** Null if the owner has nothing to report. */
  private final Checkpoint checkpoint;

  private final boolean cleared;
  private final Instant suspectSince;
  private final String failure;

  /**
   * The state of an owner's Machines.
   *
   * @param stage Ready, Replacing or Blocked
   * @param state changes with each step of the rollout
   * @param hasOutdatedSince whether an outdated Machine was created at this time or later
   */
  public record Position(Stage stage, List<?> state, Predicate<Instant> hasOutdatedSince) {}

  private CheckGate(Checkpoint checkpoint, boolean cleared, Instant suspectSince, String failure) {
    this.checkpoint = checkpoint;
    this.cleared = cleared;
    this.suspectSince = suspectSince;
    this.failure = failure;
  }

  /**
   * @param report as it would be without checks
   * @param returning whether the Cluster's whole change is a revert
   */
  static CheckGate of(
      HasMetadata owner,
      RolloutReport report,
      boolean returning,
      Position position,
      Clearance clearance,
      Instant now) {
    String token =
        ChildNames.suffix(
            10,
            String.valueOf(owner.getMetadata().getUid()),
            report.target(),
            String.valueOf(report.restart()),
            report.refresh() == null ? "" : String.valueOf(report.refresh().order()),
            position.state().toString());
    boolean rotates = report.rotation() != null;
    if (!report.hasWork()) {
      boolean cleared = returning || clearance.permits(token, now);
      return cleared
          ? OPEN
          : new CheckGate(new Checkpoint(token, Stage.Finished), false, null, null);
    }
    boolean replaces = report.state().moves() || report.refreshMoves();
    boolean moves = replaces || (rotates && report.rotation().state().moves());
    boolean corrects =
        replaces
            && clearance.suspectSince() != null
            && position.hasOutdatedSince().test(clearance.suspectSince());
    boolean exempt = corrects || (report.state().moves() && (returning || report.returning()));
    Stage stage =
        position.stage() == Stage.Ready && (exempt || !moves) ? Stage.Blocked : position.stage();
    return new CheckGate(
        new Checkpoint(token, stage),
        exempt || (stage == Stage.Ready && clearance.permits(token, now)),
        corrects ? clearance.suspectSince() : null,
        moves && !exempt && stage != Stage.Replacing ? clearance.failure() : null);
  }

  /** Whether the checks let the owner take its next step. */
  public boolean isCleared() {
    return cleared;
  }

  /** Present while the Machines from this time on must be replaced first. */
  public Optional<Instant> findSuspectSince() {
    return Optional.ofNullable(suspectSince);
  }

  /** The check that does not pass, if the owner has stopped for it between two replacements. */
  Optional<String> findFailure() {
    return Optional.ofNullable(failure).filter(_ -> !cleared);
  }

  void write(HasMetadata owner) {
    RolloutAnnotations.write(owner, RolloutAnnotations.CHECKPOINT, checkpoint);
  }
}

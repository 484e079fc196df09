package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.cluster.planning.preflight.UpgradeCheckGate;
import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.cluster.planning.topology.TopologyStep;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Reason;
import io.clusterapi.rollout.PendingChange;
import io.clusterapi.rollout.RolloutWait;
import io.clusterapi.rollout.StageMember;
import io.clusterapi.rollout.StageMember.Phase;
import io.clusterapi.topology.plan.ClassInUse;
import io.clusterapi.topology.plan.TemplateKey;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A Cluster's side of a RolloutPolicy: it asks for a permit, uses it, and reports how far it is.
 */
final class PermitStep {
  private final Cluster cluster;
  private final ClusterSnapshot snapshot;
  private final RolloutFacts facts;
  private final ResourcePlan.Builder<Cluster> plan;
  private final PolicyAnswer answer;
  private final StageMember member;
  private final Instant now;

  private PermitStep(
      Cluster cluster,
      ClusterSnapshot snapshot,
      RolloutFacts facts,
      ResourcePlan.Builder<Cluster> plan,
      PolicyAnswer answer) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.facts = facts;
    this.plan = plan;
    this.answer = answer;
    this.member = StageMember.of(cluster.getMetadata()).orElseGet(StageMember::new);
    this.now = snapshot.now().truncatedTo(ChronoUnit.SECONDS);
  }

  static boolean governs(Cluster cluster, ClusterSnapshot snapshot) {
    return PolicyAnswer.ask(cluster, snapshot).governs();
  }

  static boolean isReleased(PendingChange change, Cluster cluster, ClusterSnapshot snapshot) {
    return PolicyAnswer.ask(cluster, snapshot).released().equals(Optional.of(change.id()));
  }

  /** What the pending change waits for; empty if no policy holds it. */
  static Optional<RolloutWait> plan(
      Cluster cluster,
      ClusterSnapshot snapshot,
      RolloutFacts facts,
      ResourcePlan.Builder<Cluster> plan) {
    PolicyAnswer answer = PolicyAnswer.ask(cluster, snapshot);
    if (answer.governs()) {
      return new PermitStep(cluster, snapshot, facts, plan, answer).plan();
    }
    if (StageMember.of(cluster.getMetadata()).isPresent()) {
      RolloutAnnotations.write(cluster, RolloutAnnotations.STAGE, null);
    }
    return Optional.empty();
  }

  private Optional<RolloutWait> plan() {
    member.named = answer.named().orElse(null);
    if (!member.stages.equals(answer.stages())) {
      member.stages = new TreeMap<>(answer.stages());
      renewTicket();
    }
    if (facts.assessed()) {
      TopologyStep.findClass(cluster, snapshot).ifPresent(this::recordInputs);
      if (facts.change().isEmpty()) {
        finish();
      }
    }
    Optional<RolloutWait> wait = facts.change().flatMap(this::advance);
    RolloutAnnotations.write(cluster, RolloutAnnotations.STAGE, member);
    return wait;
  }

  /** The policy compares them, since a class's edit may reach production before the canaries. */
  private void recordInputs(ClusterClass clusterClass) {
    ObjectMeta own = clusterClass.getMetadata();
    member.rebasing |= !member.className.isEmpty() && !member.className.equals(Rollouts.key(own));
    member.className = Rollouts.key(own);
    member.inputs = new TreeMap<>();
    member.inputs.put(hash(member.className), hash(own.getUid() + own.getGeneration()));
    for (TemplateKey template : TemplateKey.all(ClassInUse.of(cluster, clusterClass.getSpec()))) {
      snapshot
          .sharedViewIn(own.getNamespace(), ResourceChanged.class, template.kind(), template.name())
          .ifPresent(view ->
              member.inputs.put(
                  hash(own.getNamespace(), template.kind(), template.name()),
                  hash(view.getDigest())));
    }
  }

  private void finish() {
    if (member.phase != Phase.UpToDate) {
      endTurn(Phase.UpToDate);
    }
    endBegun();
    member.rotating = false;
    member.resumed = false;
    member.deferred = null;
    member.pendingSince = null;
    member.opensAt = null;
    member.rebasing = false;
    member.version =
        cluster.getSpec().topology != null
            ? cluster.getSpec().topology.version
            : snapshot
                .view(ControlPlaneDesired.class)
                .map(ControlPlaneDesired::getVersion)
                .orElse("");
  }

  private void endBegun() {
    if (member.begun != null) {
      member.finishedAt = now;
    }
    member.begun = null;
    member.startedAt = null;
    member.stoppedAt = null;
    member.rotationStep = null;
  }

  /**
   * Another change goes first from now on. An edit that comes back from behind a rotation keeps its
   * age.
   */
  private void takeUp(PendingChange change) {
    boolean back = member.deferred != null && member.deferred.change().equals(change.id());
    if (member.rotating && member.change.equals(member.begun)) {
      endBegun();
    } else if (!member.rotating && change.rotates() && member.phase != Phase.UpToDate) {
      member.deferred = new StageMember.Deferred(member.change, member.pendingSince);
    }
    member.change = change.id();
    member.pendingSince = back ? member.deferred.pendingSince() : now;
    member.rotating = change.rotates();
    member.resumed = facts.begun() && (back || change.rotates());
    endTurn(Phase.Held);
  }

  private StageMember.Deferred defer(PendingChange edit) {
    return member.deferred != null && member.deferred.change().equals(edit.id())
        ? member.deferred
        : new StageMember.Deferred(edit.id(), now);
  }

  private Optional<RolloutWait> advance(PendingChange change) {
    if (member.begunVersion == null
        && member.change.equals(member.begun)
        && !member.version.isEmpty()) {
      // Release 0.4 has begun this upgrade.
      member.begunVersion = member.version;
    }
    if (member.phase == Phase.UpToDate || !member.change.equals(change.id())) {
      takeUp(change);
    }
    member.deferred = facts.deferred().map(this::defer).orElse(null);
    member.version = change.version();
    boolean open = facts.calendar().isOpen(now);
    member.opensAt = open ? null : facts.calendar().nextOpening(now);
    Optional<RolloutWait> wait = change.returning() ? Optional.empty() : findWait(open);
    if (wait.isEmpty()) {
      member.phase = Phase.Rolling;
      if (change.rotates()) {
        beginStep(change);
      } else if (!change.id().equals(member.begun)) {
        begin(change);
      }
    }
    member.runClock(wait.isEmpty() && open, now);
    return wait;
  }

  /**
   * Each step of a rotation has its own deadline. An unfinished edit keeps the clock, so that a
   * rotation cannot hide its failure.
   */
  private void beginStep(PendingChange rotation) {
    boolean editUnfinished =
        member.begun != null && !member.begun.equals(rotation.id()) && member.deferred != null;
    if (!editUnfinished && !facts.rotationStep().equals(member.rotationStep)) {
      member.begun = rotation.id();
      member.rotationStep = facts.rotationStep();
      member.startedAt = now;
      member.stoppedAt = null;
    }
  }

  private void begin(PendingChange change) {
    String inputs = hash(member.inputs.toString());
    if (change.returning() || answer.repair()) {
      member.correctedAt = member.pendingSince;
      member.correctedByClass = !inputs.equals(member.begunWith);
    }
    member.begun = change.id();
    member.begunWith = inputs;
    member.begunVersion = change.version().isEmpty() ? member.begunVersion : change.version();
    member.startedAt = now;
    member.stoppedAt = null;
  }

  private Optional<RolloutWait> findWait(boolean open) {
    Optional<RolloutWait> conflict = findConflict(member);
    if (member.phase == Phase.Blocked && conflict.isEmpty()) {
      return open ? checkAgain() : waitFor(StageReason.PreflightFailed, member.message);
    }
    if (conflict.isPresent() || !answer.ticket().equals(Optional.of(member.ticket))) {
      if (member.phase != Phase.Held) {
        endTurn(Phase.Held);
      }
      return conflict.or(this::waitForPermit);
    }
    if (member.phase == Phase.Rolling) {
      return answer.paused() ? waitForResume(member) : Optional.empty();
    }
    if (!open || answer.paused()) {
      endTurn(Phase.Held);
      return waitForPermit();
    }
    if (member.rotating) {
      // The rotation has its own checks, and the pre-flight would judge the edit behind it.
      return Optional.empty();
    }
    if (!facts.assessed()) {
      return waitForPermit();
    }
    // A Cluster in the middle of a change would fail the pre-flight for what the next one cures.
    boolean cures = answer.repair() || member.begun != null;
    boolean newVersion = !member.version.isEmpty() && !member.version.equals(member.begunVersion);
    return cures && !newVersion ? Optional.empty() : check();
  }

  /** Why no policy can give this Cluster a permit. */
  static Optional<RolloutWait> findConflict(StageMember member) {
    if (member.named != null && !member.stages.containsKey(member.named)) {
      return waitFor(
          StageReason.PolicyNotFound,
          ("waits for RolloutPolicy %s, which the Cluster's annotation %s refers to: make sure that"
                  + " this policy exists, has a stage that selects this Cluster, and allows the Cluster's namespace")
              .formatted(member.named, Rollouts.POLICY));
    }
    return member.stages.size() > 1
        ? waitFor(
            StageReason.PolicyConflict,
            "waits because several RolloutPolicies select the Cluster: change their selectors or the"
                + " Cluster's labels so that only one selects it")
        : Optional.empty();
  }

  private Optional<RolloutWait> check() {
    UpgradeCheckGate.Verdict verdict = UpgradeCheckGate.ask(cluster, member.change, snapshot, plan);
    if (verdict.allows()) {
      return Optional.empty();
    }
    if (verdict.reason() == ClusterReason.PreflightFailed) {
      endTurn(Phase.Blocked);
      return showFinding(verdict);
    }
    member.phase = Phase.Checking;
    return waitFor(verdict.reason(), "waits for its pre-flight checks: " + verdict.message());
  }

  /** A blocked Cluster has no place. It asks for one again when the finding is gone. */
  private Optional<RolloutWait> checkAgain() {
    UpgradeCheckGate.Verdict verdict = UpgradeCheckGate.ask(cluster, member.change, snapshot, plan);
    if (verdict.allows()) {
      endTurn(Phase.Held);
      return waitForPermit();
    }
    return showFinding(verdict);
  }

  private Optional<RolloutWait> showFinding(UpgradeCheckGate.Verdict verdict) {
    if (verdict.reason() == ClusterReason.PreflightFailed) {
      member.message =
          "is blocked by a pre-flight check: " + FleetCluster.shorten(verdict.message());
    }
    return waitFor(StageReason.PreflightFailed, member.message);
  }

  private void endTurn(Phase next) {
    member.phase = next;
    member.message = "";
    renewTicket();
  }

  private void renewTicket() {
    member.ticket = hash(cluster.getMetadata().getUid(), member.ticket, now.toString());
  }

  private Optional<RolloutWait> waitForPermit() {
    return waitForPermit(member, member.opensAt);
  }

  /**
   * @param opensAt null while the window is open
   */
  static Optional<RolloutWait> waitForPermit(StageMember member, Instant opensAt) {
    String turn =
        "waits for its turn in stage %s of RolloutPolicy %s"
            .formatted(member.stages.get(policy(member)), policy(member));
    String window = opensAt == null ? "" : ", and for its maintenance window at " + opensAt;
    return Optional.of(
        new RolloutWait(StageReason.WaitingForPermit.name(), turn + window, opensAt));
  }

  static Optional<RolloutWait> waitForResume(StageMember member) {
    return waitFor(
        StageReason.Paused, "waits until RolloutPolicy " + policy(member) + " is resumed");
  }

  private static String policy(StageMember member) {
    return member.stages.keySet().iterator().next();
  }

  private static Optional<RolloutWait> waitFor(Reason reason, String message) {
    return Optional.of(new RolloutWait(reason.name(), message, null));
  }

  private static String hash(String... parts) {
    return ChildNames.suffix(8, parts);
  }
}

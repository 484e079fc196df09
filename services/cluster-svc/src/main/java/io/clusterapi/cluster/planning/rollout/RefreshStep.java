package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.rollout.MaintenanceCalendar;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.MachineRefresh;
import io.clusterapi.rollout.MachineRefresh.Order;
import io.clusterapi.rollout.RefreshMember;
import io.clusterapi.rollout.RolloutWait;
import io.clusterapi.rollout.StageMember;
import io.clusterapi.rollout.StageMember.Phase;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * A Cluster's side of a {@link MachineRefresh}: it finds that one is due, asks for its permit,
 * orders the owners of the Machines, and reports how far they are (ADR 0103).
 */
final class RefreshStep {
  private final Cluster cluster;
  private final ResourcePlan.Builder<Cluster> plan;
  private final PolicyAnswer answer;
  private final RefreshRules rules;
  private final StageMember member;
  private final RefreshMember state;
  private final StageMember turn;
  private final RefreshOwners owners;
  private final ClusterImages images;
  private final Instant now;

  /** Null while the owners have none. */
  private Order order;

  private RefreshStep(
      Cluster cluster,
      ClusterSnapshot snapshot,
      ResourcePlan.Builder<Cluster> plan,
      PolicyAnswer answer,
      StageMember member,
      Order order) {
    this.cluster = cluster;
    this.plan = plan;
    this.answer = answer;
    this.rules = answer.refresh().orElseThrow();
    this.member = member;
    this.state = Objects.requireNonNullElseGet(member.refresh, RefreshMember::new);
    this.turn = state.turn;
    this.now = snapshot.now().truncatedTo(ChronoUnit.SECONDS);
    this.owners = new RefreshOwners(snapshot);
    this.images = new ClusterImages(cluster, snapshot, rules, state, now);
    this.order = order;
  }

  /**
   * Call it after the {@link PermitStep}. It also pins the images of a Cluster that nothing holds
   * yet.
   *
   * @param before the published refresh; may be null
   * @param window what a replacement waits for; empty while the Cluster's window is open
   * @return the refresh to publish; empty if the Cluster's policy asks for none
   */
  static Optional<MachineRefresh> plan(
      Cluster cluster,
      ClusterSnapshot snapshot,
      ResourcePlan.Builder<Cluster> plan,
      MachineRefresh before,
      MaintenanceCalendar calendar,
      Supplier<Optional<RolloutWait>> window) {
    Optional<StageMember> member = StageMember.of(cluster.getMetadata());
    MachineRefresh last = Objects.requireNonNullElse(before, MachineRefresh.IDLE);
    Optional<RolloutWait> conflict = member.flatMap(PermitStep::findConflict);
    if (conflict.isPresent()) {
      // It is unknown which rules apply, so the pin stays and nothing is replaced.
      stop(cluster, member.get(), snapshot.now());
      return Optional.ofNullable(before)
          .map(_ ->
              last.change() == null
                  ? last
                  : new MachineRefresh(
                      last.change(),
                      last.cause(),
                      last.machines(),
                      last.reverting(),
                      conflict.get(),
                      last.order(),
                      false,
                      null));
    }
    Optional<PolicyAnswer> answer =
        member
            .map(_ -> PolicyAnswer.ask(cluster, snapshot))
            .filter(found -> found.refresh().isPresent());
    if (answer.isEmpty()) {
      ClusterImages.endPin(cluster, snapshot.now());
      member.filter(found -> found.refresh != null).ifPresent(found -> write(cluster, found, null));
      return Optional.empty();
    }
    RefreshStep step =
        new RefreshStep(cluster, snapshot, plan, answer.get(), member.get(), last.order());
    MachineRefresh next = step.advance(calendar, window);
    step.images.write();
    write(cluster, step.member, step.state);
    step.note(last, next);
    return Optional.of(next);
  }

  private static void stop(Cluster cluster, StageMember member, Instant now) {
    if (member.refresh != null && member.refresh.turn.phase == Phase.Rolling) {
      member.refresh.turn.phase = Phase.Held;
      member.refresh.turn.ticket = ChildNames.suffix(8, member.refresh.turn.ticket);
      member.refresh.turn.runClock(false, now.truncatedTo(ChronoUnit.SECONDS));
      write(cluster, member, member.refresh);
    }
  }

  private static void write(Cluster cluster, StageMember member, RefreshMember state) {
    member.refresh = state;
    RolloutAnnotations.write(cluster, RolloutAnnotations.STAGE, member);
  }

  private MachineRefresh advance(
      MaintenanceCalendar calendar, Supplier<Optional<RolloutWait>> window) {
    recordMaxAge();
    if (order != null && owners.haveFinished(order)) {
      if (turn.begun == null || !state.beganForAge) {
        images.markRolledOut();
      }
      endOrder();
    }
    images.follow(order != null);
    if (RolloutStep.stateOf(cluster).isEmpty() || cluster.isMarkedForDeletion() || !choose()) {
      endOrder();
      if (turn.phase != Phase.UpToDate) {
        endTurn(Phase.UpToDate);
      }
      turn.pendingSince = null;
      turn.opensAt = null;
      state.wanted = new TreeMap<>();
      state.reverting = false;
      return MachineRefresh.IDLE;
    }
    Optional<RolloutWait> closed = window.get();
    turn.opensAt = closed.map(RolloutWait::until).orElse(null);
    Optional<RolloutWait> wait = findWait(closed);
    if (wait.isEmpty()) {
      turn.phase = Phase.Rolling;
      if (!turn.change.equals(turn.begun)) {
        begin();
      }
    }
    turn.runClock(wait.isEmpty(), now);
    Optional<Instant> closing = closed.isPresent() ? Optional.empty() : calendar.nextClosing(now);
    closed.map(RolloutWait::until).or(() -> closing).ifPresent(plan::wakeAt);
    return new MachineRefresh(
        turn.change,
        describeCause(),
        owners.countMachines(isOrdered() ? order.owners() : chooseOwners()),
        state.reverting,
        wait.or(() -> Clearance.findWait(cluster)).orElse(null),
        order,
        wait.isEmpty(),
        closing.filter(_ -> wait.isEmpty()).orElse(null));
  }

  /** A shorter age makes many Machines too old at once, so their refreshes are spread again. */
  private void recordMaxAge() {
    Long age = rules.maxAge().map(Duration::toSeconds).orElse(null);
    if (age == null) {
      state.maxAgeSince = null;
    } else if (state.maxAge == null || age < state.maxAge) {
      state.maxAgeSince = now;
    }
    state.maxAge = age;
  }

  /**
   * Decides which refresh is pending. One that has begun runs to its end, unless an image is
   * skipped, or it is late and a newer image may correct it.
   *
   * @return whether one is pending
   */
  private boolean choose() {
    Map<String, String> wanted = images.findWanted();
    boolean reverting = images.mustRevert();
    boolean begun =
        turn.begun != null
            && order != null
            && (state.beganForAge ? rules.maxAge().isPresent() : rules.pin());
    if (begun && !corrects(wanted, reverting)) {
      if (!isOrdered()) {
        takeUp(order.id(), state.beganForAge ? Map.of() : state.begunWith);
      }
      return true;
    }
    if (!begun && !(reverting && turn.begun == null)) {
      endOrder();
    }
    if (wanted.isEmpty() && !isTooOld()) {
      return false;
    }
    if (turn.phase == Phase.UpToDate
        || !wanted.equals(state.wanted)
        || turn.change.equals(turn.begun)) {
      takeUp(
          ChildNames.suffix(
              10, cluster.getMetadata().getUid(), turn.change, wanted.toString(), now.toString()),
          wanted);
    }
    state.reverting = reverting;
    if (reverting && order == null) {
      // The pin has moved, and without an order a pool would take its old instances for an edit.
      order = new Order(turn.change, owners.all());
    }
    return true;
  }

  private boolean corrects(Map<String, String> wanted, boolean reverting) {
    if (state.begunWith.entrySet().containsAll(wanted.entrySet())) {
      return false;
    }
    Instant deadline = turn.startedAt.plus(rules.deadline());
    if (now.isBefore(deadline)) {
      plan.wakeAt(deadline);
    }
    return reverting || !Objects.requireNonNullElse(turn.stoppedAt, now).isBefore(deadline);
  }

  private boolean isTooOld() {
    Optional<Instant> due =
        rules
            .maxAge()
            .flatMap(_ -> owners.findOldest())
            .map(oldest -> rules.findDueTime(Rollouts.key(cluster.getMetadata()), oldest, state));
    due.filter(now::isBefore).ifPresent(plan::wakeAt);
    return due.filter(time -> !now.isBefore(time)).isPresent();
  }

  private boolean isOrdered() {
    return order != null && order.id().equals(turn.change);
  }

  /** Owners that would be due soon take part, so that a Cluster has one refresh in each period. */
  private List<String> chooseOwners() {
    return state.wanted.isEmpty()
        ? owners.olderThan(now.minus(rules.maxAge().orElseThrow().dividedBy(2)))
        : owners.all();
  }

  private void takeUp(String change, Map<String, String> wanted) {
    turn.change = change;
    turn.pendingSince = now;
    state.wanted = new TreeMap<>(wanted);
    state.reverting = false;
    endTurn(Phase.Held);
  }

  private Optional<RolloutWait> findWait(Optional<RolloutWait> closed) {
    boolean permitted = answer.ticket().equals(Optional.of(turn.ticket));
    if (!permitted || (turn.phase != Phase.Rolling && (closed.isPresent() || answer.paused()))) {
      if (permitted || turn.phase != Phase.Held) {
        endTurn(Phase.Held);
      }
      return PermitStep.waitForPermit(member, turn.opensAt);
    }
    if (answer.paused()) {
      return PermitStep.waitForResume(member);
    }
    // A revert needs no permit, and so can meet the permit of a refresh.
    return member.phase == Phase.Rolling
        ? Optional.of(
            new RolloutWait(
                StageReason.WaitingForPermit.name(),
                "is queued behind change " + member.change,
                null))
        : closed;
  }

  private void begin() {
    order = new Order(turn.change, chooseOwners());
    images.moveTo(state.wanted);
    turn.begun = turn.change;
    turn.startedAt = now;
    turn.stoppedAt = null;
    state.requestedAt = turn.pendingSince;
    state.beganAt = now;
    state.beganForAge = state.wanted.isEmpty();
    state.begunWith = new TreeMap<>(state.wanted);
    if (order.owners().isEmpty()) {
      // No report will follow, and an object's own change does not plan it again.
      plan.wakeAt(now);
    }
  }

  private void endOrder() {
    if (isOrdered()) {
      endTurn(Phase.UpToDate);
    }
    if (turn.begun != null) {
      turn.finishedAt = now;
    }
    order = null;
    turn.begun = null;
    turn.startedAt = null;
    turn.stoppedAt = null;
    state.begunWith = new TreeMap<>();
  }

  private void endTurn(Phase next) {
    turn.phase = next;
    turn.ticket =
        ChildNames.suffix(
            8, "refresh", cluster.getMetadata().getUid(), turn.ticket, now.toString());
  }

  private String describeCause() {
    if (state.wanted.isEmpty()) {
      return "because of their age (maxMachineAge)";
    }
    String names = FleetCluster.shorten(String.join(", ", new TreeSet<>(state.wanted.values())));
    return "to boot image " + names + (state.reverting ? " instead of a skipped image" : "");
  }

  private void note(MachineRefresh last, MachineRefresh next) {
    boolean same = Objects.equals(last.change(), next.change());
    if (last.change() != null && !same) {
      plan.because(
          last.open() && next.order() == null
              ? Note.of(ClusterReason.RolloutCompleted, "Change %s is complete", last.change())
              : Note.of(
                  ClusterReason.RolloutWithdrawn, "Change %s is no longer pending", last.change()));
    }
    if (next.change() != null && !(same && Objects.equals(last.waiting(), next.waiting()))) {
      plan.because(
          new Note(
              next.waiting() == null ? ClusterReason.RolloutStarted : ClusterReason.RolloutHeld,
              next.describe().orElseThrow()));
    }
  }
}

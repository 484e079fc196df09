package io.clusterapi.loop.runtime;

import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.round.Dependencies;
import io.clusterapi.loop.runtime.snapshot.ClusterObjects;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedView;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.loop.runtime.snapshot.Reads;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.avro.specific.SpecificRecord;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Finds the states of other services that need no reconciliation of their own (ADR 0017). */
@Singleton
class StateFilter {
  private final ClusterStates clusters;
  private final List<Controller<?>> controllers;
  private final List<ClusterPlanner> clusterPlanners;
  private final Wakes wakes;
  private final Clock clock;
  private final Duration settle;

  StateFilter(
      ServiceDefinition definition,
      ClusterStates clusters,
      Wakes wakes,
      Clock clock,
      @ConfigProperty(name = "capi.conditions.settle", defaultValue = "1S") Duration settle) {
    this.clusters = clusters;
    this.controllers = definition.controllers();
    this.clusterPlanners = definition.clusterPlanners();
    this.wakes = wakes;
    this.clock = clock;
    this.settle = settle;
  }

  /** Whether a state differs from the one in memory in nothing that this service reads. */
  boolean isUnread(ClusterKey key, ReceivedState received) {
    ClusterState state = clusters.held(key);
    LoadedView known = state == null || received.state() == null ? null : known(state, received);
    return known != null && !clusters.isRelevantChange(known.state(), received.state());
  }

  /**
   * Puts a state into its cluster in memory, unless a planner must see it at once. Call it only
   * while the cluster is not being reconciled, and no earlier input waits.
   *
   * @param due gets the objects that a new wording affects, when their deadline has come
   * @return false if the state needs a reconciliation
   */
  boolean take(ClusterKey key, ReceivedState received, BiConsumer<ClusterKey, String> due) {
    ClusterState state = clusters.held(key);
    SpecificRecord next = received.state();
    if (state == null || next == null || clusters.isOutdated(state)) {
      return false;
    }
    LoadedView known = known(state, received);
    if (known != null && known.holds(received)) {
      // It was read from the tables, so the state that the planners saw last is unknown.
      return false;
    }
    if (known == null || clusters.isRelevantChange(known.state(), next)) {
      List<String> affected;
      try {
        if (clusterPlanners.stream().anyMatch(planner -> planner.isAffectedBy(next))) {
          return false;
        }
        affected = findAffected(state, known == null ? null : known.state(), next);
      } catch (RuntimeException _) {
        // The reconciliation reports the planner's fault. Here it would stop all clusters.
        return false;
      }
      if (!affected.isEmpty() && (key.isShared() || !mayWait(known, next))) {
        return false;
      }
      Instant deadline = clock.instant().plus(settle);
      affected.forEach(uid -> wakes.atLatest(key, uid, deadline, due));
    }
    state.take(received, next.getClass());
    return true;
  }

  private boolean mayWait(LoadedView known, SpecificRecord next) {
    return !settle.isZero() && known != null && clusters.isRewording(known.state(), next);
  }

  private List<String> findAffected(ClusterState state, SpecificRecord before, SpecificRecord now) {
    ClusterObjects objects = ClusterObjects.of(state, new Reads());
    List<String> uids = new ArrayList<>();
    for (Controller<?> controller : controllers) {
      uids.addAll(Dependencies.findReaders(controller, objects, before, now, _ -> true));
    }
    return uids;
  }

  private static LoadedView known(ClusterState state, ReceivedState received) {
    return state
        .views(received.state().getClass())
        .get(received.key().kind() + "/" + received.key().name());
  }
}

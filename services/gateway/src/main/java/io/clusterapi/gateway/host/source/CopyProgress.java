package io.clusterapi.gateway.host.source;

import io.clusterapi.gateway.host.source.CopyPlan.Facts;
import io.clusterapi.gateway.host.source.CopyPlan.Step;
import java.time.Duration;
import java.util.Optional;

/**
 * The state machine of a single Secret or ConfigMap.
 *
 * @param basis the facts that the current step was planned from; null when stable
 * @param failures the number of failed steps in a row
 */
record CopyProgress(Phase phase, Facts basis, int failures) {
  static final CopyProgress STABLE = new CopyProgress(Phase.STABLE, null, 0);

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  /** A watch that does not show a write within this time has probably missed it. */
  private static final Duration WATCH_DELAY = Duration.ofSeconds(10);

  enum Phase {
    /** Both sides agree. */
    STABLE,
    /** A step is running. */
    COPYING,
    /** The step succeeded, and the watches have yet to show its result. */
    AWAITING_WATCH,
    /** The step failed. It runs again after a pause, or as soon as a fact changes. */
    BACKING_OFF
  }

  enum Event {
    FACTS_CHANGED,
    STEP_SUCCEEDED,
    STEP_FAILED,
    PAUSE_ENDED
  }

  /** The state after an event; empty if the event changes nothing. */
  Optional<CopyProgress> next(Event event, Facts facts) {
    boolean stepEnded = event == Event.STEP_SUCCEEDED || event == Event.STEP_FAILED;
    return switch (phase) {
      case STABLE -> Optional.of(plan(facts, 0)).filter(next -> next.phase != Phase.STABLE);
      case COPYING -> stepEnded ? Optional.of(finishStep(event, facts)) : Optional.empty();
      case AWAITING_WATCH, BACKING_OFF ->
          event == Event.PAUSE_ENDED || !facts.equals(basis)
              ? Optional.of(plan(facts, failures))
              : Optional.empty();
    };
  }

  private CopyProgress finishStep(Event event, Facts facts) {
    boolean failed = event == Event.STEP_FAILED;
    int count = failed ? failures + 1 : 0;
    if (!facts.equals(basis)) {
      return plan(facts, count);
    }
    return new CopyProgress(failed ? Phase.BACKING_OFF : Phase.AWAITING_WATCH, basis, count);
  }

  private static CopyProgress plan(Facts facts, int failures) {
    return CopyPlan.step(facts) == Step.NOTHING
        ? STABLE
        : new CopyProgress(Phase.COPYING, facts, failures);
  }

  /** The longest time to stay in a waiting phase. */
  Duration pause() {
    if (phase == Phase.AWAITING_WATCH) {
      return WATCH_DELAY;
    }
    Duration doubled = FIRST_PAUSE.multipliedBy(1L << Math.min(failures - 1, 10));
    return doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
  }
}

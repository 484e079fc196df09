package io.clusterapi.waiting;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Judges the promise of a wait. No other class may tell a user that no action is needed. */
final class Deadlines {
  private static final String NO_ACTION =
      "No action is needed. If the wait takes too long, check the object's status";

  private Deadlines() {}

  /** Whether the wait needs only time, and nobody has judged it yet. */
  static boolean isOpen(Wait wait) {
    return wait.outlook().promise() != null && wait.deadline().isEmpty();
  }

  /**
   * @param progress the latest progress, or the end of the latest hold. Stored objects always have
   *     such a time. Without one there is no deadline, and so no reassurance.
   */
  static Wait judge(Wait wait, Optional<Instant> progress, Instant now) {
    Outlook outlook = wait.outlook();
    Duration limit = outlook.promise().limit();
    Optional<Instant> deadline = progress.map(time -> time.plus(limit));
    boolean overdue = deadline.filter(now::isAfter).isPresent();
    Wait judged =
        wait.with(
            new Outlook(
                outlook.promise(), "", false, deadline.map(Instant::toString).orElse(""), overdue));
    if (outlook.command().isEmpty()) {
      return judged;
    }
    String advice;
    if (overdue) {
      advice = outlook.promise().advice();
    } else if (outlook.routine() && deadline.isPresent()) {
      advice = NO_ACTION;
    } else {
      advice = "If this persists, check the object's conditions";
    }
    return judged.lookFirst(advice, outlook.command());
  }
}

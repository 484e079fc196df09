package io.clusterapi.planning;

import java.time.Duration;
import java.time.Instant;

/**
 * A request to another service that has no answer yet. Its command may be among the dead letters,
 * so it is sent again: after a minute, then each time after as long as it has waited so far.
 *
 * <p>The answer is a state that is published anyway, so commands have no acknowledgement. The
 * receiver does not retry for ever, since one command would block all later ones.
 *
 * <p>A repeated command keeps its id and is applied once. Only the deletion of a host gets a new id
 * each time, since an unused host costs money.
 *
 * @param firstAt epoch milliseconds when it was asked for first, 0 before
 * @param lastAt the same of the last time
 */
public record Unanswered(long firstAt, long lastAt) {
  private static final Duration AGAIN = Duration.ofMinutes(1);

  public static final Unanswered NOTHING = new Unanswered(0, 0);

  public static Unanswered since(Instant now) {
    return new Unanswered(now.toEpochMilli(), now.toEpochMilli());
  }

  /** The request was sent again. */
  public Unanswered again(Instant now) {
    return lastAt > now.toEpochMilli() ? since(now) : new Unanswered(firstAt, now.toEpochMilli());
  }

  /**
   * When to send it again. At once if the clock was set back, since the next time could be hours
   * away.
   */
  public Instant due(Instant now) {
    Instant last = Instant.ofEpochMilli(lastAt);
    Duration soFar = Duration.ofMillis(lastAt - firstAt);
    return last.isAfter(now) ? now : last.plus(soFar.compareTo(AGAIN) > 0 ? soFar : AGAIN);
  }
}

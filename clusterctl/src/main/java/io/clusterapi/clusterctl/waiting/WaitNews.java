package io.clusterapi.clusterctl.waiting;

import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.Need;
import io.clusterapi.waiting.Wait;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/**
 * Tells a command that waits when to print the answer. A problem that needs a person counts at
 * once. All else counts when it has lasted, so a step of a moment or one failed try makes no noise.
 */
public final class WaitNews {
  private static final Duration HOLD_LASTS = Duration.ofSeconds(1);
  private static final Duration STEP_LASTS = Duration.ofSeconds(5);

  private final InstantSource clock;
  private List<String> told = List.of();
  private List<Object> seen = List.of();
  private Instant seenSince = Instant.MIN;

  public WaitNews(InstantSource clock) {
    this.clock = clock;
  }

  /** The lines to print for the present answer; none if it is no news. */
  public List<String> take(Wait wait) {
    Instant now = clock.instant();
    // A message may change with each try, while its cause lasts.
    List<Object> subject = List.of(wait.cause(), wait.object(), wait.overdue());
    if (!subject.equals(seen)) {
      seen = subject;
      seenSince = now;
    }
    if (now.isBefore(seenSince.plus(patience(wait)))) {
      return List.of();
    }
    List<String> lines = wait.need() == Need.Nothing ? List.of() : WaitText.briefly(wait);
    List<String> news = lines.equals(told) ? List.of() : lines;
    told = lines;
    return news;
  }

  private static Duration patience(Wait wait) {
    // These may last only a moment, while one service has not heard from another yet.
    if (wait.overdue() || wait.cause() == Cause.Unexplained) {
      return STEP_LASTS;
    }
    return switch (wait.need()) {
      case Repair -> Duration.ZERO;
      case Release -> HOLD_LASTS;
      case Nothing, Time, Retry -> STEP_LASTS;
    };
  }
}

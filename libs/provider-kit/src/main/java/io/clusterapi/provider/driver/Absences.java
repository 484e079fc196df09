package io.clusterapi.provider.driver;

import io.clusterapi.provider.limit.SteadyClock;
import java.time.Duration;
import java.util.Map;

/**
 * How long the cloud has not shown a part that is to be deleted. A provider does not trust a single
 * answer: a read that lags behind would hide a host, which would then run for ever.
 */
public final class Absences {
  /** Clouds may show a new resource up to five seconds late. */
  public static final Duration BELIEVED_AFTER = Duration.ofSeconds(6);

  /**
   * A resource that may exist and was not listed for this long does not exist. Delays of a minute
   * have been seen. A provider that creates it again too early has it twice.
   */
  public static final Duration NEVER_MADE_AFTER = Duration.ofMinutes(2);

  private static final int KEPT = 10_000;

  private final SteadyClock clock;
  private final Duration believedAfter;
  private final Map<String, Long> since = new Recent<>(KEPT);

  public Absences(SteadyClock clock) {
    this(clock, BELIEVED_AFTER);
  }

  public Absences(SteadyClock clock, Duration believedAfter) {
    this.clock = clock;
    this.believedAfter = believedAfter;
  }

  /**
   * Records that the cloud does not show the part. Answers true when it has been missing for long
   * enough.
   */
  public synchronized boolean believed(String id) {
    long now = clock.millis();
    boolean believed = now - since.computeIfAbsent(id, _ -> now) >= believedAfter.toMillis();
    if (believed) {
      since.remove(id);
    }
    return believed;
  }

  public synchronized void found(String id) {
    since.remove(id);
  }
}

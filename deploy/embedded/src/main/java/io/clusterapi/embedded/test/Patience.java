package io.clusterapi.embedded.test;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * The time limits of tests. A wait ends on a fact. Its limit only ends a test that is stuck, so it
 * is long enough for a slow and busy machine.
 */
public final class Patience {
  /** The limit of any wait. */
  public static final Duration PATIENCE = Duration.ofMinutes(3);

  /** For a timeout of the product that must not strike. It ends before the wait for the call. */
  public static final Duration CALL_TIMEOUT = PATIENCE.dividedBy(2);

  private Patience() {}

  /** Awaitility with this limit. Its static default would not reach Quarkus' class loaders. */
  public static ConditionFactory await() {
    return Awaitility.await().atMost(PATIENCE);
  }

  /** The same, with a name for the fact. */
  public static ConditionFactory await(String fact) {
    return Awaitility.await(fact).atMost(PATIENCE);
  }

  /** A short limit that is part of what a test proves. Only the long lane checks it. */
  public static Duration limit(Duration stated) {
    return "long".equals(System.getProperty("capi.test.lane")) ? stated : PATIENCE;
  }
}

package io.clusterapi.rollout;

import java.time.Instant;

/**
 * What a {@link PendingChange} waits for.
 *
 * @param reason one word, for the event
 * @param message such as "waits for stage canary of RolloutPolicy fleet"
 * @param until when the wait ends at the earliest; null if no time ends it
 */
public record RolloutWait(String reason, String message, Instant until) {
  /** The reason of RollingOut and of TopologyReconciled while a change waits. Both are false. */
  public static final String CONDITION_REASON = "RolloutHeld";

  /** The {@link #reason} outside a window and during a freeze. */
  public static final String WINDOW = "WaitingForWindow";
}

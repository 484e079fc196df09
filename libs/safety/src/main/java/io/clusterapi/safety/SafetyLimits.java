package io.clusterapi.safety;

import java.time.Duration;

/**
 * The thresholds beyond which a cluster is unsafe.
 *
 * @param snapshotAge the greatest age of the newest readable snapshot
 * @param certificateLife the least time that each certificate must have left
 */
public record SafetyLimits(Duration snapshotAge, Duration certificateLife) {

  /** A daily schedule that is on time stays within these limits. */
  public static final SafetyLimits DEFAULT =
      new SafetyLimits(Duration.ofHours(25), Duration.ofDays(7));
}

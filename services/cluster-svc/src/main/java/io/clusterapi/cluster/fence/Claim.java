package io.clusterapi.cluster.fence;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What this management plane has stored about its right to one cluster, and what follows from a
 * marker. Pure.
 *
 * @param generation 0 if the cluster was created here
 * @param pendingSince when the cluster arrived; null once its marker was written
 * @param successor null unless another management plane has taken the cluster over
 */
record Claim(long generation, String origin, Instant pendingSince, Marker successor) {
  static final Claim NONE = new Claim(0, "", null, null);

  /**
   * For so long, an arrival replaces any marker, because the predecessor's clock may have been
   * ahead. Later, a higher generation is that of a successor.
   */
  static final Duration OVERRIDE = Duration.ofMinutes(2);

  /** What to do about a marker. */
  enum Step {
    NOTHING,
    WRITE,
    YIELD
  }

  /**
   * @param claim to store before the step
   */
  record Decision(Step step, Claim claim) {}

  static Claim arrived(Instant at, String origin) {
    return new Claim(at.toEpochMilli(), origin, at, null);
  }

  Decision decide(Optional<Marker> found, String ownId, Instant now) {
    if (successor != null) {
      // Only an administrator ends this. An etcd restore may have removed the marker for a moment.
      return new Decision(Step.YIELD, this);
    }
    if (found.isEmpty() || found.get().generation() < generation) {
      return new Decision(generation == 0 ? Step.NOTHING : Step.WRITE, this);
    }
    Marker marker = found.get();
    if (marker.generation() == generation && marker.id().equals(ownId)) {
      return new Decision(Step.NOTHING, written());
    }
    if (pendingSince != null && now.isBefore(pendingSince.plus(OVERRIDE))) {
      return new Decision(
          Step.WRITE, new Claim(marker.nextGeneration(), origin, pendingSince, null));
    }
    return new Decision(Step.YIELD, new Claim(generation, origin, null, marker));
  }

  Claim written() {
    return new Claim(generation, origin, null, successor);
  }
}

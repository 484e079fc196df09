package io.clusterapi.provider.driver;

import io.clusterapi.loop.plan.ClusterKey;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Attempts of this process that ended without an answer, by part: since when it looks for the
 * result, which identifier the cloud gave before a later step failed, and which operation of a part
 * is the latest. The size is limited. A forgotten part is looked up as after a restart.
 */
final class UnknownOutcomes {
  private static final int KEPT = 20_000;

  private final Clock clock;

  private final Duration settle;
  private final Map<String, Long> lookedUpSince = new Recent<>(KEPT);
  private final Map<String, Long> missingSince = new Recent<>(KEPT);
  private final Map<String, Long> doubtedSince = new Recent<>(KEPT);
  private final Map<String, String> created = new Recent<>(KEPT);
  private final Map<String, Boolean> clean = new Recent<>(KEPT);
  private final Map<String, Integer> latest = new Recent<>(KEPT);
  private final Map<String, ClusterKey> clusters = new Recent<>(KEPT);
  private final Set<String> running = new HashSet<>();

  UnknownOutcomes(Clock clock, Duration settle) {
    this.clock = clock;
    this.settle = settle;
  }

  /**
   * Whether an earlier try to create this part may have had an effect without an answer. If this
   * process has no record of a try that is not the first, an earlier process began it.
   */
  synchronized boolean open(String part, int number, boolean uncertain) {
    if (number == 1 && !uncertain) {
      clean.putIfAbsent(part, true);
    }
    return !clean.getOrDefault(part, false);
  }

  /** A call may have created the part. */
  synchronized void doubt(String part) {
    doubtedSince.put(part, clock.millis());
  }

  /** Another process has made tries, and this one has none to go by. */
  synchronized void doubtIfUnknown(String part) {
    if (!clean.containsKey(part)) {
      doubtedSince.putIfAbsent(part, clock.millis());
    }
  }

  /** The cloud does not show the part. That ends a doubt whose call a read would show by now. */
  synchronized void notShown(String part) {
    doubtedSince.computeIfPresent(
        part, (_, since) -> clock.millis() - since >= settle.toMillis() ? null : since);
    clean.putIfAbsent(part, false);
  }

  synchronized boolean isDoubted(String part) {
    return doubtedSince.containsKey(part);
  }

  /** The creating call begins. */
  synchronized void calling(String part) {
    clean.put(part, false);
    lookedUpSince.remove(part);
  }

  /** The creating call failed without an effect, and no earlier outcome was unknown. */
  synchronized void answered(String part) {
    clean.put(part, true);
  }

  /**
   * The cloud does not show the part. Answers true when it has been missing for long enough to
   * believe it.
   */
  synchronized boolean settled(String part) {
    long now = clock.millis();
    long since = lookedUpSince.computeIfAbsent(part, _ -> now);
    return now - since >= settle.toMillis();
  }

  /**
   * The cloud does not know a part that it created before. Answers true when that has lasted long
   * enough to believe it. The time counts and not the number of tries, since throttled tries follow
   * each other within a second.
   */
  synchronized boolean gone(String part) {
    long now = clock.millis();
    return now - missingSince.computeIfAbsent(part, _ -> now)
        >= Absences.NEVER_MADE_AFTER.toMillis();
  }

  synchronized void created(String part, String id) {
    created.put(part, id);
  }

  synchronized Optional<String> idOf(String part) {
    return Optional.ofNullable(created.get(part));
  }

  /** Whether an operation on a part may be tried now. */
  enum Entry {
    YES,
    /** Another try for the same part is still running, and its effect may still come. */
    BUSY,
    /** A later operation of the same part has already been tried. */
    SUPERSEDED
  }

  synchronized Entry enter(String part, int serial) {
    if (serial < latest.getOrDefault(part, 0)) {
      return Entry.SUPERSEDED;
    }
    Integer before = latest.put(part, serial);
    if (before != null && before < serial) {
      // Nobody has looked since for what an earlier operation did not find.
      missingSince.remove(part);
    }
    return running.add(part) ? Entry.YES : Entry.BUSY;
  }

  synchronized void belongs(String part, ClusterKey cluster) {
    clusters.put(part, cluster);
  }

  /** Another process goes on with these clusters. If they come back, it may have made calls. */
  synchronized void forget(Predicate<ClusterKey> leaving) {
    clusters.values().removeIf(leaving);
    for (Map<String, ?> known :
        List.of(lookedUpSince, missingSince, doubtedSince, created, clean, latest)) {
      known.keySet().retainAll(clusters.keySet());
    }
  }

  synchronized void leave(String part) {
    running.remove(part);
  }

  synchronized void done(String part) {
    lookedUpSince.remove(part);
    missingSince.remove(part);
    doubtedSince.remove(part);
    created.remove(part);
    clean.remove(part);
  }
}

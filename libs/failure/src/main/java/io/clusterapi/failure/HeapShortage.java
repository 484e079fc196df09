package io.clusterapi.failure;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;

/**
 * Judges by its garbage collections whether a process is short of heap. Such a process may collect
 * all the time for hours, and never throw an OutOfMemoryError.
 *
 * <p>Only a full collection shows what is alive. That is compared with the room for old objects,
 * which is two thirds of the serial collector's heap: beyond it, every collection is a full one.
 */
final class HeapShortage {
  private static final Duration WINDOW = Duration.ofMinutes(1);
  private static final long MEGABYTE = 1 << 20;

  // Parts of the room. The gaps between them keep the verdict from changing at each collection.
  private static final double FULL = 0.9;
  private static final double RELIEVED = 0.8;
  private static final double TIGHT = 0.7;
  private static final double PLENTY = 0.6;

  // Parts of the window.
  private static final double MUCH_TIME = 0.25;
  private static final double LITTLE_TIME = 0.1;

  /**
   * One garbage collection.
   *
   * @param end since the start of the process
   * @param pause how long it stopped the process
   * @param full whether it covered the whole heap
   * @param usedBytes of the whole heap afterwards
   */
  record Collected(Duration end, Duration pause, boolean full, long usedBytes) {}

  private final String process;
  private final String setting;
  private final long roomBytes;
  private final Deque<Collected> recent = new ArrayDeque<>();
  private Duration recentPauses = Duration.ZERO;
  private boolean wasFull;

  /** Null while the heap suffices. */
  private String text;

  HeapShortage(String process, String setting, long roomBytes) {
    this.process = process;
    this.setting = setting;
    this.roomBytes = roomBytes;
  }

  synchronized void note(Collected collected) {
    double time = shareOfTime(collected);
    double used = (double) collected.usedBytes() / roomBytes;
    if (used < PLENTY) {
      wasFull = false;
      text = null;
    } else if (collected.full()) {
      // One large request may fill the heap for a moment, so it takes two collections.
      boolean begins = (used >= FULL && wasFull) || (used >= TIGHT && time >= MUCH_TIME);
      boolean lasts = text != null && (used >= RELIEVED || time >= LITTLE_TIME);
      wasFull = used >= FULL;
      text = begins || lasts ? describe(collected.usedBytes(), time) : null;
    }
  }

  synchronized Optional<String> find() {
    return Optional.ofNullable(text);
  }

  /** Whether a further full collection could change the verdict without any new objects. */
  synchronized boolean needsAnotherLook() {
    return wasFull || text != null;
  }

  private double shareOfTime(Collected collected) {
    recent.add(collected);
    recentPauses = recentPauses.plus(collected.pause());
    while (collected.end().minus(recent.element().end()).compareTo(WINDOW) >= 0) {
      recentPauses = recentPauses.minus(recent.remove().pause());
    }
    return Math.min(1, (double) recentPauses.toMillis() / WINDOW.toMillis());
  }

  private String describe(long usedBytes, double time) {
    return String.format(
        Locale.ROOT,
        "%s is short of heap. A full garbage collection left %d MB in use, and the heap"
            + " has room for %d MB of long-lived objects. Collections took %d %% of the last"
            + " minute. Raise %s.",
        process,
        usedBytes / MEGABYTE,
        roomBytes / MEGABYTE,
        Math.round(100 * time),
        setting);
  }
}

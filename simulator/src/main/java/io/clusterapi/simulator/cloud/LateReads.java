package io.clusterapi.simulator.cloud;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Lets reads lag behind writes, as if one of a cloud's replicas were behind the others. So a read
 * may also show less than the read before it. Only the caller's clock and the number of reads
 * decide, never real time.
 */
public final class LateReads {
  /** The age of a late answer. Faults make older ones. */
  public static final Duration LAG = Duration.ofMillis(250);

  /** Of each action's reads that would show a new change, the first is late and every fourth. */
  private static final int EVERY = 4;

  /** The world's version before the first call at a time. */
  private record Mark(Instant time, long version) {}

  /** The answer of a read, or its refusal. */
  private record Outcome<T>(T answer, RuntimeException refusal) {
    static <T> Outcome<T> of(World world, long version, Function<View, T> read) {
      try {
        return new Outcome<>(world.readVersion(version, read), null);
      } catch (RuntimeException e) {
        return new Outcome<>(null, e);
      }
    }

    T get() {
      if (refusal != null) {
        throw refusal;
      }
      return answer;
    }
  }

  private final InstantSource clock;
  private final Deque<Mark> marks = new ArrayDeque<>();
  private final Map<String, Integer> reads = new HashMap<>();

  public LateReads(InstantSource clock) {
    this.clock = clock;
  }

  /** Call it before each write: reads may miss the changes from here on. */
  public synchronized void mark(World world) {
    Instant now = clock.instant();
    if (marks.isEmpty() || marks.peekLast().time().isBefore(now)) {
      marks.addLast(new Mark(now, world.version()));
    }
  }

  /** Answers a read, which may run twice, from the present state or from an earlier one. */
  public <T> T read(World world, String action, Function<View, T> read) {
    // The world's lock comes first, since a write that reads holds it already.
    return world.read(_ -> choose(world, action, read));
  }

  private synchronized <T> T choose(World world, String action, Function<View, T> read) {
    Instant horizon = clock.instant().minus(LAG);
    marks.removeIf(mark -> !mark.time().isAfter(horizon));
    if (marks.isEmpty()) {
      return world.read(read);
    }
    Outcome<T> present = Outcome.of(world, Long.MAX_VALUE, read);
    Outcome<T> late = Outcome.of(world, marks.peekFirst().version(), read);
    boolean differs = !Objects.equals(present.answer(), late.answer());
    return (differs && reads.merge(action, 1, Integer::sum) % EVERY == 1 ? late : present).get();
  }
}

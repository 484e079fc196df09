package io.clusterapi.loop.testing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Chooses among cases that are too many for each run. The choice turns with {@code capi.test.turn},
 * so that each case gets its run. The long lane takes all cases.
 */
public final class Samples {
  private static final int TURN = Integer.getInteger("capi.test.turn", 0);

  private Samples() {}

  /** Whether all cases run. */
  public static boolean allRun() {
    return "long".equals(System.getProperty("capi.test.lane"));
  }

  /** All cases, in an order that begins where the last turn's sample of this size ended. */
  public static <T> List<T> inTurn(List<T> cases, int size) {
    List<T> order = new ArrayList<>(cases);
    Collections.shuffle(order, new Random(1));
    Collections.rotate(order, -TURN * size);
    return order;
  }

  /** This turn's sample, of at most so many cases. */
  public static <T> List<T> of(List<T> cases, int size) {
    return allRun() || cases.size() <= size ? cases : inTurn(cases, size).subList(0, size);
  }

  /** Whether it is this case's turn, which comes once in so many on average. */
  public static boolean hasTurn(String name, int turns) {
    return allRun()
        || turns == 1
        || new SplittableRandom((long) TURN << 32 ^ name.hashCode()).nextInt(turns) == 0;
  }
}

package io.clusterapi.planning;

import java.util.stream.IntStream;

/**
 * The seeds for tests that play planners to a {@link FixedPoint}. The long lane plays 400 seeds. A
 * CI run plays a quarter, which changes with each turn. {@code -Dcapi.test.seeds=10000} plays more.
 */
public final class Seeds {
  private static final int ALL = 400;
  private static final int QUARTERS = 4;

  private Seeds() {}

  /** The seeds of one share, counted from 1. Each share has the time limit of a test method. */
  public static IntStream share(int share, int shares) {
    Integer asked = Integer.getInteger("capi.test.seeds");
    boolean quarter = asked == null && "ci".equals(System.getProperty("capi.test.lane"));
    int count = quarter ? ALL / QUARTERS : asked == null ? ALL : asked;
    int first = quarter ? Integer.getInteger("capi.test.turn", 0) % QUARTERS * count : 0;
    return IntStream.range(first + (share - 1) * count / shares, first + share * count / shares);
  }
}

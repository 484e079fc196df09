package io.clusterapi.cluster.history;

import java.util.Locale;

/** How much an entry matters. A timeline of one level includes the levels before it. */
public enum Level {
  /** A user's request. */
  REQUEST(0),
  /** A controller's decision, or the beginning or end of an object. */
  ACT(1),
  /** An object follows the state of others. */
  STATUS(2);

  private final int rank;

  Level(int rank) {
    this.rank = rank;
  }

  /** The number that the table stores. */
  public int rank() {
    return rank;
  }

  /** The word that the API uses. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

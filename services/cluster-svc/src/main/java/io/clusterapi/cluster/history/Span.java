package io.clusterapi.cluster.history;

import java.time.Instant;

/**
 * Separates the entries of one cluster from those of its namesakes. Records name their cluster but
 * not its UID, and an object may be created before its Cluster or deleted after it. So an entry
 * between two clusters goes by its object's birth.
 *
 * @param previousEnd when the previous cluster was deleted
 * @param begin when this cluster was created
 * @param end when this cluster was deleted, if it has a successor
 * @param nextBegin when the successor was created
 */
public record Span(Instant previousEnd, Instant begin, Instant end, Instant nextBegin) {
  public static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

  /** Every entry under the name. */
  public static final Span ALL = new Span(Instant.EPOCH, Instant.EPOCH, NEVER, NEVER);
}

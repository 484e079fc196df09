package io.clusterapi.model.move;

import java.util.List;

/**
 * A move, as one service remembers it.
 *
 * @param id the same on both sides
 * @param peer identifies the other side, a management plane or an archive
 * @param peerName the other side, for people
 * @param clusters the chosen clusters as {@code namespace/name}; empty for everything in its
 *     namespaces
 * @param ended whether the service has released the namespaces
 */
public record Move(
    String id,
    Side side,
    String peer,
    String peerName,
    List<String> namespaces,
    Phase phase,
    boolean ended,
    List<String> clusters) {

  /** The peer of a move that restores a whole management plane. */
  public static final String BACKUP = "backup";

  /** The peer of a move that only stops the services while held clusters adopt hosts. */
  public static final String ADOPTION = "adoption";

  /** The peer of a move without objects, which takes clusters back from a successor. */
  public static final String TAKE_BACK = "take-back";

  public Move {
    clusters = clusters == null ? List.of() : List.copyOf(clusters);
  }

  /** A move of whole namespaces. */
  public Move(
      String id,
      Side side,
      String peer,
      String peerName,
      List<String> namespaces,
      Phase phase,
      boolean ended) {
    this(id, side, peer, peerName, namespaces, phase, ended, List.of());
  }

  /** Which end of the move a service is at. */
  public enum Side {
    SOURCE,
    TARGET
  }

  /** Whose the clusters are. */
  public enum Phase {
    /** Undecided. Each side may abort on its own. */
    HELD,
    /** The source waits for the target's decision, and must not abort without it. */
    OFFERED,
    /** The clusters are the target's. */
    COMMITTED,
    /** The clusters stay with the source. */
    ABORTED;

    public boolean decided() {
      return this == COMMITTED || this == ABORTED;
    }
  }

  public Move in(Phase next) {
    return new Move(id, side, peer, peerName, namespaces, next, ended, clusters);
  }

  /** Whether this side has to remove its copy of the clusters. */
  public boolean givesUp() {
    return phase == (side == Side.SOURCE ? Phase.COMMITTED : Phase.ABORTED);
  }

  /** For example "the move to https://example.org:6443". */
  public String title() {
    if (takesBack()) {
      return "the take-back from " + peerName;
    }
    if (restores()) {
      return "the restore of " + peerName;
    }
    return (side == Side.SOURCE ? "the move to " : "the move from ") + peerName;
  }

  public boolean restores() {
    return peer.equals(BACKUP) || adopts() || takesBack();
  }

  public boolean takesBack() {
    return peer.equals(TAKE_BACK);
  }

  public boolean adopts() {
    return peer.equals(ADOPTION);
  }
}

package io.clusterapi.loop.move;

import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Move;
import java.util.Optional;
import java.util.Set;

/** Follows how clusters come to be managed here. Its methods may block, and may be repeated. */
public interface ArrivalListener {
  /** The move is committed to this side. It has not ended, so its arrivals are still stored. */
  void beforeEnd(Move move);

  /** A move has ended, which may have rewritten the holds. */
  void afterEnd();

  /** The clusters that another management plane has taken over. */
  Set<ClusterName> findSuperseded();

  /** Why a release must not end the hold of this cluster. */
  Optional<String> findObjection(ClusterName cluster);
}

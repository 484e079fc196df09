package io.clusterapi.loop.persistence.move;

import io.clusterapi.loop.leadership.Announcements;
import io.clusterapi.loop.leadership.Locks;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Singleton;

/** Lets the leader wait until the owners of all partitions have followed a step of a move. */
@Singleton
public class MoveRounds {
  private final Pool pool;
  private final Announcements announcements;
  private final Locks locks;

  MoveRounds(Pool pool, Announcements announcements, Locks locks) {
    this.locks = locks;
    this.pool = pool;
    this.announcements = announcements;
  }

  /** Begins a round, and answers its number. */
  public Uni<Long> begin() {
    return pool.query("update sharing set round = round + 1 returning round, epoch")
        .execute()
        .map(rows -> rows.iterator().next())
        .invoke(row -> {
          locks.wake();
          if (row.getLong("epoch") > 0) {
            announcements.announceRound();
          }
        })
        .map(row -> row.getLong(0));
  }

  /** Whether every partition has caught up. A partition without an owner has not. */
  public Uni<Boolean> isComplete(long round) {
    return pool.preparedQuery("select coalesce(bool_and(round >= $1), false) from partition_owner")
        .execute(Tuple.of(round))
        .map(rows -> rows.iterator().next().getBoolean(0));
  }
}

package io.clusterapi.loop.database;

import io.clusterapi.loop.fairness.SharedAnswer;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.RowSet;
import io.vertx.mutiny.sqlclient.SqlConnection;
import io.vertx.mutiny.sqlclient.Tuple;
import java.util.BitSet;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Cursors whose results PostgreSQL keeps without a transaction. They all share one connection of
 * the pool, and the last cursor returns it.
 */
public final class HeldCursors {
  private static final Logger LOG = Logger.getLogger(HeldCursors.class);

  private final Pool pool;
  private final Sessions sessions;
  private Session current;

  /** Cursors take the lowest free number, so that few statements need preparing. */
  private final class Session {
    final BitSet numbers = new BitSet();
    final Uni<SqlConnection> connection =
        SharedAnswer.of(pool.getConnection().invoke(open -> open.closeHandler(() -> retire(this))));
  }

  public HeldCursors(Pool pool, Sessions sessions) {
    this.pool = pool;
    this.sessions = sessions;
  }

  /** False if writes could need the connection. */
  public boolean areAvailable() {
    return sessions.hasSpareConnection();
  }

  /** The caller must close the cursor. */
  public synchronized Cursor take() {
    if (current == null) {
      current = new Session();
    }
    int number = current.numbers.nextClearBit(0);
    current.numbers.set(number);
    return new Cursor(current, number);
  }

  /** Later cursors get another connection. */
  private synchronized void retire(Session session) {
    if (current == session) {
      current = null;
    }
  }

  /** Returns whether this was the session's last cursor. */
  private synchronized boolean free(Session session, int number) {
    session.numbers.clear(number);
    if (session.numbers.isEmpty()) {
      retire(session);
    }
    return session.numbers.isEmpty();
  }

  /** One result. Its calls must follow each other. */
  public final class Cursor {
    private final Session session;
    private final int number;

    private Cursor(Session session, int number) {
      this.session = session;
      this.number = number;
    }

    /** Runs the query to its end, in one snapshot. */
    public Uni<?> declare(String query, Tuple values) {
      return run(connection ->
          connection
              .preparedQuery("declare held" + number + " no scroll cursor with hold for " + query)
              .execute(values));
    }

    public Uni<RowSet<Row>> fetch(int rows) {
      return run(connection -> connection.query("fetch " + rows + " from held" + number).execute());
    }

    /** Never fails: a lost connection has taken its cursors with it. */
    public Uni<Void> close() {
      return run(connection -> connection.query("close held" + number).execute())
          .eventually(() ->
              free(session, number)
                  ? session.connection.chain(SqlConnection::close)
                  : Uni.createFrom().voidItem())
          .onFailure()
          .invoke(failure -> LOG.debugf("a cursor was not closed: %s", failure.getMessage()))
          .onFailure()
          .recoverWithNull()
          .replaceWithVoid();
    }

    private Uni<RowSet<Row>> run(Function<SqlConnection, Uni<? extends RowSet<Row>>> statement) {
      return session
          .connection
          .<RowSet<Row>>chain(statement)
          .onFailure()
          .invoke(() -> retire(session));
    }
  }
}

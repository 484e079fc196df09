package io.clusterapi.loop.move;

import io.clusterapi.loop.database.Database;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jboss.logging.Logger;

/**
 * Keeps a transaction open for each backup, so that all services can read in its snapshot. It takes
 * no lock. PostgreSQL ends the transaction of a backup that was killed.
 */
final class Moments {
  private static final Logger LOG = Logger.getLogger(Moments.class);
  private static final Duration UNUSED = Duration.ofMinutes(2);
  private static final int MOST = 4;

  private final Database database;
  private final Map<String, Open> open = new HashMap<>();

  private record Open(Connection connection, long usedAt) {}

  Moments(Database database) {
    this.database = database;
  }

  synchronized String open() {
    Map.copyOf(open)
        .forEach((moment, one) -> {
          if (System.nanoTime() - one.usedAt() > UNUSED.toNanos()) {
            close(moment);
          }
        });
    if (open.size() == MOST) {
      throw new MoveRefused(
          "too many backups (%d) are still running or were interrupted: try again in %d minutes"
              .formatted(MOST, UNUSED.toMinutes()));
    }
    try {
      Connection connection = database.jdbc().getConnection();
      String moment = export(connection);
      open.put(moment, new Open(connection, System.nanoTime()));
      return moment;
    } catch (SQLException e) {
      throw new IllegalStateException("cannot export a database snapshot", e);
    }
  }

  private static String export(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      connection.setAutoCommit(false);
      statement.execute("set local idle_in_transaction_session_timeout = " + UNUSED.toMillis());
      try (ResultSet row = statement.executeQuery("select pg_export_snapshot()")) {
        row.next();
        return row.getString(1);
      }
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  synchronized void keep(String moment) {
    Open one = open.get(moment);
    if (one == null) {
      throw ended();
    }
    try (Statement statement = one.connection().createStatement()) {
      statement.execute("select 1");
      open.put(moment, new Open(one.connection(), System.nanoTime()));
    } catch (SQLException _) {
      close(moment);
      throw ended();
    }
  }

  synchronized void close(String moment) {
    Open one = open.remove(moment);
    try {
      if (one != null) {
        one.connection().close();
      }
    } catch (SQLException e) {
      LOG.debugf("the connection of a backup had ended: %s", e.getMessage());
    }
  }

  static MoveRefused ended() {
    return new MoveRefused(
        "the database snapshot that this backup was reading is not available."
            + " Check that all services use the same database, and run the command again");
  }
}

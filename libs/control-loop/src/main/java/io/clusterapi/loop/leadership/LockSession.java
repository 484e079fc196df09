package io.clusterapi.loop.leadership;

import io.clusterapi.loop.database.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/**
 * The session of PostgreSQL that holds the lock of this service. The server frees the lock when the
 * session ends: at once when the process ends, and after {@link #SILENCE} when the process or its
 * host says nothing.
 */
final class LockSession {
  /** The server ends a session that sends no statement for this long. */
  static final Duration SILENCE = Duration.ofSeconds(6);

  /** PostgreSQL 13 has no such setting. It notices a lost host by its own TCP settings. */
  private static final String LIMIT_SILENCE =
      "select set_config(name, '%d', false) from pg_settings where name = 'idle_session_timeout'"
          .formatted(SILENCE.toMillis());

  private static final String ASK =
      "select pg_try_advisory_lock(hashtextextended('capi leader of ' || ?, 0))";

  static final String NO_CONNECTION = "08003";

  private final Database database;
  private Connection connection;
  private boolean held;

  LockSession(Database database) {
    this.database = database;
  }

  /** Connects, if there is no session. Blocking. */
  synchronized void open() throws SQLException {
    if (connection == null) {
      connection = connect(database);
    }
  }

  /** A new session that the server ends after {@link #SILENCE}. */
  static Connection connect(Database database) throws SQLException {
    Connection connection = database.jdbc(SILENCE).getConnection();
    try (Statement statement = connection.createStatement()) {
      statement.execute(database.preparation());
      statement.execute(LIMIT_SILENCE);
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  /** Asks for the lock, and tells whether this session has it. Fails on a standby. Blocking. */
  synchronized boolean ask() throws SQLException {
    try {
      open();
      try (Statement statement = connection.createStatement()) {
        statement.execute(Database.REQUIRE_PRIMARY);
      }
      if (held) {
        // The session still exists, and the lock with it.
        return true;
      }
      try (PreparedStatement statement = connection.prepareStatement(ASK)) {
        statement.setString(1, database.schema());
        try (ResultSet row = statement.executeQuery()) {
          row.next();
          held = row.getBoolean(1);
        }
      }
      return held;
    } catch (SQLException e) {
      close();
      throw e;
    }
  }

  /** The newest term of any process. */
  synchronized long term() throws SQLException {
    return number("select term from leadership");
  }

  /**
   * Raises the term. The session that holds the lock does it, so that no other can.
   *
   * @param url where the other processes reach this one
   * @return the new term; 0 when the tables do not exist yet
   */
  synchronized long raise(String url) throws SQLException {
    requireLock();
    if (number(
            "select count(*) from pg_tables where schemaname = current_schema() and tablename = 'leadership'")
        == 0) {
      return 0;
    }
    try (PreparedStatement statement =
        connection.prepareStatement(
            "update leadership set term = term + 1, url = ? returning term")) {
      statement.setString(1, url);
      try (ResultSet row = statement.executeQuery()) {
        row.next();
        return row.getLong(1);
      }
    }
  }

  /** Begins an epoch of active replicas, unless the former leader had one. */
  synchronized void openEpoch(long term) throws SQLException {
    setEpoch(term, "epoch = 0", term);
  }

  /** Ends the epoch of active replicas. Answers whether all have freed their partitions. */
  synchronized boolean closeEpoch(long term) throws SQLException {
    setEpoch(0, "epoch <> 0", term);
    return number("select drop_partitions()::int") == 1;
  }

  private void setEpoch(long epoch, String condition, long term) throws SQLException {
    requireLock();
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "update sharing set epoch = %d where %s and (select term from leadership) = %d"
              .formatted(epoch, condition, term));
    }
  }

  private void requireLock() throws SQLException {
    if (!held) {
      throw new SQLException("the lock of this service was lost", NO_CONNECTION);
    }
  }

  private long number(String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    } catch (SQLException e) {
      close();
      throw e;
    }
  }

  /** Ends the session, and frees the lock. */
  synchronized void close() {
    held = false;
    if (connection != null) {
      try {
        connection.close();
      } catch (SQLException e) {
        // The server has ended the session.
      }
      connection = null;
    }
  }
}

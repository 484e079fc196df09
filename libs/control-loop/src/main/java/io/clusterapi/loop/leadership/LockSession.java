package io.clusterapi.loop.leadership;

import io.clusterapi.loop.database.Database;
import io.clusterapi.model.feature.Features;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.postgresql.PGConnection;

/**
 * The session of PostgreSQL that holds all locks of this process. The server frees them when the
 * session ends: at once when the process ends, and after {@link #SILENCE} when the process or its
 * host says nothing. Its methods block. Its owner calls one at a time, and closes it after a
 * failure.
 */
final class LockSession {
  /** The server ends a session that sends no statement for this long. */
  static final Duration SILENCE = Duration.ofSeconds(6);

  /**
   * The same for an overloaded process. Its {@link LockLease} lasts no longer than usual, so it
   * only keeps others from acting while it cannot act itself.
   */
  static final Duration SILENCE_IN_OVERLOAD = Duration.ofSeconds(20);

  /** PostgreSQL 13 has no such setting. It notices a lost host by its own TCP settings. */
  private static final String LIMIT_SILENCE =
      "select set_config(name, '%d', false) from pg_settings where name = 'idle_session_timeout'";

  /** It catches the timeout, which the server would log as an error. */
  private static final String AWAIT_LOCK =
      "do $$ begin set local lock_timeout = %d; perform pg_advisory_lock(%d);"
          + " exception when lock_not_available then null; end $$";

  private static final String READ =
      "select current_setting('transaction_read_only')::boolean, l.term, s.epoch, s.round,"
          + " coalesce((select id from move where not ended), ''), c.revision,"
          + " coalesce(f.feature_level, %d),".formatted(Features.FIRST_LEVEL)
          + " p.number, p.term, p.asked, p.round"
          + " from leadership l, sharing s, compatibility f, clock c"
          + " left join partition_owner p on true";

  private static final String REMOVED_SERVERS = "capi_installation.removed_server";
  private static final String NO_CONNECTION = "08003";

  private final Database database;
  private final Set<Integer> locked = new HashSet<>();
  private volatile Connection connection;
  private Duration silence = SILENCE;
  private long leaderLock;
  private boolean leads;

  LockSession(Database database) {
    this.database = database;
  }

  /** Connects, if there is no session. Fails on a server that takes no writes. */
  void open() throws SQLException {
    if (connection == null) {
      locked.clear();
      leads = false;
      connection = database.jdbc(SILENCE).getConnection();
      execute(database.preparation() + "; " + LIMIT_SILENCE.formatted(SILENCE.toMillis()));
      silence = SILENCE;
      leaderLock = number("select hashtextextended('capi leader of ' || ?, 0)", database.schema());
    }
  }

  /** Sets how long the server waits for a statement, and this process for an answer. */
  void tolerate(Duration wanted) throws SQLException {
    if (!wanted.equals(silence)) {
      connection().setNetworkTimeout(Runnable::run, (int) wanted.toMillis());
      execute(LIMIT_SILENCE.formatted(wanted.toMillis()));
      silence = wanted;
    }
  }

  /** Fails if the server has ended the session. It only reads the socket, and sends nothing. */
  void requireOpen() throws SQLException {
    connection().unwrap(PGConnection.class).getNotifications(1);
  }

  /** Whether {@code capi server remove} has removed the server with this address. */
  boolean isRemoved(String server) throws SQLException {
    return exists(REMOVED_SERVERS)
        && number("select count(*) from " + REMOVED_SERVERS + " where address = ?", server) > 0;
  }

  /** Whether this session has the leader's lock. */
  boolean leads() {
    return connection != null && leads;
  }

  /** Takes the leader's lock, if it is free or becomes free within the wait. */
  void askToLead(Duration wait) throws SQLException {
    String ask = "select pg_try_advisory_lock(%d)::int".formatted(leaderLock);
    String before =
        wait.isZero()
            ? ""
            : Database.REQUIRE_PRIMARY
                + ";"
                + AWAIT_LOCK.formatted(wait.toMillis(), leaderLock)
                + ";";
    leads = number(before + ask) == 1;
  }

  /** The newest term of any leader; 0 when the tables do not exist yet. */
  long term() throws SQLException {
    return exists("leadership") ? number("select term from leadership") : 0;
  }

  /**
   * Raises the term, and removes the address of the former leader.
   *
   * @return the new term; 0 when the tables do not exist yet
   */
  long raise() throws SQLException {
    requireLead();
    return exists("leadership")
        ? number("update leadership set term = term + 1, url = null returning term")
        : 0;
  }

  /** The epoch of active replicas; 0 while the leader owns all or the tables do not exist. */
  long epoch() throws SQLException {
    return exists("sharing") ? number("select epoch from sharing") : 0;
  }

  /** Begins an epoch of active replicas, unless the former leader had one. */
  void openEpoch(long term) throws SQLException {
    setEpoch(term, "epoch = 0", term);
  }

  /**
   * Ends the epoch of active replicas. Answers whether all former owners have freed their locks.
   */
  boolean closeEpoch(long term) throws SQLException {
    setEpoch(0, "epoch <> 0", term);
    return number("select drop_partitions()::int") == 1;
  }

  SharedStatus read() throws SQLException {
    try (PreparedStatement statement = connection().prepareStatement(READ);
        ResultSet rows = statement.executeQuery()) {
      rows.next();
      if (rows.getBoolean(1)) {
        throw new SQLException("the database server is a standby or read-only");
      }
      Map<Integer, SharedStatus.Partition> partitions = new HashMap<>();
      SharedStatus status =
          new SharedStatus(
              rows.getLong(2),
              rows.getLong(3),
              rows.getLong(4),
              rows.getString(5),
              rows.getLong(6),
              rows.getInt(7),
              partitions);
      do {
        if (rows.getObject(8) != null) {
          partitions.put(
              rows.getInt(8),
              new SharedStatus.Partition(rows.getLong(9), rows.getBoolean(10), rows.getLong(11)));
        }
      } while (rows.next());
      return status;
    }
  }

  /** Takes the locks that an earlier session had. False while another session has one of them. */
  boolean lockAgain(Set<Integer> numbers) throws SQLException {
    for (int number : numbers) {
      if (!locked.contains(number)
          && number("select pg_try_advisory_lock(partition_lock(?))::int", number) == 1) {
        locked.add(number);
      }
    }
    return locked.containsAll(numbers);
  }

  /** Takes the lock and raises the term. Answers 0 while another replica has the partition. */
  long claim(long epoch, int number, int partitions) throws SQLException {
    long term = number("select claim_partition(?, ?, ?)", epoch, number, partitions);
    if (term > 0) {
      locked.add(number);
    }
    return term;
  }

  void unlock(int number) throws SQLException {
    if (locked.remove(number)) {
      number("select pg_advisory_unlock(partition_lock(?))::int", number);
    }
  }

  /** Notes that the partitions with these terms have caught up with a round. */
  void acknowledge(long round, Collection<Long> terms) throws SQLException {
    number(
        "with noted as (update partition_owner set round = ? where term = any(?) and round < ?) select 0",
        round,
        connection().createArrayOf("int8", terms.toArray()),
        round);
  }

  /** Ends the session, and frees its locks. Any thread may call it at any time. */
  void close() {
    Connection closing = connection;
    connection = null;
    if (closing != null) {
      try {
        closing.close();
      } catch (SQLException _) {
        // The server has ended the session.
      }
    }
  }

  private void setEpoch(long epoch, String condition, long term) throws SQLException {
    requireLead();
    execute(
        "update sharing set epoch = %d where %s and (select term from leadership) = %d"
            .formatted(epoch, condition, term));
  }

  private void requireLead() throws SQLException {
    if (!leads()) {
      throw new SQLException(
          "this process lost the database lock that made it the leader of its service",
          NO_CONNECTION);
    }
  }

  private boolean exists(String table) throws SQLException {
    return number(Database.REQUIRE_PRIMARY + "; select count(to_regclass(?))", table) == 1;
  }

  private Connection connection() throws SQLException {
    Connection open = connection;
    if (open == null) {
      throw new SQLException("the session was closed", NO_CONNECTION);
    }
    return open;
  }

  private void execute(String statements) throws SQLException {
    try (Statement statement = connection().createStatement()) {
      statement.execute(statements);
    }
  }

  /** Runs statements in one transaction. Only the last one has a result. */
  private long number(String statements, Object... values) throws SQLException {
    try (PreparedStatement statement = connection().prepareStatement(statements)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      boolean atResult = statement.execute();
      while (!atResult && statement.getUpdateCount() >= 0) {
        atResult = statement.getMoreResults();
      }
      try (ResultSet row = statement.getResultSet()) {
        row.next();
        return row.getLong(1);
      }
    }
  }
}

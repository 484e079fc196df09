package io.clusterapi.loop.leadership;

import io.clusterapi.loop.database.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The session of PostgreSQL that holds the locks of a replica's partitions. It ends as a {@link
 * LockSession} does. Its methods block, and its owner closes it after a failure.
 */
final class PartitionSession {
  private static final String READ =
      "select s.epoch, s.round, c.revision, (select id from move where not ended),"
          + " p.number, p.term, p.asked, p.round"
          + " from sharing s cross join clock c left join partition_owner p on true";

  private final Database database;
  private final Set<Integer> locked = new HashSet<>();
  private volatile Connection connection;

  PartitionSession(Database database) {
    this.database = database;
  }

  /** Connects, if there is no session. Fails on a standby. */
  void open() throws SQLException {
    if (connection == null) {
      locked.clear();
      connection = LockSession.connect(database);
    }
    try (Statement statement = connection().createStatement()) {
      statement.execute(Database.REQUIRE_PRIMARY);
    }
  }

  /** The current epoch; 0 while the leader works alone or the tables do not exist. */
  long epoch() throws SQLException {
    return number("select count(to_regclass('sharing'))") == 0
        ? 0
        : number("select epoch from sharing");
  }

  SharedStatus read() throws SQLException {
    try (PreparedStatement statement = connection().prepareStatement(READ);
        ResultSet rows = statement.executeQuery()) {
      rows.next();
      long epoch = rows.getLong(1);
      long round = rows.getLong(2);
      long revision = rows.getLong(3);
      String move = rows.getString(4);
      Map<Integer, SharedStatus.Partition> partitions = new HashMap<>();
      do {
        if (rows.getObject(5) != null) {
          partitions.put(
              rows.getInt(5),
              new SharedStatus.Partition(rows.getLong(6), rows.getBoolean(7), rows.getLong(8)));
        }
      } while (rows.next());
      return new SharedStatus(epoch, round, move == null ? "" : move, revision, partitions);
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
    try (PreparedStatement statement =
        connection()
            .prepareStatement(
                "update partition_owner set round = ? where term = any(?) and round < ?")) {
      statement.setLong(1, round);
      statement.setArray(2, connection().createArrayOf("int8", terms.toArray()));
      statement.setLong(3, round);
      statement.execute();
    }
  }

  /** Ends the session, and frees its locks. Any thread may call it. */
  void close() {
    Connection closing = connection;
    connection = null;
    if (closing != null) {
      try {
        closing.close();
      } catch (SQLException e) {
        // The server has ended the session.
      }
    }
  }

  private Connection connection() throws SQLException {
    Connection open = connection;
    if (open == null) {
      throw new SQLException("the session was closed", LockSession.NO_CONNECTION);
    }
    return open;
  }

  private long number(String query, Object... values) throws SQLException {
    try (PreparedStatement statement = connection().prepareStatement(query)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      try (ResultSet row = statement.executeQuery()) {
        row.next();
        return row.getLong(1);
      }
    }
  }
}

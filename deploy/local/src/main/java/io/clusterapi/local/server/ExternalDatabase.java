package io.clusterapi.local.server;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.ExternalServers;
import io.clusterapi.local.Options;
import io.clusterapi.postgres.DatabaseRefusal;
import io.clusterapi.postgres.JdbcConnector;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A session with the user's own PostgreSQL. Its failures name the server and the setting. */
public final class ExternalDatabase implements AutoCloseable {
  private final JdbcConnector connector;
  private final Connection connection;

  public ExternalDatabase(Options options) {
    connector = new ExternalServers(options).postgres();
    try {
      connection = connector.open();
    } catch (SQLException e) {
      throw explain(e);
    }
  }

  public Connection connection() {
    return connection;
  }

  /** Runs a statement, and returns the first column of its rows. */
  List<String> query(String sql, String... values) {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setString(i + 1, values[i]);
      }
      List<String> column = new ArrayList<>();
      if (statement.execute()) {
        try (ResultSet rows = statement.getResultSet()) {
          while (rows.next()) {
            column.add(rows.getString(1));
          }
        }
      }
      return column;
    } catch (SQLException e) {
      throw explain(e);
    }
  }

  boolean holds(String condition) {
    return !query("select 1 where " + condition).isEmpty();
  }

  /** Lets the server end this session soon after the loss of this host, which frees its locks. */
  void keepAlive() {
    query(connector.settings().preparation());
  }

  public Failure explain(SQLException cause) {
    return new Failure(
        DatabaseRefusal.describe(cause, connector.settings()),
        DatabaseRefusal.isOutage(cause, connector.settings())
            ? "Check capi.postgres.url, and whether the server is running."
            : "");
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      throw explain(e);
    }
  }
}

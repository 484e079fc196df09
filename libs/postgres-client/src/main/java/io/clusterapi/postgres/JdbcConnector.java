package io.clusterapi.postgres;

import io.clusterapi.schemas.WrongSetting;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import javax.sql.DataSource;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

/** Opens JDBC connections as the settings describe them. */
public record JdbcConnector(DatabaseSettings settings) {
  private static final int ROUNDS = 5;

  /** Connections whose calls fail after this time without an answer. */
  public DataSource source(Duration callTimeout) {
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setConnectTimeout((int) DatabaseSettings.CONNECT_TIMEOUT.toSeconds());
    source.setSocketTimeout((int) callTimeout.toSeconds());
    source.setTcpKeepAlive(true);
    source.setServerNames(new String[] {settings.address().host()});
    source.setPortNumbers(new int[] {settings.address().port()});
    source.setDatabaseName(settings.address().database());
    source.setUser(settings.username());
    source.setPassword(settings.password().get());
    source.setSslMode(settings.mode().text());
    source.setSslfactory(JdbcTls.class.getName());
    if (settings.ca() != null) {
      source.setSslRootCert(settings.ca().toString());
    }
    if (settings.certificate() != null) {
      source.setSslCert(settings.certificate().toString());
      source.setSslKey(settings.key().toString());
    }
    return source;
  }

  /** Opens a connection with the usual deadline. */
  public Connection open() throws SQLException {
    return source(settings.callTimeout()).getConnection();
  }

  /**
   * Checks that the server takes writes and gives each connection its own session.
   *
   * @throws WrongSetting if a pooler shares the sessions
   */
  public void check() throws SQLException {
    try (Connection first = open();
        Statement statement = first.createStatement()) {
      statement.execute(settings.preparation());
      if (first.unwrap(PGConnection.class).getBackendPID() != server(first)) {
        requireOwnSession(first);
      }
    }
  }

  /**
   * A pooler that gives each transaction to any server process would mix the sessions of several
   * services, and with them their tables. It gives two open connections the same one.
   */
  private void requireOwnSession(Connection first) throws SQLException {
    try (Connection second = open()) {
      int own = server(first);
      for (int round = 0; round < ROUNDS; round++) {
        if (server(second) == own || server(first) != own) {
          throw new WrongSetting(
              "capi.postgres.url points to a connection pooler that shares sessions"
                  + " between clients. Set pool_mode=session for this database (PgBouncer), or"
                  + " use the address of PostgreSQL itself.");
        }
      }
    }
  }

  /** The number of the server process that answers. */
  private static int server(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
      row.next();
      return row.getInt(1);
    }
  }
}

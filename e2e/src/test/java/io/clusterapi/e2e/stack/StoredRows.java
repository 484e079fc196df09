package io.clusterapi.e2e.stack;

import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.ManagementPki;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** How many rows the services' tables have. */
public final class StoredRows {
  private StoredRows() {}

  /** Clusters of which a provider keeps a state that another service published. */
  public static Set<String> clustersHeardOf(LocalStack local, String infrastructure)
      throws SQLException {
    Set<String> clusters = new TreeSet<>();
    try (Connection connection = connect(local);
        Statement statement = connection.createStatement();
        ResultSet found =
            statement.executeQuery("select cluster from provider_" + infrastructure + ".view")) {
      while (found.next()) {
        clusters.add(found.getString(1));
      }
    }
    return clusters;
  }

  /** Rows of these tables in all services' schemas, by {@code schema.table}. */
  public static Map<String, Long> of(LocalStack local, List<String> tables) throws SQLException {
    Map<String, Long> rows = new TreeMap<>();
    try (Connection connection = connect(local);
        Statement statement = connection.createStatement()) {
      try (ResultSet found =
          statement.executeQuery(
              "select format('%I.%I', schemaname, tablename), tablename from pg_tables"
                  + " where schemaname not in ('pg_catalog', 'information_schema')")) {
        while (found.next()) {
          if (tables.contains(found.getString(2))) {
            rows.put(found.getString(1), 0L);
          }
        }
      }
      for (String table : List.copyOf(rows.keySet())) {
        try (ResultSet count = statement.executeQuery("select count(*) from " + table)) {
          count.next();
          rows.put(table, count.getLong(1));
        }
      }
    }
    if (rows.size() < tables.size()) {
      throw new AssertionError("the services' tables are not where they were looked for: " + rows);
    }
    return rows;
  }

  /** The first column of a query's rows in each service's schema, which {@code %s} stands for. */
  public static List<String> inEachSchema(LocalStack local, String query) throws SQLException {
    try (Connection connection = connect(local);
        Statement statement = connection.createStatement()) {
      List<String> values = new ArrayList<>();
      for (String schema :
          column(statement, "select schemaname from pg_tables where tablename = 'journal'")) {
        values.addAll(column(statement, query.formatted(schema)));
      }
      return values;
    }
  }

  private static List<String> column(Statement statement, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet found = statement.executeQuery(query)) {
      while (found.next()) {
        values.add(found.getString(1));
      }
    }
    return values;
  }

  private static Connection connect(LocalStack local) throws SQLException {
    String password = ManagementPki.secret(local.options().state().postgresPassword());
    String url = "jdbc:postgresql://127.0.0.1:%d/capi".formatted(local.port(Component.POSTGRES));
    return DriverManager.getConnection(url, "capi", password);
  }
}

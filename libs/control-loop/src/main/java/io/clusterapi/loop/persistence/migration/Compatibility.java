package io.clusterapi.loop.persistence.migration;

import io.clusterapi.loop.database.BuildMarks;
import io.clusterapi.loop.database.Database;
import io.clusterapi.model.feature.Builds;
import io.clusterapi.model.feature.Features;
import io.clusterapi.schemas.KnownSchemas;
import io.clusterapi.schemas.WrongSetting;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.jboss.logging.Logger;

/** Decides whether this build may run beside other builds and on their tables. All calls block. */
final class Compatibility {

  private static final Logger LOG = Logger.getLogger(Compatibility.class);

  private final Database database;

  private interface Work {
    void run(Connection connection) throws SQLException;
  }

  Compatibility(Database database) {
    this.database = database;
  }

  /**
   * @param tables the version of the tables, which this build does not know
   * @param newest the newest migration of this build
   */
  void refuseIfTooOld(String tables, int newest) {
    inSession(connection -> {
      int oldest =
          Integer.parseInt(query(connection, "select oldest_build from compatibility").getFirst());
      if (newest < oldest) {
        throw new WrongSetting(
            ("The tables in schema %s (capi.postgres.schema) are at version %s and require a"
                    + " release that supports version %d; this release supports up to version"
                    + " %d. Start the newer release again, or restore the backup from before"
                    + " the upgrade.")
                .formatted(database.schema(), tables, oldest, newest));
      }
    });
  }

  /** The services of one management plane read each other's records, so all schemas count. */
  void refuseOlderProcesses() {
    inSession(connection -> {
      List<String> older = query(connection, BuildMarks.OLDER_SERVICES);
      if (!older.isEmpty()) {
        throw new WrongSetting(
            Builds.describeMixedStart(
                older.stream().map(schema -> schema.replace('_', '-')).toList()));
      }
    });
  }

  /** Gives a new store its level, and stores this build's schemas for the builds before it. */
  void recordBuild() {
    int newest = Features.BUILT_IN.newestLevel();
    inSession(connection -> {
      String level =
          "with first as (update compatibility set feature_level = %d where feature_level is null)"
              + " select coalesce(feature_level, %d) from compatibility";
      int stored = Integer.parseInt(query(connection, level.formatted(newest, newest)).getFirst());
      if (stored > newest) {
        LOG.warnf(
            "the management plane's feature level is %d, but this version supports only level %d:"
                + " this service keeps the kinds and fields of the higher level, but does not act on them",
            stored, newest);
      }
      storeSchemas(connection);
    });
  }

  private static void storeSchemas(Connection connection) throws SQLException {
    Map<Long, Schema> missing = new HashMap<>(KnownSchemas.builtIn());
    query(connection, "select fingerprint from event_schema")
        .forEach(stored -> missing.remove(Long.valueOf(stored)));
    try (PreparedStatement insert =
        connection.prepareStatement(
            "insert into event_schema (fingerprint, definition) values (?, ?) on conflict do nothing")) {
      // In one order, so that two processes that start together do not wait for each other.
      for (long fingerprint : missing.keySet().stream().sorted().toList()) {
        insert.setLong(1, fingerprint);
        insert.setString(2, missing.get(fingerprint).toString());
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }

  private void inSession(Work work) {
    try (Connection connection = database.jdbc().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(database.preparation());
      work.run(connection);
    } catch (SQLException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  private static List<String> query(Connection connection, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}

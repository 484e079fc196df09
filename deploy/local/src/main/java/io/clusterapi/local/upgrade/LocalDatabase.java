package io.clusterapi.local.upgrade;

import io.clusterapi.clusterctl.install.Text;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackListener;
import io.clusterapi.local.StackRecords;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;

/** Reads the running database of a stack, or starts it alone for a moment. */
final class LocalDatabase {
  private LocalDatabase() {}

  interface Reading<T> {
    T from(Connection database) throws SQLException;
  }

  static <T> T read(Options options, Reading<T> reading) {
    StackRecords records = new StackRecords(options.state());
    Map<Component, ProcessRecord> running = records.running();
    if (running.containsKey(Component.POSTGRES)) {
      return read(options, running.get(Component.POSTGRES).port(), reading);
    }
    Set<Component> alone = Set.of(Component.POSTGRES);
    LocalStack.startOnly(
        alone, options.withComponents(alone).withEndsWithThisJvm(true), StackListener.NONE);
    try {
      return read(options, options.ports().get(Component.POSTGRES), reading);
    } finally {
      records.stop(alone, StackListener.NONE);
    }
  }

  private static <T> T read(Options options, int port, Reading<T> reading) {
    String password = ManagementPki.secret(options.state().postgresPassword());
    try (Connection database =
        DriverManager.getConnection(
            "jdbc:postgresql://127.0.0.1:" + port + "/capi", "capi", password)) {
      return reading.from(database);
    } catch (SQLException e) {
      throw Text.failure(
          "Cannot read the database: " + e.getMessage(), "See why: ./capi logs postgres");
    }
  }
}

package io.clusterapi.local.upgrade;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.Text;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.Component;
import io.clusterapi.local.ExternalServers;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackListener;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.server.ExternalDatabase;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** Reads the database of a stack. An embedded one that does not run is started for a moment. */
final class LocalDatabase {
  private LocalDatabase() {}

  interface Reading<T> {
    T from(Connection database) throws SQLException;
  }

  /** Whether there is a database to read. */
  static boolean exists(Options options) {
    return new ExternalServers(options).hasPostgres()
        || Files.isDirectory(options.state().data(Component.POSTGRES));
  }

  /**
   * Reads an installation's database. Root must not run the embedded server, so systemd starts it.
   */
  static <T> T read(Installation installation, Reading<T> reading) {
    Options options = installation.options();
    if (new ExternalServers(options).hasPostgres()) {
      return read(options, reading);
    }
    installation.systemd().start(Component.POSTGRES);
    Instant deadline = Instant.now().plus(options.startWithin());
    while (true) {
      try {
        return read(options, options.ports().get(Component.POSTGRES), reading);
      } catch (Failure starting) {
        if (Instant.now().isAfter(deadline)) {
          throw starting;
        }
        LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
      }
    }
  }

  static <T> T read(Options options, Reading<T> reading) {
    if (new ExternalServers(options).hasPostgres()) {
      try (ExternalDatabase database = new ExternalDatabase(options)) {
        try {
          return reading.from(database.connection());
        } catch (SQLException e) {
          throw database.explain(e);
        }
      }
    }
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

package io.clusterapi.simulation.postgres;

import io.clusterapi.simulation.kernel.Scheduler;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;

/** The database of one management plane. */
public final class Database implements AutoCloseable {
  private final Scheduler scheduler;
  private final Server server;
  private final String name;
  private final Connection own;
  private final PreparedStatement setClock;
  private final List<String> schemas;
  private long millis;
  private int copies;

  /** The rows of all services at one moment. */
  public record Copy(String schema) {}

  private Database(Scheduler scheduler, List<String> schemas, List<UUID> ids) throws Exception {
    this.scheduler = scheduler;
    this.schemas = schemas;
    this.server = Server.get();
    this.name = server.create(schemas);
    this.own = server.connect(name);
    this.setClock = own.prepareStatement("select setval('public.virtual_millis', ?)");
    try (Statement statement = own.createStatement()) {
      // A move tells two planes apart by these IDs, which the template has only once.
      for (int i = 0; i < schemas.size(); i++) {
        statement.execute("update %s.store set id = '%s'".formatted(schemas.get(i), ids.get(i)));
      }
    }
  }

  /** Creates it with the migrated tables of these schemas. */
  public static Database create(Scheduler scheduler, List<String> schemas) {
    List<UUID> ids = schemas.stream().map(_ -> UUID.randomUUID()).toList();
    return really(() -> new Database(scheduler, schemas, ids));
  }

  /** Copies all committed rows. No virtual time passes. */
  public Copy copy() {
    Copy copy = new Copy("copy_" + copies++);
    forEachTable(
        "create schema " + copy.schema(),
        "create table %s.\"$SCHEMA.$TABLE\" as table $SCHEMA.$TABLE".formatted(copy.schema()));
    return copy;
  }

  /** Replaces all rows, as another server with that copy would. No session may be open. */
  public void replaceBy(Copy copy) {
    forEachTable(
        // The triggers have run already.
        "set local session_replication_role = replica",
        ("truncate $SCHEMA.$TABLE; insert into $SCHEMA.$TABLE overriding system value"
                + " select * from %s.\"$SCHEMA.$TABLE\"")
            .formatted(copy.schema()));
  }

  private void forEachTable(String first, String each) {
    really(() -> {
      StringBuilder script = new StringBuilder(first);
      try (Statement statement = own.createStatement()) {
        try (ResultSet tables =
            statement.executeQuery("select schemaname, tablename from pg_tables")) {
          while (tables.next()) {
            if (schemas.contains(tables.getString(1))) {
              script
                  .append("; ")
                  .append(
                      each.replace("$SCHEMA", tables.getString(1))
                          .replace("$TABLE", tables.getString(2)));
            }
          }
        }
        return statement.execute("begin; " + script + "; commit");
      }
    });
  }

  /** Runs a call of the real server. No virtual time passes. */
  static <T> T really(Callable<T> call) {
    try {
      return Scheduler.unsimulated(call);
    } catch (Exception e) {
      throw new IllegalStateException("the simulation's PostgreSQL failed", e);
    }
  }

  String name() {
    return name;
  }

  int port() {
    return server.port();
  }

  void tellTime() throws SQLException {
    long now = scheduler.now().toEpochMilli();
    if (now != millis) {
      millis = now;
      setClock.setLong(1, now);
      setClock.execute();
    }
  }

  /** Whether a session waits for a lock of another one. */
  boolean isBlocked(int backend) throws SQLException {
    try (Statement statement = own.createStatement();
        ResultSet row =
            statement.executeQuery("select cardinality(pg_blocking_pids(" + backend + ")) > 0")) {
      row.next();
      return row.getBoolean(1);
    }
  }

  @Override
  public void close() {
    really(() -> {
      own.close();
      server.drop(name);
      return null;
    });
  }
}

package io.clusterapi.simulation.postgres;

import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.PostgresSettings;
import io.clusterapi.loop.persistence.migration.Migration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The one PostgreSQL of this JVM. Its methods must run outside the simulation. */
final class Server {
  static final String USER = "capi";

  private static final List<String> CLOCK_FUNCTIONS =
      List.of("clock_timestamp", "now", "statement_timestamp", "transaction_timestamp");

  /** Replaces one clock function. Keywords such as {@code current_timestamp} cannot be replaced. */
  private static final String VIRTUAL_CLOCK =
      """
      alter function pg_catalog.NAME() rename to real_NAME;
      create function pg_catalog.NAME() returns timestamptz language sql
        return to_timestamp(pg_sequence_last_value('public.virtual_millis') / 1000.0)
      """;

  private static Server instance;

  private final EmbeddedPostgres process;
  private final Map<List<String>, String> templates = new HashMap<>();
  private int databases;

  private Server() throws IOException, SQLException {
    Path folder = Files.createTempDirectory("capi-simulation-");
    process = EmbeddedPostgres.start(PostgresSettings.in(folder).withDurable(false));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> end(folder), "stop-postgres"));
    try (Connection connection = connect(USER);
        Statement statement = connection.createStatement()) {
      // Each crash brings new connections, and a password costs more than the rest of a login.
      try (var row = statement.executeQuery("show hba_file")) {
        row.next();
        Files.writeString(Path.of(row.getString(1)), "host all all 127.0.0.1/32 trust\n");
      }
      // New statistics would change the plans, and so the order of rows, at real times.
      statement.execute("alter system set autovacuum = off");
      statement.execute("select pg_reload_conf()");
    }
  }

  static synchronized Server get() throws IOException, SQLException {
    if (instance == null) {
      instance = new Server();
    }
    return instance;
  }

  int port() {
    return process.port();
  }

  Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:%d/%s?sslmode=disable".formatted(port(), database),
        USER,
        USER);
  }

  /** Creates a database with the migrated tables of these schemas, and returns its name. */
  String create(List<String> schemas) throws SQLException {
    if (!templates.containsKey(schemas)) {
      templates.put(schemas, createTemplate(schemas));
    }
    return copy(templates.get(schemas));
  }

  void drop(String database) throws SQLException {
    execute(USER, "drop database " + database + " with (force)");
  }

  private String createTemplate(List<String> schemas) throws SQLException {
    String template = copy("template0");
    execute(
        template,
        "create sequence public.virtual_millis; select setval('public.virtual_millis', 1)");
    for (String function : CLOCK_FUNCTIONS) {
      execute(template, VIRTUAL_CLOCK.replace("NAME", function));
    }
    String url = "postgresql://127.0.0.1:%d/%s".formatted(port(), template);
    schemas.forEach(schema -> new Migration(url, USER, USER, schema).apply());
    return template;
  }

  private String copy(String template) throws SQLException {
    String name = "simulation_" + databases++;
    execute(USER, "create database %s template %s strategy file_copy".formatted(name, template));
    return name;
  }

  private void execute(String database, String statements) throws SQLException {
    try (Connection connection = connect(database);
        Statement statement = connection.createStatement()) {
      statement.execute(statements);
    }
  }

  private void end(Path folder) {
    process.kill();
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + folder, e);
    }
  }
}

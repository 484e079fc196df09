package io.clusterapi.loop.persistence.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.PostgresSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tables that the first released build wrote, opened by this one. */
class ReleasedTablesTest {
  private static final Path STATE =
      Path.of(System.getProperty("capi.root", "../.."))
          .resolve(System.getProperty("capi.e2e.released", "../shared/released"))
          .resolve("68afe62/state.tar.xz");

  @Test
  void migrationsKeepEveryRow(@TempDir Path folder) throws Exception {
    assumeTrue(Files.isRegularFile(STATE), "the released state is not beside the checkout");
    Process unpacked =
        new ProcessBuilder(
                "tar",
                "-xJf",
                STATE.toAbsolutePath().toString(),
                "-C",
                folder.toString(),
                ".local/data/postgres",
                ".local/secrets/postgres-password")
            .inheritIO()
            .start();
    assertThat(unpacked.waitFor()).isZero();
    String password = Files.readString(folder.resolve(".local/secrets/postgres-password")).strip();
    EmbeddedPostgres postgres =
        EmbeddedPostgres.start(
            PostgresSettings.in(folder.resolve(".local/data/postgres"))
                .with(next -> next.password(password).durable(false)));
    // DriverManager may have found its drivers in the class loader of a Quarkus test.
    Class.forName("org.postgresql.Driver");
    try (Connection connection =
        DriverManager.getConnection(
            postgres.reactiveUrl().replace("postgresql:", "jdbc:postgresql:"), "capi", password)) {
      List<String> schemas =
          texts(connection, "select schemaname from pg_tables where tablename = 'resource'");
      assertThat(schemas).hasSizeGreaterThan(3);
      for (String schema : schemas) {
        List<String> before = rows(connection, schema);
        new Migration(postgres.reactiveUrl(), "capi", password, schema).run();
        assertThat(rows(connection, schema)).as(schema).isEqualTo(before);
        assertThat(texts(connection, "select term::text from %s.leadership".formatted(schema)))
            .containsExactly("0");
        assertThat(
                texts(connection, "select feature_level from %s.compatibility".formatted(schema)))
            .containsExactly("5");
      }
    } finally {
      postgres.kill();
    }
  }

  private static List<String> rows(Connection connection, String schema) throws Exception {
    return texts(
        connection,
        "select uid || revision || md5(object) from %s.resource order by uid".formatted(schema));
  }

  private static List<String> texts(Connection connection, String query) throws Exception {
    List<String> all = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(query)) {
      while (found.next()) {
        all.add(found.getString(1));
      }
    }
    return all;
  }
}

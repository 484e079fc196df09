package io.clusterapi.loop.database;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.DatabaseTls;
import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.PostgresSettings;
import io.clusterapi.embedded.test.EmbeddedServers;
import io.clusterapi.embedded.test.TestAuthority;
import io.clusterapi.loop.persistence.migration.Migration;
import io.clusterapi.model.feature.Builds;
import io.clusterapi.schemas.WrongSetting;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a service is told at its start by a database that wants TLS and a client certificate. */
class DatabaseTest {
  @TempDir private static Path folder;

  private static EmbeddedPostgres postgres;
  private static Map<String, String> right;

  @BeforeAll
  static void start() {
    TestAuthority authority = TestAuthority.in(folder, "authority");
    TestAuthority.Identity server = authority.issue("server", "127.0.0.1");
    TestAuthority.Identity client = authority.issue("capi");
    postgres =
        EmbeddedPostgres.start(
            PostgresSettings.in(folder.resolve("postgres"))
                .with(next ->
                    next.durable(false)
                        .tls(
                            new DatabaseTls(
                                server.certificate(), server.key(), authority.certificate()))));
    right =
        Map.of(
            "url",
            postgres.reactiveUrl(),
            "username",
            "capi",
            "password",
            "capi",
            "tls.mode",
            "verify-full",
            "tls.ca",
            authority.certificate().toString(),
            "tls.certificate",
            client.certificate().toString(),
            "tls.key",
            client.key().toString());
  }

  @AfterAll
  static void stop() {
    postgres.kill();
  }

  @Test
  void everyModeThatEncryptsIsTaken() {
    for (String mode : new String[] {"prefer", "require", "verify-ca", "verify-full"}) {
      assertThatCode(() -> database(Map.of("tls.mode", mode)).check())
          .as(mode)
          .doesNotThrowAnyException();
    }
  }

  @Test
  void parametersOfTheUrlAreThoseOfOtherClients() {
    String url =
        "%s?sslmode=verify-full&sslrootcert=%s&sslcert=%s&sslkey=%s&application_name=mine"
            .formatted(
                right.get("url"),
                right.get("tls.ca"),
                right.get("tls.certificate"),
                right.get("tls.key"));

    assertThatCode(() ->
            new Database(key ->
                Optional.ofNullable(
                    Map.of(
                            "capi.postgres.url",
                            url,
                            "capi.postgres.username",
                            "capi",
                            "capi.postgres.password",
                            "capi")
                        .get(key)))
                .check())
        .doesNotThrowAnyException();
    refused(Map.of("url", right.get("url") + "?colour=blue"), "Remove the parameter");
  }

  @Test
  void aWrongSettingIsNamed() {
    TestAuthority other = TestAuthority.in(folder, "other");
    TestAuthority.Identity stranger = other.issue("stranger");

    refused(Map.of("password", "wrong"), "Check capi.postgres.username");
    refused(Map.of("tls.ca", other.certificate().toString()), "Set capi.postgres.tls.ca");
    refused(
        Map.of("url", right.get("url").replace("127.0.0.1", "localhost")),
        "Use one of the certificate's names in capi.postgres.url");
    refused(Map.of("tls.certificate", "", "tls.key", ""), "Set capi.postgres.tls.certificate");
    refused(
        Map.of(
            "tls.certificate",
            stranger.certificate().toString(),
            "tls.key",
            stranger.key().toString()),
        "rejects the client certificate in capi.postgres.tls.certificate");
    refused(
        Map.of("tls.mode", "disable", "tls.ca", "", "tls.certificate", "", "tls.key", ""),
        "capi.postgres.tls.mode, which is disable");
    refused(Map.of("url", right.get("url") + "x"), "no database with the name given");
  }

  @Test
  void aServiceDoesNotWaitForAWrongSetting() {
    Database wrong = database(Map.of("password", "wrong"));

    assertThatThrownBy(() -> wrong.retryWhileAway(wrong::check)).isInstanceOf(WrongSetting.class);
    assertThatThrownBy(() -> database(Map.of("call-timeout", "soon")))
        .hasMessageContaining("capi.postgres.call-timeout is soon");
  }

  @Test
  void aServerWithoutTlsIsNotTakenForOneWithIt() {
    EmbeddedServers.Addresses plain = EmbeddedServers.addresses();
    Map<String, String> open =
        Map.of("url", plain.reactiveUrl(), "tls.ca", "", "tls.certificate", "", "tls.key", "");
    Map<String, String> required = new HashMap<>(open);
    required.put("tls.mode", "require");
    Map<String, String> preferred = new HashMap<>(open);
    preferred.put("tls.mode", "prefer");

    refused(required, "does not support TLS, which capi.postgres.tls.mode=require requires");
    assertThatCode(() -> database(preferred).check()).doesNotThrowAnyException();
  }

  @Test
  void byDefaultOnlyAVerifiedServerGetsThePassword() {
    Map<String, String> unverified = new HashMap<>(Map.of("tls.mode", "", "tls.ca", ""));
    refused(unverified, "Set capi.postgres.tls.ca");
    refused(unverified, "set capi.postgres.tls.mode to require");

    unverified.put("url", EmbeddedServers.addresses().reactiveUrl());
    refused(unverified, "set capi.postgres.tls.mode to disable");

    assertThatCode(() -> database(Map.of("tls.mode", "")).check()).doesNotThrowAnyException();
    assertThatCode(() -> database(Map.of("tls.mode", "require", "tls.ca", "")).check())
        .doesNotThrowAnyException();
  }

  @Test
  void aProgramRunsOnNewerTablesUntilAMigrationRulesItOut() throws Exception {
    Database database = database(Map.of("schema", "newer"));
    new Migration(database).run();
    try (Connection connection = database.jdbc().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "insert into newer.flyway_schema_history select 1000, '999', 'later', type, 'V999__later.sql', 1, installed_by, installed_on, 1, true from newer.flyway_schema_history where version = '1'");
      assertThatCode(() -> new Migration(database).run()).doesNotThrowAnyException();

      statement.execute("update newer.compatibility set oldest_build = 998");
    }

    assertThatThrownBy(() -> new Migration(database).run())
        .isInstanceOf(WrongSetting.class)
        .hasMessageContaining("schema newer (capi.postgres.schema) are at version 999")
        .hasMessageContaining("Start the newer release again");
  }

  @Test
  void noTableIsMigratedWhileAnOlderProcessOfAnyServiceRuns() throws Exception {
    Database database = database(Map.of("schema", "beside"));
    Migration migration = new Migration(database);
    try (Connection released = database.jdbc().getConnection();
        Statement statement = released.createStatement()) {
      statement.execute("create schema old_svc; create table old_svc.inbox (id text)");
      assertThatCode(migration::refuseOlderProcesses).doesNotThrowAnyException();

      String mark = "select pg_advisory_lock_shared(hashtext('capi %s of old_svc'), %d)";
      for (String sign :
          new String[] {
            "select pg_advisory_lock(hashtextextended('capi leader of old_svc', 0))",
            "set application_name = 'vertx-pg-client'",
            "create table old_svc.compatibility (); " + mark.formatted("level", 5),
            mark.formatted("build", Builds.OLDEST_PEER - 1)
          }) {
        statement.execute("select pg_advisory_unlock_all(); " + sign);
        assertThatThrownBy(migration::apply)
            .as(sign)
            .isInstanceOf(WrongSetting.class)
            .hasMessageContaining("still running (old-svc)")
            .hasMessageContaining("scale the Deployments in capi-system to 0")
            .hasMessageContaining("systemctl stop capi.target");
      }
      assertThatThrownBy(() -> statement.execute("table beside.flyway_schema_history"))
          .hasMessageContaining("does not exist");

      statement.execute("select pg_advisory_unlock_all(); " + BuildMarks.mark("old_svc"));
      assertThatCode(migration::apply).doesNotThrowAnyException();
      statement.execute("drop schema old_svc cascade");
    }
  }

  private static void refused(Map<String, String> wrong, String message) {
    assertThatThrownBy(() -> database(wrong).check())
        .isInstanceOf(WrongSetting.class)
        .hasMessageContaining(message);
  }

  private static Database database(Map<String, String> changes) {
    Map<String, String> settings = new HashMap<>(right);
    settings.putAll(changes);
    return new Database(
        key -> Optional.ofNullable(settings.get(key.substring("capi.postgres.".length()))));
  }
}

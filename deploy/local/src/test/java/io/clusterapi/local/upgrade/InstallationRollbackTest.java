package io.clusterapi.local.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.DataFormat;
import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.PostgresSettings;
import io.clusterapi.local.Component;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Release;
import io.clusterapi.local.install.ScriptedHost;
import io.clusterapi.local.server.ReleaseFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstallationRollbackTest {
  private static final class PowerCut extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  @TempDir Path directory;
  private InstallLayout layout;
  private int commandsLeft;

  @Test
  void aRestoreThatIsCutAtAnyCommandNeverStartsAReleaseOnTheWrongData() throws IOException {
    int cuts = 0;
    while (true) {
      Installation installation = upgraded(directory.toRealPath().resolve("server-" + cuts));
      InstallationRollback rollback =
          new InstallationRollback(installation, true, true, false, _ -> {});
      commandsLeft = cuts;
      try {
        rollback.run();
        break;
      } catch (PowerCut _) {
        cuts++;
      }
      if (catchThrowable(() -> UpgradeRecord.requireNoOpenRestore(layout)) == null) {
        assertDataIsOf(installation.currentRelease().orElseThrow().name());
      }

      rollback.run();

      assertThat(installation.currentRelease().map(Release::name)).contains("old");
      assertDataIsOf("old");
      assertThat(layout.state().root().resolve("rolled-back/postgres/rows")).hasContent("new");
      assertThat(UpgradeRecord.read(layout)).isEmpty();
    }
    assertThat(cuts).isGreaterThan(5);
  }

  @Test
  void anUpgradeThatNeverSwitchedRestoresNoOlderCopy() throws IOException {
    Installation installation = upgraded(directory.toRealPath());
    new UpgradeRecord("new", true, UpgradeRecord.Phase.UPGRADING).write(installation);
    assertThatThrownBy(
            new InstallationUpgrade(
                    installation, installation.currentRelease().orElseThrow(), List.of(), _ -> {})
                ::plan)
        .hasMessageContaining("the release from before that upgrade");

    new InstallationRollback(installation, true, true, false, _ -> {}).run();

    assertDataIsOf("new");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReleaseThatCannotReadTheDataNeedsItsCopy(boolean force) throws IOException {
    Installation installation = upgraded(directory.toRealPath());

    assertRefused(installation, force, "sudo capi upgrade rollback --restore-data");
    assertDataIsOf("new");
  }

  @Test
  void withAnExternalDatabaseARollbackWaitsForTheEarlierTables() throws Exception {
    Installation installation = upgraded(directory.toRealPath());
    try (EmbeddedPostgres server =
            EmbeddedPostgres.start(
                PostgresSettings.in(directory.resolve("own")).withDurable(false));
        Connection database =
            DriverManager.getConnection("jdbc:" + server.reactiveUrl(), "capi", "capi");
        Statement statement = database.createStatement()) {
      statement.execute(
          """
          create schema machine_svc;
          set search_path to machine_svc;
          create table resource (uid text, kind text, namespace text, name text);
          create table flyway_schema_history (installed_rank int, version text, description text, success bool);
          insert into flyway_schema_history values (1, '1', 'first', true), (2, '2', 'second', true);
          """);
      Path password = Files.writeString(directory.resolve("password"), "wrong");
      StateFolder.writePrivately(
          layout.appliedSettings(),
          "capi.postgres.url=%s?sslmode=disable\ncapi.postgres.password-file=%s\n"
              .formatted(server.reactiveUrl(), password));
      assertRefused(installation, false, "add --force if you have restored");
      Files.writeString(password, "capi");
      assertRefused(installation, false, "restore PostgreSQL and Kafka");
      assertRefused(installation, true, "restore PostgreSQL and Kafka");

      statement.execute("delete from flyway_schema_history where version = '2'");
      new InstallationRollback(installation, false, false, false, _ -> {}).run();

      assertThat(installation.currentRelease().map(Release::name)).contains("old");
    }
  }

  private static void assertRefused(Installation installation, boolean force, String advice) {
    assertThatThrownBy(new InstallationRollback(installation, false, force, false, _ -> {})::run)
        .isInstanceOfSatisfying(
            Failure.class,
            failure ->
                assertThat(failure.text()).contains("old cannot read the upgraded data", advice));
    assertThat(installation.currentRelease().map(Release::name)).contains("new");
  }

  private Installation upgraded(Path root) throws IOException {
    commandsLeft = -1;
    layout = new InstallLayout(root);
    Installation installation = new Installation(layout, new ScriptedHost(this::execute));
    StateFolder.writePrivately(layout.appliedSettings(), "");
    Files.createDirectories(layout.releases().resolve("old"));
    Files.createSymbolicLink(
        layout.current(), Files.createDirectories(layout.releases().resolve("new")));
    writeFormat("old", new DataFormat(List.of("V1 first"), "", 5, 1));
    writeFormat("new", new DataFormat(List.of("V1 first", "V2 second"), "", 5, 2));
    writeData("old");
    new Backup(layout.state())
        .make(
            new Backup.Contents(
                "2",
                ReleaseFormat.read(layout.current()),
                new StoredData(Map.of(), Map.of(), 1),
                false));
    writeData("new");
    new UpgradeRecord("old", true, UpgradeRecord.Phase.UPGRADED).write(installation);
    return installation;
  }

  private void writeFormat(String release, DataFormat format) throws IOException {
    new ObjectMapper()
        .writeValue(layout.releases().resolve(release).resolve("format.json").toFile(), format);
  }

  private void execute(List<String> command) {
    if (commandsLeft-- == 0) {
      throw new PowerCut();
    }
    if (command.contains("restore-data")) {
      try {
        new Backup(layout.state()).restore();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void writeData(String release) {
    dataFiles().forEach(file -> StateFolder.writePrivately(file, release));
  }

  private void assertDataIsOf(String release) {
    dataFiles().forEach(file -> assertThat(file).hasContent(release));
  }

  private Stream<Path> dataFiles() {
    return Stream.of(Component.KAFKA, Component.POSTGRES)
        .map(server -> layout.state().data(server).resolve("rows"));
  }
}

package io.clusterapi.local.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.move.BackupSummary;
import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.KafkaSettings;
import io.clusterapi.embedded.Ports;
import io.clusterapi.embedded.PostgresSettings;
import io.clusterapi.local.Component;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.ServiceNetwork;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.InstallPlan;
import io.clusterapi.local.install.InstallPlanner;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Release;
import io.clusterapi.local.install.ScriptedHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of two servers, with a real PostgreSQL and Kafka and without services. */
@Tag("ci")
class ServerJoinTest {
  @TempDir Path directory;
  private final List<String> said = new ArrayList<>();

  @Test
  void aServerJoinsOnlyWithTheInstallationsKeys() throws IOException {
    try (EmbeddedPostgres postgres =
            EmbeddedPostgres.start(
                PostgresSettings.in(directory.resolve("postgres")).withDurable(false));
        EmbeddedKafka kafka = EmbeddedKafka.start(KafkaSettings.in(directory.resolve("kafka")))) {
      Map<String, String> settings =
          new TreeMap<>(
              Map.of(
                  "capi.postgres.url",
                  postgres.reactiveUrl() + "?sslmode=disable",
                  "capi.postgres.password",
                  "capi",
                  "capi.kafka.bootstrap-servers",
                  "127.0.0.1:" + kafka.port(),
                  "capi.local.cloud",
                  "real",
                  ServiceNetwork.ADDRESS,
                  "127.0.0.1"));
      Component.services()
          .forEach(service -> settings.put(service.portSetting(), Integer.toString(Ports.free())));
      Installation one = server("one");
      Installation two = server("two");
      install(plan(one, settings));
      try (ExternalDatabase database = new ExternalDatabase(one.options());
          ExternalDatabase other = new ExternalDatabase(one.options())) {
        database.query("create schema controlplane_svc create table resource ()");
        assertThat(new MemberTable(database).hasRunningServices()).isFalse();
        new MemberTable(database).lockForUpgrade();
        assertThatThrownBy(new MemberTable(other)::lockForUpgrade)
            .hasMessageContaining("Another server");
      }
      assertThatThrownBy(() -> plan(two, settings))
          .hasMessageContaining("this server does not have its keys");
      BackupSummary backup =
          new BackupSummary(directory, "id", Clusterctl.version(), Set.of(), Optional.empty());
      assertThatThrownBy(() ->
              new ServerRestore(two, List.of(), said::add)
                  .prepare(release(two), backup, settings, ServerRestore.Mode.RESTORE))
          .hasMessageContaining("The database at capi.postgres.url is not empty");
      Path file = directory.resolve("capi.join");
      String key = new ServerJoin(one, List.of(), said::add).invite(file);
      assertThatThrownBy(() ->
              new ServerJoin(two, List.of(new MemberSetup(two.layout())), said::add)
                  .prepare(release(two), file, key, "127.0.0.2"))
          .hasMessageContaining("network interface");
      assertThat(two.layout().configuration()).doesNotExist();

      ServerJoin join = new ServerJoin(two, List.of(new StorageChecks()), said::add);
      install(join.prepare(release(two), file, key, "127.0.0.2"));

      assertThat(two.layout().state().secretsKey())
          .hasSameTextualContentAs(one.layout().state().secretsKey());
      assertThat(SharedKeys.staging(two.layout())).doesNotExist();
      assertThat(list(one)).contains("127.0.0.2").doesNotContain("different values");
      StateFolder.writePrivately(two.layout().state().apiTokens(), "another,ci,ci");
      assertThat(list(two))
          .contains("and this server have different values for secrets/api-tokens.csv.");
      assertThatThrownBy(() -> join.prepare(release(two), file, key, "127.0.0.2"))
          .hasMessageContaining("keys differ");
      new Membership(one, said::add).remove("127.0.0.2");
      assertThat(list(one)).doesNotContain("127.0.0.2");

      assertThatThrownBy(() -> list(two)).hasMessageContaining("127.0.0.2 was removed");
      assertThat(list(one)).doesNotContain("127.0.0.2");
      assertThat(new Membership(two, said::add).findRemoval()).isPresent();
      assertThat(new Membership(one, said::add).findRemoval()).isEmpty();

      Files.delete(two.layout().state().apiTokens());
      install(join.prepare(release(two), file, key, "127.0.0.2"));
      assertThat(new Membership(two, said::add).findRemoval()).isEmpty();
      assertThat(list(one)).contains("127.0.0.2");
    }
  }

  private String list(Installation server) {
    said.clear();
    new Membership(server, said::add).show();
    return String.join("\n", said);
  }

  private InstallPlan plan(Installation server, Map<String, String> settings) {
    return new InstallPlanner(server, List.of(new StorageChecks()), said::add)
        .plan(release(server), settings, Optional.empty());
  }

  private static void install(InstallPlan plan) {
    StateFolder.writePrivately(plan.layout().appliedSettings(), plan.settings().text());
    new ReleaseFormat().configure(plan);
    plan.installation().activate(plan.release());
    MemberSetup setup = new MemberSetup(plan.layout());
    setup.configure(plan);
    setup.prepareState(plan.options());
    new ManagementPki(plan.options().state()).ensure(plan.options(), Instant.now());
    setup.started(plan);
  }

  private static Release release(Installation server) {
    return new Release(server.layout().systemPackage(), Clusterctl.version() + "-abc");
  }

  private Installation server(String name) throws IOException {
    return new Installation(
        new InstallLayout(Files.createDirectory(directory.resolve(name)).toRealPath()),
        new ScriptedHost(_ -> {}));
  }
}

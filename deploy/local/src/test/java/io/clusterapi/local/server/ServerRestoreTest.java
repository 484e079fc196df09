package io.clusterapi.local.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.archive.InstallationFiles;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.move.BackupSummary;
import io.clusterapi.local.Component;
import io.clusterapi.local.ServiceNetwork;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.InstallPlan;
import io.clusterapi.local.install.InstallPlanner;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Release;
import io.clusterapi.local.install.ScriptedHost;
import io.clusterapi.local.install.SettingChecks;
import io.clusterapi.local.install.SystemFiles;
import io.clusterapi.local.install.Systemd;
import io.clusterapi.local.server.ServerRestore.Mode;
import io.clusterapi.model.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server's files are backed up, the server is erased, and the backup is unpacked. */
class ServerRestoreTest {
  @TempDir Path root;
  private final List<String> said = new ArrayList<>();
  private InstallLayout layout;
  private Installation server;
  private InstallationFiles saved;
  private Path roles;

  @BeforeEach
  void backUpAndErase() throws IOException {
    root = root.toRealPath();
    layout = new InstallLayout(root);
    server = new Installation(layout, new ScriptedHost(_ -> {}));
    roles = root.resolve("srv/roles");
    write(roles, "roles");
    write(layout.configuration().resolve("oidc/ca.crt"), "company CA");
    write(layout.configuration().resolve("unnamed"), "");
    write(layout.backupPassphrase(), "correct horse battery");
    write(layout.settings(), "capi.log.level=unapplied");
    write(
        layout.appliedSettings(),
        "# Production",
        "capi.local.cloud=real",
        "capi.local.providers=azure",
        "capi.log.level=WARN",
        ServiceNetwork.ADDRESS + "=127.0.0.2",
        "capi.gateway.roles-file=" + roles,
        "capi.oidc.ca-file=" + layout.configuration().resolve("oidc/ca.crt"));
    write(layout.appliedEnvironment(), "AWS_ACCESS_KEY_ID=\"old\"", "NO_PROXY=\"a\\$b\"");
    SharedKeys.FILES.forEach(name -> write(layout.state().root().resolve(name), "old " + name));
    saved = new ServerFiles(server).readForBackup(said::add);
    SystemFiles.list(root).forEach(server.files()::delete);
  }

  @Test
  void theAppliedSettingsTheirFilesAndTheKeysComeBack() {
    InstallPlan plan = prepare(backup("a"), Map.of());
    new SharedKeys(layout.staging()).copyMissingTo(layout.state());

    assertThat(plan.settings().text()).startsWith("# Production").contains("capi.log.level=WARN");
    assertThat(plan.setting(ServiceNetwork.ADDRESS)).isEmpty();
    assertThat(plan.setting(InstallPlanner.PROVIDERS)).contains("aws,azure");
    assertThat(plan.environment().variables()).containsEntry("NO_PROXY", "a$b");
    assertThat(layout.configuration().resolve("oidc/ca.crt")).hasContent("company CA");
    assertThat(layout.backupPassphrase()).hasContent("correct horse battery");
    assertThat(layout.configuration().resolve("unnamed")).doesNotExist();
    SharedKeys.FILES.forEach(
        name -> assertThat(layout.state().root().resolve(name)).hasContent("old " + name));
  }

  @Test
  void nothingIsWrittenOutsideTheConfiguration() {
    saved.contents().put(layout.configuration() + "/../cron.d/job", "job".getBytes(UTF_8));

    InstallPlan plan = prepare(backup("a"), Map.of());

    assertThat(Path.of(plan.setting("capi.gateway.roles-file").orElseThrow()))
        .startsWith(layout.configuration())
        .hasContent("roles");
    assertThat(SystemFiles.list(root)).containsExactly(root.resolve("etc"));
    assertThat(SystemFiles.list(root.resolve("etc"))).containsExactly(layout.configuration());
  }

  @Test
  void whatTheOperatorHasPreparedTakesPrecedence() {
    write(layout.settings(), "capi.log.level=DEBUG");
    write(layout.environment(), "AWS_ACCESS_KEY_ID=new");
    write(layout.configuration().resolve("oidc/ca.crt"), "new CA");
    write(roles, "new roles");

    InstallPlan plan = prepare(backup("a"), Map.of("capi.backup.keep", "3"));

    assertThat(plan.settings().values())
        .containsEntry("capi.log.level", "DEBUG")
        .containsEntry("capi.backup.keep", "3")
        .containsEntry("capi.local.cloud", "real")
        .containsEntry("capi.gateway.roles-file", roles.toString());
    assertThat(plan.environment().variables())
        .isEqualTo(Map.of("AWS_ACCESS_KEY_ID", "new", "NO_PROXY", "a$b"));
    assertThat(layout.configuration().resolve("oidc/ca.crt")).hasContent("new CA");
    assertThat(said).filteredOn(line -> line.contains("keeps its own")).hasSize(4);
  }

  @Test
  void aFailedCheckAndADryRunLeaveEveryFileAsItWas() throws IOException {
    write(layout.settings(), "capi.log.level=DEBUG");
    write(layout.environment(), "HTTPS_PROXY=http://proxy.example.com");
    Map<Path, String> before = listFiles();

    assertThatThrownBy(() -> prepare(backup("a"), Map.of("capi.log.levle", "INFO")))
        .hasMessageContaining("There is no setting");
    assertThat(listFiles()).isEqualTo(before);
    restore().prepare(release(), backup("a"), Map.of(), Mode.DRY_RUN);
    assertThat(listFiles()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"units", "data", "keys"})
  void aServerInUseIsNotChanged(String evidence) throws IOException {
    write(
        switch (evidence) {
          case "units" -> layout.units().resolve(Systemd.TARGET);
          case "data" -> layout.state().data(Component.POSTGRES).resolve("PG_VERSION");
          default -> layout.state().secretsKey();
        },
        "its own");
    Map<Path, String> before = listFiles();

    assertThatThrownBy(() -> prepare(backup("a"), Map.of())).hasMessageContaining("already has");
    assertThat(listFiles()).isEqualTo(before);
  }

  @Test
  void anInterruptedRestoreContinuesOnlyWithTheSameBackup() {
    InstallPlan first = prepare(backup("a"), Map.of());
    write(layout.units().resolve(Systemd.TARGET), "");
    write(layout.state().data(Component.POSTGRES).resolve("PG_VERSION"), "17");
    RestoreRecord record = new RestoreRecord(server);

    assertThat(record.findUnfinished().orElseThrow().text()).contains("--restore /a.capi");
    assertThatThrownBy(() -> prepare(backup("b"), Map.of()))
        .hasMessageContaining("a different backup");
    assertThat(prepare(backup("a"), Map.of()).settings()).isEqualTo(first.settings());

    restore().finish();
    server.files().delete(layout.staging());
    prepare(backup("a"), Map.of());

    assertThat(record.isOpen()).isFalse();
    assertThat(layout.staging()).as("keys that may have been replaced since").doesNotExist();
    assertThatThrownBy(() -> prepare(backup("b"), Map.of())).hasMessageContaining("already has");
  }

  @Test
  void noAdviceTurnsADrillIntoARestore() {
    restore().prepare(release(), backup("a"), Map.of(), Mode.DRILL);

    assertThat(new RestoreRecord(server).findUnfinished().orElseThrow().text())
        .contains("drill")
        .doesNotContain("--restore");
  }

  @Test
  void aBackupWithoutSettingsNeedsItsCloudsAndBringsItsProviders() {
    BackupSummary old =
        new BackupSummary(
            Path.of("/old.capi"), "a", "0.7.0", Set.of(Owner.provider("maas")), Optional.empty());

    assertThatThrownBy(() -> prepare(old, Map.of())).hasMessageContaining("real or simulated");
    assertThat(root).isEmptyDirectory();
    assertThat(prepare(old, Map.of(InstallPlanner.CLOUD, "real")).setting(InstallPlanner.PROVIDERS))
        .contains("maas");
    assertThat(said).anyMatch(line -> line.contains("Kubeconfigs and tokens"));
  }

  @Test
  void otherCloudsAndAnOlderPackageAreRejected() {
    BackupSummary newer =
        new BackupSummary(Path.of("/a.capi"), "a", "99.0.0", Set.of(), Optional.of(saved));

    assertThatThrownBy(() -> prepare(newer, Map.of())).hasMessageContaining("version 99.0.0");
    assertThatThrownBy(() -> prepare(backup("a"), Map.of(InstallPlanner.CLOUD, "sim")))
        .hasMessageContaining("was taken with real");
    assertThat(root).isEmptyDirectory();
  }

  private BackupSummary backup(String id) {
    return new BackupSummary(
        Path.of("/" + id + ".capi"),
        id,
        Clusterctl.version(),
        Set.of(Owner.CLUSTER, Owner.provider("aws")),
        Optional.of(saved));
  }

  private InstallPlan prepare(BackupSummary backup, Map<String, String> flags) {
    return restore().prepare(release(), backup, flags, Mode.RESTORE);
  }

  private ServerRestore restore() {
    return new ServerRestore(server, List.of(new SettingChecks()), said::add);
  }

  private Release release() {
    return new Release(layout.systemPackage(), Clusterctl.version() + "-abc");
  }

  private Map<Path, String> listFiles() throws IOException {
    Map<Path, String> texts = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.toList()) {
        texts.put(path, Files.isDirectory(path) ? "" : Files.readString(path));
      }
    }
    return texts;
  }

  private static void write(Path file, String... lines) {
    StateFolder.writePrivately(file, String.join("\n", lines) + "\n");
  }
}

package io.clusterapi.local.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterapi.clusterctl.install.DataFormat;
import io.clusterapi.local.Component;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Release;
import io.clusterapi.local.install.ScriptedHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
          new InstallationRollback(installation, true, true, false, line -> {});
      commandsLeft = cuts;
      try {
        rollback.run();
        break;
      } catch (PowerCut expected) {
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
                    installation,
                    installation.currentRelease().orElseThrow(),
                    List.of(),
                    line -> {})
                ::plan)
        .hasMessageContaining("the release from before that upgrade");

    new InstallationRollback(installation, true, true, false, line -> {}).run();

    assertDataIsOf("new");
  }

  private Installation upgraded(Path root) throws IOException {
    commandsLeft = -1;
    layout = new InstallLayout(root);
    Installation installation = new Installation(layout, new ScriptedHost(this::execute));
    StateFolder.writePrivately(layout.appliedSettings(), "");
    Files.createDirectories(layout.releases().resolve("old"));
    Files.createSymbolicLink(
        layout.current(), Files.createDirectories(layout.releases().resolve("new")));
    writeData("old");
    new Backup(layout.state())
        .make(
            new Backup.Contents(
                "2", new DataFormat(List.of(), ""), new StoredData(Map.of(), Map.of(), 1), false));
    writeData("new");
    new UpgradeRecord("old", true, UpgradeRecord.Phase.UPGRADED).write(installation);
    return installation;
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

package io.clusterapi.local.command;

import static io.clusterapi.local.command.CloudChoice.real;
import static io.clusterapi.local.command.CloudChoice.sim;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.ProcessIdentity;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.Component;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.upgrade.CloudOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredCloudChoiceTest {
  private final List<CloudOwner> owners = new ArrayList<>();
  private StateFolder state;
  private StoredCloudChoice clouds;

  @BeforeEach
  void open(@TempDir Path directory) {
    state = new StateFolder(directory);
    clouds = new StoredCloudChoice(state, () -> owners);
  }

  @Test
  void aLaterStartKeepsTheChoiceWithoutAskingTheDatabase() throws IOException {
    assertThat(clouds.forStart(null, null)).isEqualTo(sim);
    clouds.forStart(real, null);

    assertThat(new StoredCloudChoice(state, null).forStart(null, null)).isEqualTo(real);
  }

  @ParameterizedTest
  @CsvSource({"real,sim", "sim,real"})
  void noCommandSwitchesWhileThereAreClusters(CloudChoice first, CloudChoice other)
      throws IOException {
    clouds.forStart(first, null);
    addMachine();

    assertThatThrownBy(() -> clouds.forStart(other, null)).hasMessageContaining("team/shop");
    assertThatThrownBy(() -> clouds.forStart(null, other)).hasMessageContaining("team/shop");
    assertThatThrownBy(() -> clouds.forRestart(other)).hasMessageContaining("team/shop");
    assertThat(clouds.forRestart(null)).isEqualTo(first);
    owners.clear();
    assertThat(clouds.forStart(other, null)).isEqualTo(other);
  }

  @Test
  void aRunningStackKeepsItsCloudsBesideTheSimulatorOfABootstrap() throws IOException {
    clouds.forStart(real, null);
    for (Component component : List.of(Component.GATEWAY, Component.SIMULATOR)) {
      new ProcessRecord(
              component.id(), ProcessIdentity.of(ProcessHandle.current()).orElseThrow(), 1)
          .write(state.record(component));
    }

    assertThatThrownBy(() -> clouds.forStart(sim, null)).hasMessageContaining("running with real");
    assertThat(clouds.forStart(null, null)).isEqualTo(real);
  }

  @Test
  void aRepeatedUpgradeKeepsTheCloudsOfTheStackThatItHasStopped() throws IOException {
    simulate("of a rehearsal");
    addMachine();
    new ProcessRecord(
            "gateway", new ProcessIdentity(ProcessHandle.current().pid(), "started before"), 1)
        .write(state.record(Component.GATEWAY));
    assertThat(clouds.forRestart(null)).isEqualTo(real);

    Files.delete(state.record(Component.GATEWAY));

    assertThat(clouds.forRestart(null)).isEqualTo(real);
  }

  @Test
  void anOlderDirectoryThatNeverHadASimulatorIsReal() throws IOException {
    addMachine();

    assertThatThrownBy(() -> clouds.forStart(null, sim)).hasMessageContaining("in real clouds");
    assertThat(clouds.forStart(null, null)).isEqualTo(real);
  }

  @Test
  void anOlderDirectoryIsSimulatedIfTheLedgerHasItsInstances() throws IOException {
    simulate(addMachine());

    assertThatThrownBy(() -> clouds.forStart(real, null))
        .hasMessageContaining("in simulated clouds");
    assertThat(clouds.forStart(null, null)).isEqualTo(sim);
  }

  @Test
  void aRehearsalDoesNotPassForTheCloudOfAnOlderDirectory() throws IOException {
    simulate(UUID.randomUUID().toString());
    addMachine();

    assertThatThrownBy(() -> clouds.forRestart(null)).hasMessageContaining("does not record");
    assertThatThrownBy(() -> clouds.forRestart(sim)).hasMessageContaining("in real clouds");
    assertThat(clouds.forRestart(real)).isEqualTo(real);
  }

  @Test
  void anOlderDirectoryThatRanOnBothNeedsTheFlagOnce() throws IOException {
    addMachine();
    simulate(addMachine());

    assertThatThrownBy(() -> clouds.forStart(null, sim)).hasMessageContaining("does not record");
    clouds.forStart(real, null);
    assertThat(clouds.forStart(null, null)).isEqualTo(real);
  }

  private String addMachine() {
    String mark = UUID.randomUUID().toString();
    owners.add(new CloudOwner("team/shop", mark, true));
    return mark;
  }

  private void simulate(String mark) throws IOException {
    Files.writeString(
        Files.createDirectories(state.data(Component.SIMULATOR)).resolve("ledger.jsonl"),
        "{\"tags\":{\"agent_name\":\"%s\"}}".formatted(mark));
  }
}

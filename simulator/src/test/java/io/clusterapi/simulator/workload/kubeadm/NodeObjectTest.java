package io.clusterapi.simulator.workload.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.machine.MachineFiles;
import io.clusterapi.simulator.workload.store.Json;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeObjectTest {
  private final Machine windows =
      new Machine(
          "1",
          "azure",
          "azure:///1",
          "win00000A",
          "westeurope",
          "",
          "10.0.0.4",
          Optional.empty(),
          "v1.35.3",
          "Standard_D2s_v3",
          MachineFiles.inMemory(),
          Optional.of("2022"));

  @Test
  void theEleventhHostOfAScaleSetJoinsInLowerCase() {
    assertThat(new NodeObject(windows, Json.object().put("name", windows.hostname()), false).name())
        .isEqualTo("win00000a");
  }

  @Test
  void windowsHasNoUnixSocketAndNoControlPlane() {
    assertThatThrownBy(() ->
            new NodeObject(windows, Json.object().put("criSocket", "unix:///run/c.sock"), false))
        .hasMessageContaining("no container runtime");
    assertThatThrownBy(() -> new NodeObject(windows, Json.object(), true))
        .hasMessageContaining("control plane");
  }
}

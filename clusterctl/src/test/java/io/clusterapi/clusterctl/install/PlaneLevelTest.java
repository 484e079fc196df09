package io.clusterapi.clusterctl.install;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.FakeApi;
import io.clusterapi.model.feature.Features;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlaneLevelTest {
  @Test
  void aTargetBelowTheFirstLevelIsRejected(@TempDir Path folder) {
    try (FakeApi server = new FakeApi()) {
      PlaneLevel target = new PlaneLevel(ApiClient.of(server.kubeconfig(folder)));
      assertThatCode(target::findSwitchedOff).doesNotThrowAnyException();

      server.level = Features.FIRST_LEVEL - 1;
      assertThatThrownBy(target::findSwitchedOff)
          .hasMessageContaining("The target has feature level " + server.level);
    }
  }
}

package io.clusterapi.e2e.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** CI leaves {@link RollingUpgradeTest} out, so this test notices a source that has changed. */
class NextBuildTest {
  @Test
  void theChangesOfTheNextBuildFitTheSources(@TempDir Path folder) throws IOException {
    NextBuild.make(folder);

    assertThat(folder.resolve("classes/io/clusterapi/model/feature/Features.class"))
        .content()
        .contains("MachineNote", "spec.note");
  }
}

package io.clusterapi.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class HealthFilesTest {
  @Test
  void theShippedRulesAreThoseOfTheTable() throws IOException {
    check(HealthFiles.ARGO, HealthFiles.renderArgo());
    check(HealthFiles.FLUX, HealthFiles.renderFlux());
  }

  private static void check(Path file, String wanted) throws IOException {
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(file, wanted);
    }
    assertThat(file)
        .as("run: mvn -pl e2e test -Dtest=HealthFilesTest -Dgolden.write=true")
        .hasContent(wanted);
  }
}

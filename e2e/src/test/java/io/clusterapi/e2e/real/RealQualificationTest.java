package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code qualify} with provider-docker on real nodes. */
@Tag("long")
@Tag("real")
class RealQualificationTest {
  @Test
  void dockerQualifies(@TempDir Path directory) throws IOException {
    Path report = directory.resolve("report.json");
    try (RealCluster plane = new RealCluster("real-qualification-")) {
      plane.startPlane();
      plane.clusterctl(
          0,
          "qualify -i docker --yes --worker-machine-count 1 --timeout 10m --kubernetes-version v1.33.4 --upgrade-to v1.34.3 --report "
              + report);
    }
    assertThat(Mapper.json().readTree(report.toFile()).path("steps").findValuesAsText("result"))
        .hasSize(10)
        .containsOnly("passed");
    assertThat(report)
        .content()
        .contains(
            "Kubernetes v1.33.4 responds", "Kubernetes v1.34.3 responds", "another read the data");
  }
}

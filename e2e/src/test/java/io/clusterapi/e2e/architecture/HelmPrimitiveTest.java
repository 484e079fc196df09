package io.clusterapi.e2e.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.clusterapi.cluster.chart.HelmProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class HelmPrimitiveTest {
  @Test
  void onlyTheGuardStartsHelm() {
    Path classes =
        Path.of(System.getProperty("capi.root", ".."), "services/cluster-svc/target/classes");

    assertThat(
            new ClassFileImporter().importPath(classes).get(HelmProcess.class).getAccessesToSelf())
        .filteredOn(access -> access.getName().equals("run"))
        .map(access -> access.getOriginOwner().getSimpleName())
        .as(
            "the callers of HelmProcess.run; go through GuardedHelm, which asks the uninstall guard")
        .containsOnly("GuardedHelm");
  }
}

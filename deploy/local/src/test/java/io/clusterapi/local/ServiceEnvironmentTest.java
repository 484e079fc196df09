package io.clusterapi.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceEnvironmentTest {
  @TempDir Path project;

  @Test
  void onlyTheGatewayNeedsToKnowANewProvider() {
    Options before =
        Options.of(project, LocalSettings.read(project, Map.of())).withInfrastructure("aws");
    Options after = before.withInfrastructure("vsphere");
    ManagementPki pki = new ManagementPki(before.state());
    pki.ensure(1, Instant.now());

    assertThat(before.components())
        .filteredOn(component -> component.role() == Component.Role.SERVICE)
        .hasSize(5)
        .filteredOn(component ->
            !ServiceEnvironment.of(component, before, pki)
                .equals(ServiceEnvironment.of(component, after, pki)))
        .containsExactly(Component.GATEWAY);
  }

  @Test
  void aStackRequiresCredentialsAsSoonAsItManagesAnythingReal() {
    Options simulated =
        Options.of(project, LocalSettings.read(project, Map.of())).withInfrastructure("aws");
    LauncherSettings open = new LauncherSettings(Map.of("capi.local.secure", "false"));

    assertThat(simulated.access().secure()).isFalse();
    for (Options real :
        List.of(simulated.withRealClouds(), simulated.withInfrastructure("docker"))) {
      assertThat(ServiceEnvironment.of(Component.MACHINE, real, new ManagementPki(real.state())))
          .containsKeys("CAPI_KAFKA_PASSWORD_FILE", "CAPI_MONITORING_TOKEN_FILE");
      assertThat(real.withLauncher(open).access().secure()).isFalse();
    }
  }

  @Test
  void onlyAStackWithoutRealClustersGetsTheSimulatorsCharts() {
    Options simulated =
        Options.of(project, LocalSettings.read(project, Map.of())).withInfrastructure("aws");
    Map<String, String> own =
        Map.of(
            "CAPI_ADDONS_MIRRORS", "https://a=https://b", "CAPI_ADDONS_ALLOWED_REPOSITORIES", "");

    assertThat(AddonDefaults.of(simulated, own).get(AddonDefaults.MIRRORS))
        .contains("https://helm.cilium.io=http://127.0.0.1:")
        .endsWith(",https://a=https://b");
    assertThat(AddonDefaults.of(simulated, own)).containsEntry(AddonDefaults.ALLOWED, "");
    assertThat(AddonDefaults.of(simulated.withInfrastructure("docker"), Map.of()))
        .containsOnlyKeys(AddonDefaults.ALLOWED);
    assertThat(AddonDefaults.of(simulated.withRealClouds(), Map.of()))
        .containsOnlyKeys(AddonDefaults.ALLOWED);
  }
}

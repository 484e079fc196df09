package io.clusterapi.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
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
        .filteredOn(
            component ->
                !ServiceEnvironment.of(component, before, pki)
                    .equals(ServiceEnvironment.of(component, after, pki)))
        .containsExactly(Component.GATEWAY);
  }
}

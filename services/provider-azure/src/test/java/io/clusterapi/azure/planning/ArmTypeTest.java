package io.clusterapi.azure.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArmTypeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AGENT_POOL | osSKU: Ubuntu, tags: {osSKU: Ubuntu2404} | 2024-09-01
          AGENT_POOL | osSKU: Windows2025 | 2026-02-01
          MANAGED_CLUSTER | agentPoolProfiles: [{osSKU: Ubuntu2404}, {osSKU: AzureLinux3}] | 2025-10-01
          """)
  void aWriteUsesAnApiVersionThatDefinesItsOperatingSystems(
      ArmType type, String properties, String version) {
    assertThat(
            type.apiVersionFor(Manifests.value("properties: {" + properties + "}", Limits.DEFAULT)))
        .isEqualTo(version);
  }
}

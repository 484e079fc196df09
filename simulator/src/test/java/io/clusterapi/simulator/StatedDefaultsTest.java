package io.clusterapi.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.simulator.workload.WorkloadSettings;
import java.io.File;
import java.io.IOException;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** The manual's generator cannot read the defaults that other objects supply. */
class StatedDefaultsTest {
  @Test
  void settingTheDefaultsThatTheManualStatesChangesNothing() throws IOException {
    Properties stated = new Properties();
    for (var entry :
        new YAMLMapper().readTree(new File("settings.yaml")).path("Simulator").properties()) {
      String standard = entry.getValue().path("default").asText();
      if (standard.matches("`(?!capi\\.)[^`]+`")) {
        stated.setProperty(entry.getKey(), standard.replace("`", ""));
      }
    }

    assertThat(stated).isNotEmpty();
    assertThat(WorkloadSettings.of(stated)).isEqualTo(WorkloadSettings.of(new Properties()));
    assertThat(SimulatorSettings.of(stated))
        .usingRecursiveComparison()
        .isEqualTo(SimulatorSettings.of(new Properties()));
  }
}

package io.clusterapi.maas.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Mapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class EventsDriverTest {
  @Test
  void errorsOfAnEarlierDeploymentAreLeftOut() throws IOException {
    String events =
        """
        [{"level": "ERROR", "type": "Marking node failed", "description": "Installation failed"},
         {"level": "ERROR", "type": "Node installation failure", "description": "'curtin' configuring disk: sda"},
         {"level": "INFO", "type": "Deploying", "description": ""},
         {"level": "ERROR", "type": "Marking node failed", "description": "of another user"}]
        """;

    assertThat(EventsDriver.failure(Mapper.json().readTree(events)).orElseThrow().message())
        .isEqualTo(
            """
            The deployment failed. Last lines:
              Node installation failure: 'curtin' configuring disk: sda
              Marking node failed: Installation failed\
            """);
  }
}

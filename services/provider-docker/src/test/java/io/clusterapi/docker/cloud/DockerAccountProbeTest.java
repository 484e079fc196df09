package io.clusterapi.docker.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Mapper;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DockerAccountProbeTest {
  @Test
  void anotherDockerAtTheSameSocketHasAnotherName() {
    assertThat(name(Map.of("ID", "first"))).isNotEqualTo(name(Map.of("ID", "second")));
  }

  @Test
  void podmanKeepsItsNameAlthoughEachAnswerHasAnotherId() {
    assertThat(name(Map.of("ID", "first", "BuildahVersion", "1.28.2", "Name", "laptop")))
        .isEqualTo(name(Map.of("ID", "second", "BuildahVersion", "1.39.3", "Name", "laptop")))
        .isNotEqualTo(name(Map.of("ID", "first", "BuildahVersion", "1.28.2", "Name", "server")));
  }

  private static String name(Map<String, String> info) {
    return DockerAccountProbe.name("unix:///engine.sock", Mapper.valueToTree(info));
  }
}

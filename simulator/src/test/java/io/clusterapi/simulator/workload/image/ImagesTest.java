package io.clusterapi.simulator.workload.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ImagesTest {
  @Test
  void theLongestPatternThatFitsWins() {
    Image gateway = Image.of(List.of("gateway"));
    Image other = Image.of(List.of("other"));
    Images images = new Images(Map.of("*", other, "team/*", other, "*/gateway", gateway));

    assertThat(images.find("registry.example.org/team/gateway:1")).contains(gateway);
    assertThat(images.find("nginx")).contains(other);
  }
}

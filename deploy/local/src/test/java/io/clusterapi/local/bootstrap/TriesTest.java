package io.clusterapi.local.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.StartException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TriesTest {
  private final List<String> said = new ArrayList<>();

  @Test
  void aStartThatFailsOnceIsRepeated() {
    Tries.repeat(() -> failTimes(1), said::add);
    assertThat(said).containsExactly("try 1 of 3 failed");
  }

  @Test
  void theThirdFailureReachesTheUser() {
    assertThatThrownBy(() -> Tries.repeat(() -> failTimes(3), said::add)).hasMessage("port taken");
  }

  private void failTimes(int times) {
    if (said.size() < times) {
      throw new StartException("port taken");
    }
  }
}

package io.clusterapi.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SimulatorAddressTest {
  @Test
  void theAddressNamesTheHostThatItListensOn() {
    assertThat(Simulator.uri("127.0.0.7", 80)).hasToString("http://127.0.0.7:80");
    assertThat(Simulator.uri("::1", 80)).hasToString("http://[::1]:80");
    assertThat(Simulator.uri("0.0.0.0", 80)).hasToString("http://127.0.0.1:80");
  }
}

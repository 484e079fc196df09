package io.clusterapi.simulator.docker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HaProxyTest {
  @ParameterizedTest
  @CsvSource({
    "defaults, option srvtcpka, true",
    "defaults, srvtcpka-idle 2s, false",
    "defaults, srvtcpka-cnt 3, false",
    "backend b, server s 10.0.0.1:6443 check check-ssl verify none inter 1s, true",
    "backend b, server s 10.0.0.1:6443 check init-state up, false",
    "frontend f, bind *:6443, true",
    "backend b, bind *:6443, false"
  })
  void takesOnlyTheKeywordsOfItsVersionInTheirSections(String section, String line, boolean taken) {
    assertThat(HaProxy.accepts(section + "\n  " + line + "\n")).isEqualTo(taken);
  }
}

package io.clusterapi.simulator.workload.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ApiAddressTest {
  @Test
  void podsGetAHostThatTheCertificateNames() {
    assertThat(new ApiAddress("127.64.0.1", "127.64.0.1", 6443, "").serviceHost())
        .isEqualTo("127.64.0.1");
    assertThat(new ApiAddress("demo.maas", "127.64.0.1", 6443, "").serviceHost())
        .isEqualTo("kubernetes.default.svc");
  }
}

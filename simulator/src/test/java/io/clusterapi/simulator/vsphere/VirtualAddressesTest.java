package io.clusterapi.simulator.vsphere;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VirtualAddressesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{name: address, value: 127.77.0.9}",
        "{name: vip_address, value: 127.77.0.9}",
        "{name: vip_address, value: 127.77.0.1}, {name: address, value: 127.77.0.9}"
      })
  void kubeVipTakesItsAddressFromEitherVariable(String variables) {
    String manifest =
        "spec: {containers: [{image: kube-vip, env: [{name: cp_enable, value: 'true'}, %s]}]}"
            .formatted(variables);

    assertThat(VirtualAddresses.read(manifest))
        .contains(new VirtualAddresses.Address("127.77.0.9", 6443));
  }
}

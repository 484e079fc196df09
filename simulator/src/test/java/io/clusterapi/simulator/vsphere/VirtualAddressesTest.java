package io.clusterapi.simulator.vsphere;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hostAliases | v1.31.9 | {name: cloud-provider, value: external} | false
          hostAliases | v1.29.0 | cloud-provider: "external" | false
          hostAliases | v1.32.0 | {name: cloud-provider, value: external} | true
          hostAliases | v1.31.9 | {name: v, value: 2} | true
          hostAliases, mountPath: /etc/hosts | v1.31.9 | cloud-provider: external | true
          """)
  void someKubeletsGiveKubeVipNoHostAliases(
      String manifest, String version, String kubeadm, boolean works) {
    assertThat(VirtualAddresses.findsApiServer(manifest, version, () -> kubeadm)).isEqualTo(works);
  }
}

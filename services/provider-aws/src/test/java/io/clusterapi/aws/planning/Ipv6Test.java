package io.clusterapi.aws.planning;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class Ipv6Test {
  @Test
  void subnetsAreWrittenAsAwsWritesThem() {
    assertThat(Ipv6.subnet("2001:db8:1:a00::/56", 11)).isEqualTo("2001:db8:1:a0b::/64");
    assertThat(Ipv6.subnet("2001:db8:1::/56", 0)).isEqualTo("2001:db8:1::/64");
    assertThat(Ipv6.subnet("2001:db8::/56", 1)).isEqualTo("2001:db8:0:1::/64");
  }
}

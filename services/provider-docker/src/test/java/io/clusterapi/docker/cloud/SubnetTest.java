package io.clusterapi.docker.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SubnetTest {
  private static Subnet subnet(String text) {
    return Subnet.parse(text).orElseThrow();
  }

  @Test
  void aRangeOffersEachOfItsNetworksOnce() {
    assertThat(subnet("192.168.6.9/23").networksFor("owner").map(Subnet::toString))
        .containsExactlyInAnyOrder("192.168.6.0/24", "192.168.7.0/24");
  }

  @Test
  void noMachineGetsTheAddressOfTheGatewayOrOfTheLoadBalancer() {
    Subnet network = subnet("10.213.7.0/24");
    assertThat(network.addressesFor("owner"))
        .hasSize(252)
        .doesNotHaveDuplicates()
        .doesNotContain(network.gateway(), network.loadBalancer(), "10.213.7.0", "10.213.7.255");
  }

  @Test
  void aRangeOverlapsLargerAndSmallerOnes() {
    Subnet network = subnet("10.213.7.0/24");
    assertThat(network.overlaps(subnet("10.0.0.0/8"))).isTrue();
    assertThat(network.overlaps(subnet("10.213.7.128/25"))).isTrue();
    assertThat(network.overlaps(subnet("10.213.8.0/24"))).isFalse();
    assertThat(Subnet.parse("fc00::/64")).isEmpty();
  }
}

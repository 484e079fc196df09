package io.clusterapi.controlplane.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only parses literal addresses: nothing is looked up or called. */
class AllowedEndpointsTest {
  @ParameterizedTest
  @CsvSource({
    "192.0.2.1,true",
    "2001:db8::1,true",
    "169.254.7.7,false",
    "::ffff:169.254.7.7,false",
    "fe80::7,false",
    "fd00:ec2::7,false"
  })
  void aLinkLocalAddressNeedsItsOwnEntry(String literal, boolean byStar) throws IOException {
    InetAddress address = InetAddress.getByName(literal);
    String endpoint = "https://s3.test";
    assertThat(new AllowedEndpoints(List.of("*")).allows(endpoint, address)).isEqualTo(byStar);
    assertThat(new AllowedEndpoints(List.of(endpoint)).allows(endpoint, address)).isTrue();
    assertThat(new AllowedEndpoints(List.of("https://other.test")).allows(endpoint, address))
        .isFalse();
  }
}

package io.clusterapi.aws.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.cloud.instance.InstanceDriver;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceIpv6Address;
import software.amazon.awssdk.services.ec2.model.InstanceNetworkInterface;

class InstanceAddressesTest {
  @Test
  void furtherIpv6AddressesFollowThePrimaryAddress() {
    Instance instance =
        Instance.builder()
            .state(state -> state.name("running"))
            .privateIpAddress("10.0.0.7")
            .ipv6Address("2001:db8::c")
            .networkInterfaces(card("2001:db8::c", "fe80::9", "2001:db8::b"), card("2001:db8::a"))
            .build();
    PartState part =
        PartState.inherited(
            PartSpec.of("instance", "instance", Map.of()),
            PartOutcome.ready("i-1", InstanceDriver.attributes(instance)),
            Map.of(),
            0);

    assertThat(AwsMachineController.addresses(part, Parts.NONE))
        .map(one -> one.address)
        .containsExactly("10.0.0.7", "2001:db8::c", "2001:db8::a", "2001:db8::b");
  }

  private static InstanceNetworkInterface card(String... addresses) {
    return InstanceNetworkInterface.builder()
        .ipv6Addresses(
            Stream.of(addresses)
                .map(one -> InstanceIpv6Address.builder().ipv6Address(one).build())
                .toList())
        .build();
  }
}

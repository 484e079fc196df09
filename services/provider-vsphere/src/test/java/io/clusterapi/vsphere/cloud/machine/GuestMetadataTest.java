package io.clusterapi.vsphere.cloud.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.vsphere.planning.Params;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuestMetadataTest {

  @Test
  void onlyADeviceWithDhcp6TakesRouterAdvertisements() {
    assertThat(metadata(true)).contains("\"accept-ra\":true");
    assertThat(metadata(false)).contains("\"accept-ra\":false");
  }

  @ParameterizedTest
  @CsvSource({"10.4.0.1, id0", "10.5.0.1, id3", "10.6.0.1, id1", "fd06::1, id2"})
  void aRouteOfTheMachineGoesToTheDeviceThatReachesItsGateway(String via, String device) {
    String text =
        metadata(
            List.of(new Params.Route("default", via, 9)),
            device(false, false, "10.4.0.7/24"),
            device(true, false),
            device(false, true),
            device(false, false, "10.5.0.7/24"));
    assertThat(text.split("(?=id\\d)"))
        .filteredOn(part -> part.contains(via))
        .singleElement()
        .asString()
        .startsWith(device);
  }

  private static Params.Device device(boolean dhcp4, boolean dhcp6, String... addresses) {
    return new Params.Device(
        "net",
        null,
        dhcp4,
        dhcp6,
        null,
        null,
        List.of(addresses),
        null,
        null,
        List.of(),
        List.of(),
        List.of(),
        Map.of(),
        Map.of(),
        false);
  }

  private static String metadata(boolean dhcp6) {
    return metadata(List.of(), device(true, dhcp6));
  }

  private static String metadata(List<Params.Route> routes, Params.Device... devices) {
    Params.Machine machine =
        new Params.Machine(
            "w-0",
            "uuid",
            null,
            null,
            null,
            List.of(devices),
            routes,
            null,
            null,
            Map.of(),
            Map.of(),
            List.of(),
            null);
    String encoded =
        GuestMetadata.of(machine, "bios", Collections.nCopies(devices.length, "00:50:56:00:00:01"));
    return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
  }
}

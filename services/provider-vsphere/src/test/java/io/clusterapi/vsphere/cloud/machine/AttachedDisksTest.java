package io.clusterapi.vsphere.cloud.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.driver.CloudResource;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import org.junit.jupiter.api.Test;

class AttachedDisksTest {
  @Test
  void anOrdinaryDiskIsDestroyedAndAVolumeIsListedApart() {
    XmlNode devices =
        XmlNode.ofBody(
            """
            <Envelope><Body><devices>
              <device><backing><fileName>[store] w-0/w-0.vmdk</fileName></backing></device>
              <device><backing><fileName>[store] fcd/1.vmdk</fileName></backing><vDiskId><id>1</id></vDiskId></device>
            </devices></Body></Envelope>
            """);

    Collateral found = AttachedDisks.of(devices.all("device"));

    assertThat(found.destroyed()).map(CloudResource::id).containsExactly("[store] w-0/w-0.vmdk");
    assertThat(found.remaining()).map(CloudResource::id).containsExactly("[store] fcd/1.vmdk");
  }
}

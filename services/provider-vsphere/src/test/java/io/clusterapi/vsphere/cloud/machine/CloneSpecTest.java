package io.clusterapi.vsphere.cloud.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.vsphere.cloud.client.ApiVersion;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.Xml;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import io.clusterapi.vsphere.cloud.inventory.Placement;
import io.clusterapi.vsphere.planning.Params;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CloneSpecTest {
  private static final ApiVersion OLD = new ApiVersion("7.0.1.1");
  private static final Placement PLACEMENT = placement(disk(1000, 0, 1024));

  private static Placement placement(XmlNode... devices) {
    return new Placement(
        new ManagedObject("VirtualMachine", "vm-1"),
        Optional.empty(),
        new ManagedObject("Folder", "group-v3"),
        new ManagedObject("ResourcePool", "resgroup-1"),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(devices));
  }

  private static Params.Hardware hardware(
      Integer size, List<Integer> further, List<Params.Disk> data, String ftEncryption) {
    return new Params.Hardware(
        null, null, null, size, further, data, null, null, ftEncryption, null, null, null, null);
  }

  private static Xml spec(String ftEncryption, ApiVersion newest, Params.Disk... dataDisks) {
    return spec(hardware(null, List.of(), List.of(dataDisks), ftEncryption), PLACEMENT, newest);
  }

  private static Xml spec(Params.Hardware hardware, Placement placement, ApiVersion newest) {
    return CloneSpec.of(
        new Params.Machine(
            "w-0", "uuid", null, null, hardware, List.of(), List.of(), null, null, Map.of(),
            Map.of(), List.of(), null),
        placement,
        Map.of(),
        newest);
  }

  private static String text(Xml spec) {
    return spec.envelope("CloneVM_Task", PLACEMENT.template());
  }

  /** Without the element, the datastore chooses. */
  @Test
  void aDataDiskStatesItsProvisioningMode() {
    assertThat(withDisk("Thin")).contains("<thinProvisioned>true<");
    assertThat(withDisk("Thick")).contains("<thinProvisioned>false<").doesNotContain("eagerly");
    assertThat(withDisk("EagerlyZeroed"))
        .contains("<thinProvisioned>false<", "<eagerlyScrub>true<");
    assertThat(withDisk(null)).doesNotContain("thinProvisioned");
  }

  private static String withDisk(String provisioning) {
    return text(spec(null, OLD, new Params.Disk(5, provisioning)));
  }

  @Test
  void anOldVersionGetsNoFaultToleranceEncryption() {
    assertThat(text(spec("ftEncryptionOpportunistic", OLD))).doesNotContain("ftEncryptionMode");
    assertThat(spec("ftEncryptionOpportunistic", OLD).version()).isEqualTo(ApiVersion.OLDEST);
  }

  @Test
  void aCallWithFaultToleranceEncryptionStatesItsVersion() {
    for (String newest : new String[] {"7.0.2.0", "8.0.3.0", "10.0"}) {
      Xml spec = spec("ftEncryptionRequired", new ApiVersion(newest));
      assertThat(text(spec)).contains("<ftEncryptionMode>ftEncryptionRequired<");
      assertThat(spec.version()).isEqualTo(ApiVersion.FT_ENCRYPTION);
    }
  }

  @Test
  void requiredButUnsupportedEncryptionIsRefused() {
    assertThatThrownBy(() -> spec("ftEncryptionRequired", OLD))
        .hasMessageContaining("spec.ftEncryptionMode: vCenter 7.0.1.1 does not support");
  }

  @Test
  void aDiskThatIsTooSmallIsRefusedWithTheSmallestSizeThatWorks() {
    XmlNode odd = disk(1000, 0, (20L << 20) + 1);
    assertThatThrownBy(() -> cloneOf(5, List.of(), 0, odd))
        .hasMessageContainingAll("spec.diskGiB", "at least 21");
    assertThat(cloneOf(21, List.of(), 0, odd)).contains("<capacityInKB>" + (21L << 20));
    assertThatThrownBy(() -> cloneOf(null, List.of(3), 0, odd, disk(1000, 1, 8L << 20)))
        .hasMessageContainingAll("spec.additionalDisksGiB[0]", "at least 8");
  }

  @Test
  void theSizeZeroKeepsAFurtherDisk() {
    assertThat(cloneOf(null, List.of(0), 0, disk(1000, 0, 9), disk(1000, 1, 9)))
        .doesNotContain("deviceChange");
  }

  @Test
  void aTemplateWithoutADiskIsRefused() {
    assertThatThrownBy(() -> cloneOf(30, List.of(), 0))
        .hasMessageContainingAll("spec.template", "no disk");
  }

  @Test
  void dataDisksTakeTheFreeUnitsOfTheFirstDisksController() {
    String spec =
        cloneOf(null, List.of(), 7, disk(1000, 0, 9), disk(1000, 2, 9), disk(1001, 15, 9));
    assertThat(
            Pattern.compile("<unitNumber>(\\d+)")
                .matcher(spec)
                .results()
                .map(unit -> unit.group(1)))
        .containsExactly("1", "3", "4", "5", "6", "8", "9");
  }

  private static XmlNode disk(int controller, int unit, long kib) {
    return XmlNode.ofBody(
        "<Body><device type='VirtualDisk'><controllerKey>%d</controllerKey><unitNumber>%d</unitNumber><capacityInKB>%d</capacityInKB></device></Body>"
            .formatted(controller, unit, kib));
  }

  private static String cloneOf(
      Integer size, List<Integer> further, int dataDisks, XmlNode... devices) {
    Params.Hardware hardware =
        hardware(size, further, Collections.nCopies(dataDisks, new Params.Disk(5, null)), null);
    return text(spec(hardware, placement(devices), OLD));
  }
}

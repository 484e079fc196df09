package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.DataDisk;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.DiffDiskSettings;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.ManagedDisk;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.SecurityProfile;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplate;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The capabilities of a machine's size decide which options it gets, and which are refused. */
class SizeCapabilitiesTest extends OnSimulator<AzureFixture> {
  SizeCapabilitiesTest() {
    super(new AzureFixture());
  }

  private ProviderRun machine(String size, String zone, Consumer<AzureMachineSpec> change) {
    List<HasMetadata> declared = fixture.declared();
    AzureMachineSpec spec = ((AzureMachineTemplate) declared.get(2)).getSpec().template.spec;
    spec.vmSize = size;
    change.accept(spec);
    ProviderRun run = provisioned(declared.toArray(HasMetadata[]::new));
    run.provision("worker-0", false, zone);
    return run;
  }

  private boolean accelerated() {
    JsonNode nic =
        AzureCalls.get(
            fixture.calls(),
            AzureFixture.ACCOUNT,
            ArmType.INTERFACE,
            ArmType.INTERFACE.id(AzureFixture.SUBSCRIPTION, "demo", "worker-0-nic"));
    return nic.at("/properties/enableAcceleratedNetworking").asBoolean();
  }

  private static void ultraDisk(AzureMachineSpec spec) {
    DataDisk disk = new DataDisk();
    disk.nameSuffix = "etcd";
    disk.lun = 0;
    disk.diskSizeGB = 8;
    disk.cachingType = "None";
    disk.managedDisk = new ManagedDisk();
    disk.managedDisk.storageAccountType = "UltraSSD_LRS";
    spec.dataDisks = List.of(disk);
  }

  @Test
  void networkingIsAcceleratedIfTheSizeSupportsIt() {
    ProviderRun run = machine("Standard_D2s_v3", "", _ -> {});
    run.until("it runs", () -> run.provisioned("worker-0"));
    assertThat(accelerated()).isTrue();
    run.tick();
    assertThat(accelerated()).isTrue();
    run.delete();
  }

  @Test
  void networkingIsNotAcceleratedIfTheSizeDoesNotSupportIt() {
    ProviderRun run = machine("Standard_B2s", "", _ -> {});
    run.until("it runs", () -> run.provisioned("worker-0"));
    assertThat(accelerated()).isFalse();
    run.delete();
  }

  @Test
  void networkingIsNotAcceleratedIfTheUserDisablesIt() {
    ProviderRun run =
        machine(
            "Standard_D2s_v3",
            "",
            spec -> spec.networkInterfaces.getFirst().acceleratedNetworking = false);
    run.until("it runs", () -> run.provisioned("worker-0"));
    assertThat(accelerated()).isFalse();
    run.delete();
  }

  @Test
  void anUltraDiskNeedsNoFurtherField() {
    ProviderRun run = machine("Standard_D2s_v3", "1", SizeCapabilitiesTest::ultraDisk);
    run.until("it runs", () -> run.provisioned("worker-0"));
    run.delete();
  }

  @Test
  void anUltraDiskInAZoneWithoutThemIsRefusedBeforeAnythingIsMade() {
    ProviderRun run = machine("Standard_D2s_v3", "3", SizeCapabilitiesTest::ultraDisk);
    untilSaid(run, "spec.vmSize Standard_D2s_v3", "spec.dataDisks", "ultra disks");
    assertThat(count("Microsoft.Network/networkInterfaces")).isZero();
    run.delete();
  }

  @Test
  void anEphemeralDiskOnASizeWithoutRoomForItIsRefused() {
    ProviderRun run =
        machine(
            "Standard_B2s",
            "",
            spec -> {
              spec.osDisk.diffDiskSettings = new DiffDiskSettings();
              spec.osDisk.diffDiskSettings.option = "Local";
            });
    untilSaid(run, "spec.vmSize Standard_B2s", "spec.osDisk.diffDiskSettings");
    run.delete();
  }

  @Test
  void encryptionAtTheHostOnASizeWithoutItIsRefused() {
    ProviderRun run =
        machine(
            "Standard_B2s",
            "",
            spec -> {
              spec.securityProfile = new SecurityProfile();
              spec.securityProfile.encryptionAtHost = true;
            });
    untilSaid(run, "spec.vmSize Standard_B2s", "spec.securityProfile.encryptionAtHost");
    run.delete();
  }
}

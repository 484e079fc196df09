package io.clusterapi.vsphere;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachine;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.model.infrastructure.vsphere.VSphereNetworkSpec;
import io.clusterapi.model.infrastructure.vsphere.VirtualMachineCloneSpec.Amounts;
import io.clusterapi.model.infrastructure.vsphere.VirtualMachineCloneSpec.PCIDevice;
import io.clusterapi.model.infrastructure.vsphere.VirtualMachineCloneSpec.Resources;
import io.clusterapi.model.infrastructure.vsphere.VirtualMachineCloneSpec.Shares;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Optional settings of a clone, as vCenter shows them afterwards. */
class CloneOptionsTest extends OnSimulator<VSphereFixture> {
  CloneOptionsTest() {
    super(new VSphereFixture());
  }

  private ProviderRun asked(Consumer<VSphereMachineSpec> change) {
    VSphereMachineTemplate template = VSphereFixture.template();
    change.accept(template.getSpec().template.spec);
    ProviderRun run = provisioned(VSphereFixture.cluster(), template);
    run.provision("w-0", false, "");
    return run;
  }

  private String shown(String property) {
    return new VimByHand(cloud.simulator().uri()).property(live().getFirst().id(), property);
  }

  @Test
  void aNetworkCardOnADistributedSwitchGetsAnAddress() {
    ProviderRun run =
        asked(spec -> spec.network.devices.getFirst().networkName = "Distributed Network");
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(shown("config.hardware.device"))
        .contains("<portgroupKey>dvportgroup-44</portgroupKey>");
    assertThat(run.machine("w-0").getAddresses())
        .anyMatch(address -> address.getType().equals("ExternalIP"));
    run.delete();
  }

  /** Upstream's unit for Flatcar finds the host name in the metadata with grep and awk. */
  @Test
  void anIgnitionConfigReachesTheGuestWithItsHostName() {
    ProviderRun run = asked(_ -> {});
    String config =
        """
        {"ignition":{"version":"2.3.0"},
         "systemd":{"units":[{"name":"coreos-metadata.service","enabled":true}]}}
        """;
    run.surroundings().secrets().put(run.snapshot().namespace(), "w-0", Map.of("value", config));
    run.until("it is cloned", () -> count("virtual-machine") == 1);

    assertThat(shown("config.extraConfig"))
        .contains("<key>guestinfo.ignition.config.data</key>")
        .doesNotContain("guestinfo.userdata");
    run.until(
        "the config is removed",
        () -> !shown("config.extraConfig").contains("<key>guestinfo.ignition.config.data</key>"));
    var files = cloud.simulator().machines().all().iterator().next().files();
    await().until(() -> files.exists("/run/metadata/coreos"));
    assertThat(files.readText("/run/metadata/coreos")).contains("COREOS_CUSTOM_HOSTNAME=w-0\n");
    run.delete();
  }

  @Test
  void aMachineDoesNotGetTheEmptyValuesOfItsTemplate() {
    ProviderRun run = asked(spec -> spec.storagePolicyName = "");

    assertThat(Mapper.toTree(run.machineObject("w-0")).path("spec").fieldNames())
        .toIterable()
        .contains("template")
        .doesNotContain("storagePolicyName");
  }

  @Test
  void aCloneDoesNotKeepTheTemplatesNetworkCard() {
    ProviderRun run = asked(_ -> {});
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(shown("config.hardware.device"))
        .contains("<deviceName>VM Network</deviceName>")
        .doesNotContain("Storage Network");
    run.delete();
  }

  @Test
  void networkDevicesHaveUpstreamsNamesByDefault() {
    ProviderRun run =
        asked(spec -> {
          VSphereNetworkSpec.NetworkDevice named = new VSphereNetworkSpec.NetworkDevice();
          named.networkName = "Storage Network";
          named.deviceName = "storage";
          named.dhcp4 = true;
          spec.network.devices = List.of(spec.network.devices.getFirst(), named);
        });
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    String metadata =
        shown("config.extraConfig")
            .replaceAll("(?s).*<key>guestinfo.metadata</key><value[^>]*>([^<]*)<.*", "$1");
    assertThat(new String(Base64.getDecoder().decode(metadata), StandardCharsets.UTF_8))
        .contains("\"set-name\":\"eth0\"", "\"set-name\":\"storage\"");
    run.delete();
  }

  /** Otherwise cloud-init would read neither its metadata nor its bootstrap data. */
  @Test
  void aCloneDoesNotKeepTheTemplatesOvfSettings() {
    ProviderRun run = asked(_ -> {});
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(cloud.simulator().machines().all())
        .extracting(one -> one.hostname())
        .containsExactly("w-0");
    run.delete();
  }

  @Test
  void theFolderAndTheResourcePoolMayBeNamedAsInUpstreamsExample() {
    ProviderRun run =
        asked(spec -> {
          spec.folder = "vm";
          spec.resourcePool = "*-2/Resources";
        });
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(shown("parent")).contains("group-v3");
    assertThat(shown("runtime.host")).containsPattern("host-2[23]");
    run.delete();
  }

  @Test
  void aPlainNameIsFoundInAnyFolder() {
    ProviderRun run =
        asked(spec -> {
          spec.datacenter = "*";
          spec.template = "golden";
          spec.folder = "red";
          spec.datastore = "pooled-1";
          spec.resourcePool = "zone-b";
          spec.network.devices.getFirst().networkName = "Guest Network";
        });
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(shown("parent")).contains("group-v52");
    assertThat(shown("datastore")).contains("datastore-34");
    assertThat(shown("runtime.host")).containsPattern("host-2[23]");
    assertThat(shown("config.hardware.device")).contains("<deviceName>Guest Network</deviceName>");
    run.delete();
  }

  @Test
  void aPathMayStartAtTheRootOrTheDatacenter() {
    ProviderRun run =
        asked(spec -> {
          spec.template = "teams/*/golden";
          spec.folder = "vm/teams/blue";
          spec.resourcePool = "/dc-1/host/cluster-2";
          spec.datastore = "Datastore:datastore-32";
        });
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(shown("parent")).contains("group-v51");
    assertThat(shown("datastore")).contains("datastore-32");
    assertThat(shown("runtime.host")).containsPattern("host-2[23]");
    run.delete();
  }

  @Test
  void aPathMayBeginWithADot() {
    ProviderRun run =
        asked(spec -> {
          spec.datacenter = "./dc-1";
          spec.template = "./teams/*/golden";
          spec.folder = "./vm/te*//blue/";
          spec.resourcePool = "./cluster-1/../cluster-2/Resources";
          spec.network.devices.getFirst().networkName = "./VM Network";
        });
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(shown("parent")).contains("group-v51");
    assertThat(shown("runtime.host")).containsPattern("host-2[23]");
    run.delete();
  }

  @Test
  void aDotDoesNotSearchDeeperFolders() {
    untilSaid(asked(spec -> spec.folder = "./red"), "vCenter has no folder ./red");
  }

  @Test
  void anAmbiguousNameIsRefusedWithAllPaths() {
    untilSaid(
        asked(spec -> spec.folder = "blue"),
        "spec.folder: blue matches 2 folders: /dc-1/vm/other/blue, /dc-1/vm/teams/blue");
    untilSaid(
        asked(spec -> spec.resourcePool = "*/Resources"),
        "spec.resourcePool",
        "/dc-1/host/cluster-1/Resources, /dc-1/host/cluster-2/Resources");
    assertThat(live()).isEmpty();
  }

  @Test
  void faultToleranceEncryptionUsesAnApiVersionThatSupportsIt() {
    ProviderRun run = asked(spec -> spec.ftEncryptionMode = "ftEncryptionRequired");
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    run.delete();
  }

  @Test
  void aFullCloneGetsTheDeclaredDiskSize() {
    ProviderRun run =
        asked(spec -> {
          spec.cloneMode = "fullClone";
          spec.diskGiB = 40;
        });
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(shown("config.hardware.device"))
        .contains("<capacityInKB>%d</capacityInKB>".formatted(40L << 20))
        .contains("<capacityInBytes>%d</capacityInBytes>".formatted(40L << 30));
    run.delete();
  }

  @Test
  void aCloneIsBasedOnTheDeclaredSnapshot() {
    ProviderRun run = asked(spec -> spec.snapshot = "installed");
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    String first = shown("snapshot.currentSnapshot");
    run.delete();
    ProviderRun other = asked(spec -> spec.snapshot = "ready");
    other.until("it is provisioned", () -> other.provisioned("w-0"));
    assertThat(first).contains("snapshot-1").isNotEqualTo(shown("snapshot.currentSnapshot"));
    other.delete();
  }

  @Test
  void aMissingSnapshotIsNamedWithTheExistingOnes() {
    untilSaid(asked(spec -> spec.snapshot = "tuesday"), "spec.snapshot", "[installed, ready]");
    assertThat(live()).isEmpty();
  }

  @Test
  void reservationsLimitsAndSharesAreRoundedUpToVCentersUnits() {
    ProviderRun run =
        asked(spec -> {
          spec.resources = new Resources();
          spec.resources.requests = new Amounts();
          spec.resources.requests.cpu = new Quantity("1000000001");
          spec.resources.requests.memory = new Quantity("2Gi");
          spec.resources.limits = new Amounts();
          spec.resources.limits.cpu = new Quantity("4G");
          spec.resources.shares = new Shares();
          spec.resources.shares.memory = 7;
        });
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(shown("resourceConfig.cpuAllocation"))
        .contains("<reservation>1001</reservation>")
        .contains("<limit>4000</limit>")
        .doesNotContain("shares");
    assertThat(shown("resourceConfig.memoryAllocation"))
        .contains("<reservation>2048</reservation>")
        .contains("<shares>7</shares>")
        .doesNotContain("limit");
    run.delete();
  }

  @Test
  void pciDevicesAreAddedOnceAlsoIfTheMachineIsSwitchedOnAgain() {
    PCIDevice direct = new PCIDevice();
    direct.vendorId = 4318;
    direct.deviceId = 7864;
    direct.customLabel = "t4";
    PCIDevice shared = new PCIDevice();
    shared.vGPUProfile = "grid_t4-1a";
    ProviderRun run = asked(spec -> spec.pciDevices = List.of(direct, shared, shared));
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    String devices = shown("config.hardware.device");

    new VimByHand(cloud.simulator().uri()).powerOff(live().getFirst().id());
    await().until(() -> shown("runtime.powerState").contains("poweredOff"));
    run.until("it runs again", () -> shown("runtime.powerState").contains("poweredOn"));

    assertThat(devices)
        .containsOnlyOnce("<vendorId>4318</vendorId><deviceId>7864</deviceId>")
        .containsOnlyOnce("<customLabel>t4</customLabel>")
        .containsSubsequence("<vgpu>grid_t4-1a</vgpu>", "<vgpu>grid_t4-1a</vgpu>");
    assertThat(shown("config.hardware.device")).isEqualTo(devices);
    run.delete();
  }

  @ParameterizedTest
  @CsvSource({
    "Datacenter:datacenter-2, Folder:group-v52, Network:network-46",
    "datacenter-2, group-v52, network-46",
    "dc-1, red, Guest*"
  })
  void aReferenceOrAPatternStandsForItsObject(String datacenter, String folder, String network) {
    ProviderRun run =
        asked(spec -> {
          spec.datacenter = datacenter;
          spec.folder = folder;
          spec.network.devices.getFirst().networkName = network;
        });
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(shown("parent")).contains("group-v52");
    assertThat(shown("config.hardware.device")).contains("<deviceName>Guest Network<");
  }

  @Test
  void aCardJoinsASegmentOfNsx() {
    ProviderRun run =
        asked(spec -> spec.network.devices.getFirst().networkName = "Overlay Segment");
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(shown("config.hardware.device")).contains("<opaqueNetworkId>47474747-");
  }

  @Test
  void aDeviceWithDhcp6AloneGetsAnAddress() {
    ProviderRun run =
        asked(spec -> {
          spec.network.devices.getFirst().dhcp4 = false;
          spec.network.devices.getFirst().dhcp6 = true;
        });
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(run.machine("w-0").getAddresses().getFirst().getAddress()).startsWith("fd20:");
  }

  @Test
  void anAddressThatNoOtherHostReachesIsNotReported() {
    ProviderRun run =
        asked(spec -> {
          spec.network.devices.getFirst().dhcp4 = false;
          spec.network.devices.getFirst().ipAddrs =
              List.of(
                  "0.0.0.0/8",
                  "127.0.1.1/8",
                  "::1/128",
                  "224.0.0.9/24",
                  "ff02::9/16",
                  "FE80::7/64",
                  "10.7.0.7/24");
        });
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    assertThat(run.machine("w-0").getAddresses())
        .extracting(one -> one.getAddress())
        .containsExactly("10.7.0.7", "w-0");
  }

  @Test
  void anotherPowerOffModeEndsADeletionThatWaitsForTheGuest() {
    ProviderRun run = asked(spec -> spec.powerOffMode = "soft");
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    faults(fault("vsphere:ShutdownGuest", Fault.Kind.ERROR, 1, 0));
    run.deprovision("w-0");
    untilSaid(run, "ShutdownGuest");
    assertThat(live()).hasSize(1);

    run.edit(run.object(VSphereMachine.class, "w-0"), next -> next.getSpec().powerOffMode = "hard");

    run.until("it is gone", () -> run.machines().isEmpty());
    assertThat(live()).isEmpty();
    assertThat(run.snapshot().operations()).isEmpty();
  }
}

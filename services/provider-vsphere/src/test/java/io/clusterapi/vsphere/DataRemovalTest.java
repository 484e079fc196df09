package io.clusterapi.vsphere;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.vsphere.VSphereMachine;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.vsphere.planning.PartKinds;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The bootstrap data leaves vCenter once the guest has read it. */
class DataRemovalTest extends OnSimulator<VSphereFixture> {
  private static final String DATA = "<key>guestinfo.userdata</key>";

  private ProviderRun run;

  DataRemovalTest() {
    super(new VSphereFixture());
  }

  @Test
  void aGuestWithAnAddressLosesItsDataAndKeepsItsMetadataThroughARestart() {
    startWorker(VSphereFixture.template());
    run.until("the data is removed", () -> !options().contains(DATA));
    assertThat(calls("PowerOnVM_Task")).isEqualTo(1);
    assertThat(calls("PowerOffVM_Task")).isZero();

    powerOffUntilRestarted();

    assertThat(options()).contains("<key>guestinfo.metadata</key>").doesNotContain(DATA);
    run.until("nothing is amiss", () -> run.complaints().isEmpty());
    run.delete();
  }

  @Test
  void aGuestWithoutAnAddressKeepsItsDataUntilItsNodeJoins() {
    startWorkerWithoutAddress();
    run.during(Duration.ofMinutes(2));
    assertThat(options()).contains(DATA);

    run.restart();
    run.joined("w-0");

    run.until("the data is removed", () -> !options().contains(DATA));
  }

  @Test
  void aRefusedRemovalIsReportedAndRepeatedAndTheMachineStaysReady() {
    refuseRemoval();
    assertThat(run.object(VSphereMachine.class, "w-0").getStatus().conditions)
        .filteredOn(condition -> !condition.getStatus().equals("True"))
        .extracting(Condition::getType)
        .containsExactly("BootstrapDataRemoved");
    powerOffUntilRestarted();

    faults();

    run.until("nothing is amiss", () -> run.complaints().isEmpty());
    assertThat(options()).doesNotContain(DATA);
  }

  @Test
  void aRefusedRemovalDoesNotBlockTheDeletion() {
    refuseRemoval();
    run.restart();
    run.delete();
  }

  private void refuseRemoval() {
    startWorkerWithoutAddress();
    faults(
        new Fault(
            "vsphere:ReconfigVM_Task",
            Fault.Kind.ERROR,
            null,
            0,
            null,
            0,
            500,
            "NoPermission",
            null,
            null));
    run.joined("w-0");
    untilSaid(run, "BootstrapDataRemoved", "NoPermission");
  }

  private void startWorkerWithoutAddress() {
    VSphereMachineTemplate template = VSphereFixture.template();
    var device = template.getSpec().template.spec.network.devices.getFirst();
    device.dhcp4 = false;
    device.skipIPAllocation = true;
    startWorker(template);
  }

  private void startWorker(VSphereMachineTemplate template) {
    run = provisioned(VSphereFixture.cluster(), template);
    run.provision("w-0", false, "");
    run.until("it is provisioned", () -> run.provisioned("w-0"));
  }

  private void powerOffUntilRestarted() {
    new VimByHand(cloud.simulator().uri()).powerOff(moref());
    run.until("it is powered on again", () -> calls("PowerOnVM_Task") == 2);
  }

  private String options() {
    return new VimByHand(cloud.simulator().uri()).property(moref(), "config.extraConfig");
  }

  private String moref() {
    return run.machineParts("w-0").get(PartKinds.KEY_MACHINE).attribute("object");
  }

  private int calls(String method) {
    return cloud.simulator().faults().calls().getOrDefault("vsphere:" + method, 0);
  }
}

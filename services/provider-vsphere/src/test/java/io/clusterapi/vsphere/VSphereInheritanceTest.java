package io.clusterapi.vsphere;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.provider.contract.InheritanceContract;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.vsphere.planning.MachineParts;
import io.clusterapi.vsphere.planning.PartKinds;
import org.junit.jupiter.api.Test;

/** Virtual machines whose instanceUuid is the UID of no object, and that lack our options. */
class VSphereInheritanceTest extends InheritanceContract<VSphereFixture> {
  VSphereInheritanceTest() {
    super(new VSphereFixture());
  }

  @Test
  void anInheritedMachineIsMarkedLosesItsBootstrapDataAndIsSwitchedOnAgain() {
    ProviderRun run = arrive();
    assertThat(surveyAll(run)).isEmpty();
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    String moref = run.machineParts("w-0").get(PartKinds.KEY_MACHINE).attribute("object");
    VimByHand vim = new VimByHand(cloud.simulator().uri());
    run.until(
        "it is marked",
        () -> vim.property(moref, "config.extraConfig").contains(MachineParts.OWNER_UID));
    run.until(
        "its bootstrap data is removed",
        () -> !vim.property(moref, "config.extraConfig").contains("guestinfo.userdata"));

    vim.powerOff(moref);
    await(() -> vim.property(moref, "runtime.powerState").contains("poweredOff"));

    run.until("it runs", () -> vim.property(moref, "runtime.powerState").contains("poweredOn"));
    run.until("nothing is amiss", () -> run.complaints().isEmpty());
    assertThat(made("virtual-machine")).isEqualTo(2);
  }

  /** Upstream makes nothing in vCenter for a cluster. */
  @Override
  protected void layOutCluster(ProviderRun run, ObjectNode cluster) {
    cluster.set("status", json("{'initialization':{'provisioned':true}}"));
  }

  @Override
  protected String layOutMachine(ProviderRun run, String name, boolean controlPlane) {
    return "vsphere://"
        + new VimByHand(cloud.simulator().uri())
            .cloneAsUpstream("/dc-1/vm/ubuntu-2404-kube-v1.35.3", name);
  }

  @Override
  protected String missingHost() {
    return "vsphere://42000000-0000-0000-0000-000000000000";
  }
}

package io.clusterapi.vsphere;

import io.clusterapi.provider.contract.ProviderFixture.Planted;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.LedgerEntry;
import java.util.List;

/** What the CSI driver and other users create beside a cluster. vSphere has no load balancers. */
record WorkloadResources(ProviderRun run) {
  /**
   * @param host a virtual machine of the cluster
   */
  Planted plant(String host) {
    VimByHand vim = new VimByHand(run.surroundings().simulator().uri());
    String datastore = vim.datastore(host);
    vim.createDisk("pvc-orders", datastore);
    vim.attachDisk(host, find("pvc-orders").token(), datastore);
    vim.createDisk("of-another-team", datastore);
    vim.cloneAsUpstream("/dc-1/vm/ubuntu-2404-kube-v1.35.3", "unrelated");
    return new Planted(
        List.of(),
        List.of(find("pvc-orders").id()),
        List.of(find("of-another-team").id(), find("unrelated").id()));
  }

  private LedgerEntry find(String name) {
    return run.surroundings().simulator().ledger().live().stream()
        .filter(entry -> entry.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}

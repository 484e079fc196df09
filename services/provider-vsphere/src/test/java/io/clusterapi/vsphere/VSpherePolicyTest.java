package io.clusterapi.vsphere;

import io.clusterapi.provider.contract.PolicyContract;

class VSpherePolicyTest extends PolicyContract<VSphereFixture> {
  VSpherePolicyTest() {
    super(
        new VSphereFixture(),
        "VirtualMachine.Config.AdvancedConfig",
        "Permission to perform this operation was denied");
  }
}

package io.clusterapi.azure;

import io.clusterapi.provider.contract.BootFailureContract;

class AzureBootFailureTest extends BootFailureContract {
  AzureBootFailureTest() {
    super(
        new AzureFixture(),
        "compute:POST virtualMachines/retrieveBootDiagnosticsData",
        "/opt/missing/setup: No such file");
  }
}

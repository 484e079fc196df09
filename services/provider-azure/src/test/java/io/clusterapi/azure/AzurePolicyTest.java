package io.clusterapi.azure;

import io.clusterapi.provider.contract.PolicyContract;

class AzurePolicyTest extends PolicyContract<AzureFixture> {
  AzurePolicyTest() {
    super(
        new AzureFixture(),
        "Microsoft.Network/networkSecurityGroups/join/action",
        "on the linked scope");
  }
}

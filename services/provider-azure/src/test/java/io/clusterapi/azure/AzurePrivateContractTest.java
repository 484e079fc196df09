package io.clusterapi.azure;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

/** The contract for a private dual-stack cluster with bastion, peering and DNS zone. */
@Tag("ci")
class AzurePrivateContractTest extends ProviderContract {
  AzurePrivateContractTest() {
    super(new AzureNetworksFixture(AzureNetworksFixture.PRIVATE), FURTHER_FIXTURE);
  }
}

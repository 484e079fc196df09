package io.clusterapi.azure;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

/** The contract for a cluster in an edge zone whose API server has two load balancers. */
@Tag("ci")
class AzureEdgeZoneContractTest extends ProviderContract {
  AzureEdgeZoneContractTest() {
    super(new AzureNetworksFixture(AzureNetworksFixture.EDGE), FURTHER_FIXTURE);
  }
}

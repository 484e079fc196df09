package io.clusterapi.azure;

import io.clusterapi.provider.contract.PoolFaultsContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class AzurePoolFaultsTest extends PoolFaultsContract<AzureFixture> {
  AzurePoolFaultsTest() {
    super(new AzureFixture());
  }
}

package io.clusterapi.azure;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

@Tag("turn-8")
class AzureContractTest extends ProviderContract {
  AzureContractTest() {
    super(new AzureFixture());
  }
}

package io.clusterapi.azure;

import io.clusterapi.provider.contract.ContractNotices;
import org.junit.jupiter.api.Tag;

@Tag("turn-8")
class AzureContractNoticesTest extends ContractNotices {
  AzureContractNoticesTest() {
    super(new AzureFixture());
  }
}

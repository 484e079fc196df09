package io.clusterapi.maas;

import io.clusterapi.provider.contract.ContractNotices;
import org.junit.jupiter.api.Tag;

@Tag("turn-2")
class MaasContractNoticesTest extends ContractNotices {
  MaasContractNoticesTest() {
    super(new MaasFixture());
  }
}

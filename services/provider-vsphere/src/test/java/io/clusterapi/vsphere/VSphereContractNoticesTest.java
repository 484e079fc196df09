package io.clusterapi.vsphere;

import io.clusterapi.provider.contract.ContractNotices;
import org.junit.jupiter.api.Tag;

@Tag("turn-3")
class VSphereContractNoticesTest extends ContractNotices {
  VSphereContractNoticesTest() {
    super(new VSphereFixture());
  }
}

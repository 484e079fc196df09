package io.clusterapi.vsphere;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

@Tag("turn-3")
class VSphereContractTest extends ProviderContract {
  VSphereContractTest() {
    super(new VSphereFixture());
  }
}

package io.clusterapi.maas;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

@Tag("turn-2")
class MaasContractTest extends ProviderContract {
  MaasContractTest() {
    super(new MaasFixture());
  }
}

package io.clusterapi.aws;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

@Tag("long")
@Tag("turn-5")
class EksContractTest extends ProviderContract {
  EksContractTest() {
    super(new EksFixture());
  }
}

package io.clusterapi.aws;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class EksContractTest extends ProviderContract {
  EksContractTest() {
    super(new EksFixture(), FURTHER_FIXTURE);
  }
}

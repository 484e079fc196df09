package io.clusterapi.aws;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

@Tag("turn-1")
class AwsContractTest extends ProviderContract {
  AwsContractTest() {
    super(new AwsFixture());
  }
}

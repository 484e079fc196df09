package io.clusterapi.aws;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class AwsIgnitionContractTest extends ProviderContract {
  AwsIgnitionContractTest() {
    super(new AwsIgnitionFixture(), FURTHER_FIXTURE);
  }
}

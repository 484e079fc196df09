package io.clusterapi.aws;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class AwsIpv6ContractTest extends ProviderContract {
  AwsIpv6ContractTest() {
    super(new AwsIpv6Fixture(), FURTHER_FIXTURE);
  }
}

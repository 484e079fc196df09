package io.clusterapi.aws;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

@Tag("long")
@Tag("turn-9")
class AwsIpv6ContractTest extends ProviderContract {
  AwsIpv6ContractTest() {
    super(new AwsIpv6Fixture());
  }
}

package io.clusterapi.aws;

import io.clusterapi.provider.contract.PoolFaultsContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class AwsPoolFaultsTest extends PoolFaultsContract<AwsFixture> {
  AwsPoolFaultsTest() {
    super(new AwsFixture());
  }
}

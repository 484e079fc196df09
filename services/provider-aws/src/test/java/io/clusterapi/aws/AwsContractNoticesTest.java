package io.clusterapi.aws;

import io.clusterapi.provider.contract.ContractNotices;
import org.junit.jupiter.api.Tag;

@Tag("turn-1")
class AwsContractNoticesTest extends ContractNotices {
  AwsContractNoticesTest() {
    super(new AwsFixture());
  }
}

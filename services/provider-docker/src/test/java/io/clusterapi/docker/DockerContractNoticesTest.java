package io.clusterapi.docker;

import io.clusterapi.provider.contract.ContractNotices;
import org.junit.jupiter.api.Tag;

@Tag("turn-11")
class DockerContractNoticesTest extends ContractNotices {
  DockerContractNoticesTest() {
    super(new DockerFixture());
  }
}

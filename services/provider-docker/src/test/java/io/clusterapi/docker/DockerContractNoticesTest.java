package io.clusterapi.docker;

import io.clusterapi.provider.contract.ContractNotices;

class DockerContractNoticesTest extends ContractNotices {
  DockerContractNoticesTest() {
    super(new DockerFixture());
  }
}

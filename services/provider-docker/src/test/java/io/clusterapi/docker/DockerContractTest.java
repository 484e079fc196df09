package io.clusterapi.docker;

import io.clusterapi.provider.contract.ProviderContract;

class DockerContractTest extends ProviderContract {
  DockerContractTest() {
    super(new DockerFixture());
  }
}

package io.clusterapi.docker;

import io.clusterapi.provider.contract.ProviderContract;
import org.junit.jupiter.api.Tag;

@Tag("turn-11")
class DockerContractTest extends ProviderContract {
  DockerContractTest() {
    super(new DockerFixture());
  }
}

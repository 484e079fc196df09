package io.clusterapi.docker;

import io.clusterapi.provider.contract.PoolFaultsContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class DockerPoolFaultsTest extends PoolFaultsContract<DockerFixture> {
  DockerPoolFaultsTest() {
    super(new DockerFixture());
  }
}

package io.clusterapi.maas;

import io.clusterapi.provider.contract.BootFailureContract;

class MaasBootFailureTest extends BootFailureContract {
  MaasBootFailureTest() {
    super(new MaasFixture(), "maas:ListEvents", "Node post-installation failure");
  }
}

package io.clusterapi.aws;

import io.clusterapi.provider.contract.PoolFaultsContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class NodeGroupFaultsTest extends PoolFaultsContract<NodeGroupFixture> {
  NodeGroupFaultsTest() {
    super(new NodeGroupFixture());
  }
}

package io.clusterapi.gateway.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeletionOrderTest {
  @Test
  void snapshotsGoAfterTheirClusterAndBeforeTheirStore() {
    List<List<Kind>> stages = DeletionOrder.stages(Kinds.all());

    assertThat(stages.get(0)).extracting(Kind::kind).containsExactly("Cluster");
    assertThat(stages.get(1)).extracting(Kind::kind).contains("EtcdSnapshot");
    assertThat(stages.get(2)).extracting(Kind::kind).contains("SnapshotStore", "Secret");
  }
}

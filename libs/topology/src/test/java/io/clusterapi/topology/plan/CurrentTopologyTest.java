package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.MachinePool;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CurrentTopologyTest {
  @ParameterizedTest
  @CsvSource({"v1.34.5-eks-0a1b2c3, false", "v1.34.0+k3s1, false", "v1.33.7-eks-0a1b2c3, true"})
  void aPoolsUpgradeEndsWithAVendorsBuildOfItsVersion(String kubelet, boolean upgrading) {
    ObjectNode pool = Mapper.json().createObjectNode();
    pool.withObject("/spec/template/spec").put("version", "v1.34.0");
    pool.withArray("/status/versions").addObject().put("version", kubelet);

    assertThat(CurrentTopology.isUpgrading(Mapper.fromTree(pool, MachinePool.class)))
        .isEqualTo(upgrading);
  }
}

package io.clusterapi.controlplane.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.testing.OptionalFields;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every optional field of a KubeadmControlPlane may be left out. It has some 400. */
@Tag("ci")
class OptionalFieldsTest {

  @Test
  void ofAKubeadmControlPlaneMayBeLeftOut() {
    ObjectNode valid = Mapper.toTree(new FakeCluster(1).controlPlane());
    valid.remove("status");
    ((ObjectNode) valid.get("metadata")).retain("name");
    ((ObjectNode) valid.get("metadata")).put("namespace", "default");
    OptionalFields found =
        OptionalFields.leaveOut(
            Kinds.of(KubeadmControlPlane.class), valid, Map.of(), new ControlPlanes(), 4);
    assertThat(found.failures()).isEmpty();
    assertThat(found.unfilled())
        .as("fields for which no value is guessed that is accepted")
        .containsExactlyInAnyOrder(
            "spec.kubeadmConfigSpec.clusterConfiguration.etcd.local",
            "spec.kubeadmConfigSpec.diskSetup.partitions.layout",
            "spec.kubeadmConfigSpec.ignition",
            "spec.kubeadmConfigSpec.initConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds",
            "spec.kubeadmConfigSpec.joinConfiguration.discovery.file.kubeConfig.user.exec",
            "spec.kubeadmConfigSpec.joinConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds",
            "spec.machineNaming");
  }

  /** A control plane of one machine. */
  private static final class ControlPlanes implements OptionalFields.Planners {
    private FakeCluster cluster;

    @Override
    public boolean create(HasMetadata object) {
      cluster = new FakeCluster(1);
      put(object);
      return true;
    }

    /** Lets every neighbour act until there is nothing left to do. */
    @Override
    public HasMetadata use() {
      for (int step = 0; step < 1000; step++) {
        boolean acted = false;
        for (var actor : cluster.actors().values()) {
          acted |= actor.getAsBoolean();
        }
        if (!acted) {
          return cluster.controlPlane();
        }
      }
      throw new AssertionError("does not come to rest: " + cluster.done);
    }

    @Override
    public void change(HasMetadata object) {
      put(object);
    }

    private void put(HasMetadata object) {
      KubeadmControlPlane next = Mapper.copy(cluster.controlPlane(), KubeadmControlPlane.class);
      next.setSpec(((KubeadmControlPlane) object).getSpec());
      cluster.table.update(next);
      cluster.table.settle();
    }
  }
}

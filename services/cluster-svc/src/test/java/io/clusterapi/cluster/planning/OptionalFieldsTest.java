package io.clusterapi.cluster.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.loop.testing.OptionalFields;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.addons.ClusterResourceSet;
import io.clusterapi.model.addons.ClusterResourceSetBinding;
import io.clusterapi.model.core.Cluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Every optional field of cluster-svc's kinds may be left out. */
class OptionalFieldsTest {
  private static final String TEMPLATE =
      "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Template\",\"name\":\"t\"}";

  @Test
  void ofAClusterMayBeLeftOut() {
    OptionalFields found =
        leaveOut(
            Cluster.class,
            """
            {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster",
             "metadata":{"name":"c1","namespace":"default"},
             "spec":{
               "controlPlaneRef":{"apiGroup":"controlplane.cluster.x-k8s.io","kind":"KubeadmControlPlane","name":"kcp"},
               "infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSCluster","name":"aws"}}}
            """,
            Map.of(
                "spec.topology.classRef.namespace",
                "\"default\"",
                "spec.topology.controlPlane.healthCheck.remediation.templateRef",
                TEMPLATE,
                "spec.topology.workers.machineDeployments.healthCheck.remediation.templateRef",
                TEMPLATE,
                "spec.topology.controlPlane.healthCheck.remediation.triggerIf.unhealthyInRange",
                "\"[1-3]\"",
                "spec.topology.workers.machineDeployments.healthCheck.remediation.triggerIf.unhealthyInRange",
                "\"[1-3]\""));
    assertThat(found.failures()).isEmpty();
    assertThat(found.unfilled())
        .as("the fields that the API rejects")
        .containsExactlyInAnyOrder(
            "spec.topology.workers.machineDeployments.version",
            "spec.topology.workers.machinePools.version");
  }

  @Test
  void ofAClusterResourceSetMayBeLeftOut() {
    OptionalFields found =
        leaveOut(
            ClusterResourceSet.class,
            """
            {"apiVersion":"addons.cluster.x-k8s.io/v1beta2","kind":"ClusterResourceSet",
             "metadata":{"name":"cni","namespace":"default"},
             "spec":{"clusterSelector":{"matchLabels":{"cni":"calico"}},
               "resources":[{"kind":"ConfigMap","name":"calico"}]}}
            """,
            Map.of(
                "spec.clusterSelector.matchExpressions",
                "[{\"key\":\"cni\",\"operator\":\"In\",\"values\":[\"calico\"]}]"));
    assertThat(found.failures()).isEmpty();
    assertThat(found.unfilled()).isEmpty();
  }

  @Test
  void ofAClusterResourceSetBindingMayBeLeftOut() {
    OptionalFields found =
        leaveOut(
            ClusterResourceSetBinding.class,
            """
            {"apiVersion":"addons.cluster.x-k8s.io/v1beta2","kind":"ClusterResourceSetBinding",
             "metadata":{"name":"c1","namespace":"default"},"spec":{"clusterName":"c1"}}
            """,
            Map.of());
    assertThat(found.failures()).isEmpty();
    assertThat(found.unfilled()).isEmpty();
  }

  private static <T extends HasMetadata> OptionalFields leaveOut(
      Class<T> type, String valid, Map<String, String> values) {
    ObjectNode object = Mapper.toTree(ClusterWorld.read(valid, type));
    return OptionalFields.leaveOut(Kinds.of(type), object, values, new Planners());
  }

  /** A cluster whose infrastructure and control plane come up beside the object. */
  private static final class Planners implements OptionalFields.Planners {
    private ClusterWorld world;
    private HasMetadata created;

    @Override
    public boolean create(HasMetadata object) {
      created = object;
      world = new ClusterWorld();
      if (!(object instanceof Cluster)) {
        world.create();
      }
      world.source("ConfigMap", "calico", "1", "");
      world.cluster.put(object);
      reconcile();
      return true;
    }

    @Override
    public HasMetadata use() {
      world.infrastructure(true, "api.example.com");
      world.controlPlane(true, true);
      world.workers(DeletionStage.NONE, 3);
      world.link(true, world.cluster.now());
      reconcile();
      return world.cluster.get(created.getClass(), created.getMetadata().getName());
    }

    @Override
    public void change(HasMetadata object) {
      world.cluster.put(object);
      reconcile();
    }

    private void reconcile() {
      assertThat(world.reconcile().faults()).isEmpty();
    }
  }
}

package io.clusterapi.provider.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.provider.contract.ProviderCluster;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without a topology, another tool may be the controller of a Cluster's infrastructure. */
class AdoptionControllerTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyAClusterWithATopologyControlsItsInfrastructure(boolean topology) {
    ProviderCluster snapshot = ProviderCluster.withoutPlanners();
    AWSCluster infrastructure = new AWSCluster();
    infrastructure.setMetadata(new ObjectMetaBuilder().withName("demo").build());
    snapshot.add(infrastructure);
    Reference reference = new Reference();
    reference.setKind("AWSCluster");
    reference.setName("demo");
    Meta meta =
        Meta.newBuilder()
            .setApiVersion("cluster.x-k8s.io/v1beta2")
            .setKind("Cluster")
            .setNamespace("default")
            .setName("demo")
            .setUid("uid-demo")
            .setCluster("demo")
            .setResourceVersion(1)
            .setCreatedAt(Instant.EPOCH)
            .setLabels(topology ? Map.of("topology.cluster.x-k8s.io/owned", "") : Map.of())
            .build();
    snapshot.publish(
        ClusterDesired.newBuilder().setMeta(meta).setInfrastructureRef(reference).build());

    List<Effect> effects =
        new Adoption<>(AWSCluster.class, AWSMachineTemplate.class, AWSMachine.class).plan(snapshot);

    assertThat(((Effect.Update) effects.getFirst()).resource().getMetadata().getOwnerReferences())
        .extracting(owner -> Boolean.TRUE.equals(owner.getController()))
        .containsExactly(topology);
  }
}

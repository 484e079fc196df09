package io.clusterapi.provider.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.provider.contract.ProviderCluster;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which machine templates a Cluster owns, and so deletes. */
class TemplateOwnersTest {
  private static final String OF_TOPOLOGY = "topology.cluster.x-k8s.io/owned";

  private final ProviderCluster snapshot = ProviderCluster.withoutPlanners();
  private final ClusterDesired cluster =
      ClusterDesired.newBuilder()
          .setMeta(
              Meta.newBuilder()
                  .setApiVersion("cluster.x-k8s.io/v1beta2")
                  .setKind("Cluster")
                  .setNamespace("default")
                  .setName("demo")
                  .setUid("uid-demo")
                  .setCluster("demo")
                  .setResourceVersion(1)
                  .setCreatedAt(Instant.EPOCH)
                  .build())
          .build();

  @Test
  void theTemplateOfAHostGetsItsOwnerBackBesideOtherClusters() {
    AWSMachineTemplate template = template("workers", Map.of());
    template
        .getMetadata()
        .setOwnerReferences(List.of(owner("other", "uid-other"), owner("demo", "uid-before")));
    snapshot.put(template);
    host("workers", Map.of());

    assertThat(adopted())
        .singleElement()
        .extracting(ObjectMeta::getOwnerReferences)
        .isEqualTo(List.of(owner("other", "uid-other"), owner("demo", "uid-demo")));
  }

  @Test
  void aCopyOfTheTopologyNeedsNoHostButMustBeThisClusters() {
    template("demo-md-0", Map.of(OF_TOPOLOGY, "", Marks.CLUSTER_NAME, "demo"));
    template("demo-2-md-0", Map.of(OF_TOPOLOGY, "", Marks.CLUSTER_NAME, "demo-2"));
    template("demo-by-hand", Map.of(Marks.CLUSTER_NAME, "demo"));
    host("demo-2-md-0", Map.of());

    assertThat(adopted()).extracting(ObjectMeta::getName).containsExactly("demo-md-0");
  }

  @Test
  void theTemplateOfAClassAndAPausedTemplateStayWithoutTheCluster() {
    template("of-class", Map.of());
    host("of-class", Map.of(OF_TOPOLOGY, ""));
    AWSMachineTemplate paused = template("paused", Map.of());
    paused.getMetadata().setAnnotations(Map.of(Marks.PAUSED, ""));
    snapshot.put(paused);
    host("paused", Map.of());

    assertThat(adopted()).isEmpty();
  }

  @Test
  void aPausedClusterAdoptsNothing() {
    template("workers", Map.of());
    host("workers", Map.of());
    cluster.setPaused(true);

    assertThat(adopted()).isEmpty();
  }

  private List<ObjectMeta> adopted() {
    snapshot.publish(cluster);
    return new Adoption<>(AWSCluster.class, AWSMachineTemplate.class, AWSMachine.class)
        .plan(snapshot).stream()
            .map(effect -> ((Effect.Update) effect).resource().getMetadata())
            .toList();
  }

  private AWSMachineTemplate template(String name, Map<String, String> labels) {
    AWSMachineTemplate template = new AWSMachineTemplate();
    template.setMetadata(new ObjectMetaBuilder().withName(name).withLabels(labels).build());
    snapshot.add(template);
    return template;
  }

  private void host(String template, Map<String, String> labels) {
    AWSMachine host = new AWSMachine();
    host.setMetadata(
        new ObjectMetaBuilder()
            .withName("of-" + template)
            .withLabels(labels)
            .addToLabels(Marks.CLUSTER_NAME, "demo")
            .withAnnotations(Map.of(Marks.CLONED_FROM_NAME, template))
            .build());
    snapshot.add(host);
  }

  private static OwnerReference owner(String name, String uid) {
    return new OwnerReference("cluster.x-k8s.io/v1beta2", null, null, "Cluster", name, uid);
  }
}

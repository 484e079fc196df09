package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.UsedSecrets;
import io.clusterapi.model.bootstrap.KubeadmConfigTemplate;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentSpec;
import io.clusterapi.topology.explain.TopologyChange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which labels and annotations of a class reach which objects, and when templates go. */
class PlannedMetadataTest {
  private final ExampleClass world;

  PlannedMetadataTest() throws IOException {
    world = new ExampleClass();
  }

  @Test
  void theMetadataOfAControlPlaneTemplateStaysOnTheControlPlane() {
    mark(original("KubeadmControlPlaneTemplate").withObject("/spec/template/metadata"), "plane");
    mark(
        original("KubeadmControlPlaneTemplate")
            .withObject("/spec/template/spec/machineTemplate/metadata"),
        "machines");

    world.run();

    ObjectNode plane = controlPlane();
    assertThat(plane.at("/metadata/labels").has("plane")).isTrue();
    assertThat(plane.at("/metadata/annotations").has("plane")).isTrue();
    assertThat(plane.at("/spec/machineTemplate/metadata/labels").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("machines", Groups.CLUSTER_NAME_LABEL, TopologyLabels.OWNED);
    assertThat(plane.at("/spec/machineTemplate/metadata/annotations").fieldNames())
        .toIterable()
        .containsExactly("machines");
  }

  @Test
  void aCopyHasTheAnnotationsOfItsOriginalWithoutThoseAboutTheOriginal() {
    original("KubeadmConfigTemplate")
        .withObject("/metadata/annotations")
        .put("team", "a")
        .put("kubectl.kubernetes.io/last-applied-configuration", "{}")
        .put(TopologyLabels.CLONED_FROM_NAME, "another")
        .put(UsedSecrets.RESTRICTED_BY, "somebody");

    world.run();

    assertThat(world.all(KubeadmConfigTemplate.class).getFirst().getMetadata().getAnnotations())
        .containsOnlyKeys("team", TopologyLabels.CLONED_FROM_NAME, TopologyLabels.CLONED_FROM_KIND)
        .doesNotContainValue("another");
  }

  /** Release 0.3 copied no annotations, and gave the control plane's metadata to its Machines. */
  @Test
  void theObjectsOfRelease03ChangeInPlace() {
    mark(original("KubeadmControlPlaneTemplate").withObject("/spec/template/metadata"), "plane");
    world.run();
    mark(controlPlane().withObject("/spec/machineTemplate/metadata"), "plane");
    for (String kind : List.of("AWSMachineTemplate", "KubeadmConfigTemplate")) {
      originals(kind).forEach(one -> one.withObject("/metadata/annotations").put("team", "a"));
    }
    List<ObjectNode> before = stored(world.plan());

    TopologyPlan plan = world.plan();
    world.apply();

    assertThat(TopologyChange.of(plan, before, stored(plan)))
        .hasSize(4)
        .allMatch(change -> change.action() == TopologyChange.Action.CHANGE)
        .noneMatch(TopologyChange::replacesMachines)
        .flatExtracting(TopologyChange::fields)
        .allMatch(field -> field.path().contains("metadata."));
  }

  @Test
  void aTimeForARolloutKeepsTheStrategyOfTheClass() {
    ClusterClassSpec.RolloutClass ofClass =
        Mapper.value(
            Mapper.valueToTree(Map.of("strategy", Map.of("type", "OnDelete"))),
            ClusterClassSpec.RolloutClass.class);
    world.clusterClass.getSpec().workers.machineDeployments.getFirst().rollout = ofClass;
    MachineDeploymentSpec.Rollout rollout = new MachineDeploymentSpec.Rollout();
    rollout.after = "2030-01-01T00:00:00Z";
    world.cluster.getSpec().topology.workers.machineDeployments.getFirst().rollout = rollout;

    world.run();

    MachineDeploymentSpec.Rollout planned = deployment().getSpec().rollout;
    assertThat(planned.after).isEqualTo(rollout.after);
    assertThat(planned.strategy.type).isEqualTo("OnDelete");
  }

  @Test
  void templatesGoWhenOnlyTheFinalizerOfTheTopologyHoldsTheirWorkers() {
    world.run();
    world.cluster.getSpec().topology.workers.machineDeployments = List.of();
    String name = deployment().getMetadata().getName();
    ObjectNode deployment = world.stored("MachineDeployment", name);
    ObjectNode set = world.stored("MachineSet", name + "-x");
    delete(set, "machineset.topology.cluster.x-k8s.io");
    delete(
        deployment,
        "machinedeployment.topology.cluster.x-k8s.io",
        "cluster.x-k8s.io/machinedeployment");
    assertThat(world.plan().delete()).noneMatch(one -> one.kind().endsWith("Template"));

    delete(deployment, "machinedeployment.topology.cluster.x-k8s.io");

    assertThat(world.plan().delete())
        .extracting(one -> one.kind())
        .contains("AWSMachineTemplate", "KubeadmConfigTemplate");
  }

  private static void delete(ObjectNode object, String... finalizers) {
    object
        .withObject("/metadata")
        .put("deletionTimestamp", "2026-01-01T00:00:00Z")
        .set("finalizers", Mapper.json().valueToTree(finalizers));
  }

  private List<ObjectNode> stored(TopologyPlan plan) {
    return plan.apply().stream()
        .map(one -> world.stored(one.path("kind").asText(), Metadata.name(one)).deepCopy())
        .toList();
  }

  private MachineDeployment deployment() {
    return world.all(MachineDeployment.class).getFirst();
  }

  private ObjectNode controlPlane() {
    return world.stored("KubeadmControlPlane", world.cluster.getSpec().controlPlaneRef.name);
  }

  private ObjectNode original(String kind) {
    return originals(kind).getFirst();
  }

  private List<ObjectNode> originals(String kind) {
    return TemplateKey.all(world.clusterClass.getSpec()).stream()
        .filter(key -> key.kind().equals(kind))
        .map(key -> world.template(kind, key.name()))
        .toList();
  }

  private static void mark(ObjectNode metadata, String key) {
    metadata.withObjectProperty("labels").put(key, "x");
    metadata.withObjectProperty("annotations").put(key, "x");
  }
}

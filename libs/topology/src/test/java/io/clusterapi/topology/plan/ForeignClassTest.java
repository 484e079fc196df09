package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.ClusterTopology;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A class whose templates are those of foreign providers. */
class ForeignClassTest {
  private static final String MANIFEST =
      """
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: ClusterClass
      metadata: {name: toys}
      spec:
        infrastructure:
          templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1, kind: ToyClusterTemplate, name: net}
        controlPlane:
          templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1alpha1, kind: ToyControlPlaneTemplate, name: cp}
          machineInfrastructure:
            templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1, kind: ToyMachineTemplate, name: host}
          deletion: {nodeDrainTimeoutSeconds: 90}
        workers:
          machineDeployments:
          - class: worker
            bootstrap:
              templateRef: {apiVersion: bootstrap.example.com/v1alpha1, kind: ToyConfigTemplate, name: join}
            infrastructure:
              templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1, kind: ToyMachineTemplate, name: host}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
      kind: ToyClusterTemplate
      metadata: {name: net}
      spec: {template: {spec: {keys: [], controlPlaneEndpoint: {host: "", port: 0}}}}
      ---
      apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
      kind: ToyControlPlaneTemplate
      metadata: {name: cp, annotations: {capi.clusterapi.io/contract: v1beta1}}
      spec: {template: {spec: {}}}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
      kind: ToyMachineTemplate
      metadata: {name: host}
      spec: {template: {spec: {size: small}}}
      ---
      apiVersion: bootstrap.example.com/v1alpha1
      kind: ToyConfigTemplate
      metadata: {name: join}
      spec: {template: {spec: {}}}
      ---
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata: {name: shop}
      spec:
        topology:
          classRef: {name: toys}
          version: v1.34.0
          workers: {machineDeployments: [{class: worker, name: md}]}
      """;

  @BeforeEach
  void addBridge() {
    ForeignKinds.setBridged(true);
  }

  @AfterEach
  void restoreSettings() {
    ForeignKinds.setBridged(false);
    LeftVersions.NONE.install();
  }

  private static JsonNode findSpec(ExampleClass world, String kind) {
    return world.plan().apply().stream()
        .filter(object -> object.path("kind").asText().equals(kind))
        .findFirst()
        .orElseThrow()
        .path("spec");
  }

  @Test
  void aForeignObjectKeepsItsEmptyListsButLeavesTheEndpointToItsProvider() {
    assertThat(findSpec(new ExampleClass(MANIFEST), "ToyCluster").toString())
        .isEqualTo("{\"keys\":[]}");
  }

  @Test
  void theControlPlaneGetsTheFieldsOfItsContract() {
    JsonNode older =
        findSpec(new ExampleClass(MANIFEST), "ToyControlPlane").path("machineTemplate");
    JsonNode newer =
        findSpec(
                new ExampleClass(MANIFEST.replace("contract: v1beta1", "contract: v1beta2")),
                "ToyControlPlane")
            .path("machineTemplate");

    assertThat(older.fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("metadata", "infrastructureRef", "nodeDrainTimeout");
    assertThat(older.at("/infrastructureRef/apiVersion").asText())
        .isEqualTo(Groups.INFRASTRUCTURE + "/v1alpha1");
    assertThat(older.path("nodeDrainTimeout").asText()).isEqualTo("90s");
    assertThat(newer.at("/spec/infrastructureRef/apiGroup").asText())
        .isEqualTo(Groups.INFRASTRUCTURE);
    assertThat(newer.at("/spec/deletion/nodeDrainTimeoutSeconds").asInt()).isEqualTo(90);
  }

  @Test
  void aControlPlaneOfTheOlderContractGetsItsTaintsWithoutTheLevelSpec() {
    ExampleClass world = new ExampleClass(MANIFEST);
    world.cluster.getSpec().topology.controlPlane =
        Mapper.value(
            Manifests.value(
                "taints: [{key: a, effect: NoSchedule, propagation: Always}]", Limits.DEFAULT),
            ClusterTopology.ControlPlaneTopology.class);

    assertThat(findSpec(world, "ToyControlPlane").at("/machineTemplate/taints/0/key").asText())
        .isEqualTo("a");
  }

  @Test
  void workersFollowTheControlPlaneThroughAnUpgrade() {
    ExampleClass world = new ExampleClass(MANIFEST);
    world.apply();
    world.workersAreReady();
    reportVersion(world, "v1.34.0+toy.1");
    assertThat(world.apply()).isEmpty();
    assertThat(world.plan().waits()).isFalse();

    world.cluster.getSpec().topology.version = "v1.34.1";
    assertThat(world.apply()).singleElement().asString().startsWith("ToyControlPlane/");
    assertThat(world.apply()).as("a patch release counts too").isEmpty();
    reportVersion(world, "v1.34.1+toy.1");
    world.apply();
    assertThat(world.all(MachineDeployment.class).getFirst().getSpec().template.spec.version)
        .isEqualTo("v1.34.1");
  }

  private static void reportVersion(ExampleClass world, String version) {
    ObjectNode controlPlane =
        world.stored("ToyControlPlane", world.cluster.getSpec().controlPlaneRef.name);
    controlPlane.putObject("status").put("initialized", true).put("version", version);
  }

  @Test
  void theCopiesOfADisplacedProvidersKindAreListedAtTheBridge() {
    LeftVersions.parse(Groups.INFRASTRUCTURE).install();
    ExampleClass world = new ExampleClass(MANIFEST.replace("ToyMachine", "DevMachine"));

    assertThat(CurrentTopology.queries(world.cluster, world.clusterClass.getSpec()).keySet())
        .filteredOn(kind -> kind.owner() == Owner.BRIDGE)
        .extracting(Kind::kind)
        .containsExactlyInAnyOrder("DevMachineTemplate", "ToyConfigTemplate");
  }

  @Test
  void foreignKindsAreRefusedInPoolsAndWithoutTheBridge() {
    assertThatThrownBy(
            () -> new ExampleClass(MANIFEST.replaceFirst("machineDeployments", "machinePools")))
        .hasMessageContaining("which MachinePools do not support");
    ForeignKinds.setBridged(false);
    assertThatThrownBy(() -> new ExampleClass(MANIFEST))
        .hasMessageContaining("must be a kind that the management API serves");
  }
}

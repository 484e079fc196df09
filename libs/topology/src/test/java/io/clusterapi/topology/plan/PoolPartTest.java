package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.bootstrap.KubeadmConfigTemplate;
import io.clusterapi.model.core.ClusterTopology;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.TemplateMetadata;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.TopologyCheck;
import io.clusterapi.topology.explain.Origins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolPartTest {
  private final ExampleClass world;

  PoolPartTest() throws IOException {
    world =
        new ExampleClass(
            Files.readString(Path.of("src/test/resources/io/clusterapi/topology/plan/pools.yaml")));
    world.run();
    poolsAreReady();
  }

  @Test
  void aPoolGetsItsObjectsFromClassTopologyAndPatches() {
    assertThat(world.checkCluster()).isEmpty();
    JsonNode pool = world.stored("MachinePool", "shop-pool-a").path("spec");

    assertThat(pool.at("/failureDomains/0").asText()).isEqualTo("one");
    assertThat(pool.at("/template/metadata/labels/team").asText()).isEqualTo("a");
    assertThat(pool.at("/template/spec/deletion/nodeDrainTimeoutSeconds").asInt()).isEqualTo(60);
    assertThat(pool.at("/template/spec/deletion/nodeDeletionTimeoutSeconds").asInt()).isEqualTo(5);
    assertThat(world.stored("MachinePool", "shop-pool-b").at("/spec/failureDomains/0").asText())
        .isEqualTo("two");
    assertThat(
            world
                .stored("DevMachinePool", "shop-pool-a")
                .at("/spec/backend/docker/customImage")
                .asText())
        .isEqualTo("node:v1.34.6");
    assertThat(world.all(KubeadmConfig.class))
        .extracting(config -> config.getSpec().preKubeadmCommands.getFirst())
        .containsExactly("echo hi shop-pool-a", "echo hello shop-pool-b");
    assertThat(world.all(KubeadmConfigTemplate.class))
        .allMatch(copy -> copy.getSpec().template.spec.preKubeadmCommands == null);
    assertThat(world.apply()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "AWSMachinePool | v1beta2 | /awsLaunchTemplate/ami/id | {maxSize: 9, awsLaunchTemplate: {instanceType: m5.large, ami: {id: a}}}",
        "AzureMachinePool | v1beta1 | /template/vmSize | {location: westeurope, template: {vmSize: a, osDisk: {osType: Linux}}}"
      })
  void aCloudsPoolComesFromItsTemplateAndChangesInPlace(
      String kind, String version, String field, String spec) throws IOException {
    String api = "infrastructure.cluster.x-k8s.io/" + version;
    ExampleClass cloud =
        new ExampleClass(
            Files.readString(Path.of("src/test/resources/io/clusterapi/topology/plan/pools.yaml"))
                    .replace(
                        "*infra, kind: DevMachinePoolTemplate",
                        "%s, kind: %sTemplate".formatted(api, kind))
                    .replace("/backend/docker/customImage", field)
                    .replace("node:{{ .builtin.machinePool.version }}", "{{ .greeting }}")
                + "---\napiVersion: %s\nkind: %sTemplate\nmetadata: {name: dev}\nspec: {template: {spec: %s}}\n"
                    .formatted(api, kind, spec));
    cloud.run();

    assertThat(
            cloud
                .stored("MachinePool", "shop-pool-a")
                .at("/spec/template/spec/infrastructureRef/kind")
                .asText())
        .isEqualTo(kind);
    assertThat(cloud.stored(kind, "shop-pool-a").at("/spec" + field).asText()).isEqualTo("hi");
    assertThat(cloud.apply()).isEmpty();

    cloud
            .cluster
            .getSpec()
            .topology
            .workers
            .machinePools
            .getFirst()
            .variables
            .overrides
            .getFirst()
            .value =
        TextNode.valueOf("bye");
    assertThat(cloud.apply())
        .containsExactlyInAnyOrder(kind + "/shop-pool-a", "KubeadmConfig/shop-pool-a");
  }

  @Test
  void aVariableChangesTheConfigurationInPlaceAndIsExplained() {
    entry(0).variables.overrides.getFirst().value = TextNode.valueOf("bye");

    assertThat(world.apply()).containsExactly("KubeadmConfig/shop-pool-a");
    assertThat(
            new Origins(
                    world.cluster,
                    world.clusterClass.getSpec(),
                    world.plan(),
                    world.stored("KubeadmConfig", "shop-pool-a"))
                .of("spec.preKubeadmCommands[0]"))
        .extracting(Origins.Origin::detail)
        .contains("spec.topology.workers.machinePools[a].variables.overrides");
  }

  @Test
  void poolsFollowTheControlPlaneOneAtATimeBesideTheDeployments() {
    world.cluster.getSpec().topology.version = "v1.35.3";

    assertThat(world.apply()).singleElement().asString().startsWith("KubeadmControlPlane/");
    world.controlPlaneIsReady();
    assertThat(world.apply())
        .hasSize(3)
        .contains("DevMachinePool/shop-pool-a", "MachinePool/shop-pool-a")
        .anyMatch(id -> id.startsWith("MachineDeployment/"));
    world.workersAreReady();
    assertThat(world.apply()).isEmpty();
    assertThat(world.plan().upgrade().message())
        .contains("MachinePool shop-pool-a upgrading", "MachinePool shop-pool-b pending");
    poolsAreReady();
    assertThat(world.apply())
        .containsExactly("DevMachinePool/shop-pool-b", "MachinePool/shop-pool-b");
    poolsAreReady();
    assertThat(world.plan().waits()).isFalse();
  }

  @Test
  void aHeldPoolHoldsTheLaterPoolsOnly() {
    entry(0).metadata = new TemplateMetadata();
    entry(0).metadata.annotations = Map.of(TopologyLabels.HOLD_UPGRADES, "");
    world.cluster.getSpec().topology.version = "v1.35.3";
    world.run();
    world.run();

    assertThat(world.plan().upgrade().reason()).isEqualTo("MachinePoolsUpgradeDeferred");
    assertThat(world.all(MachinePool.class))
        .allMatch(pool -> pool.getSpec().template.spec.version.equals("v1.34.6"));
  }

  @Test
  void aRemovedPoolGoesBeforeTheObjectsThatItLeaves() {
    world.cluster.getSpec().topology.workers.machinePools.remove(1);

    assertThat(world.plan().waits()).isTrue();
    assertThat(world.apply()).containsExactly("-MachinePool/shop-pool-b");
    assertThat(world.apply())
        .containsExactly("-DevMachinePool/shop-pool-b", "-KubeadmConfig/shop-pool-b");
  }

  @Test
  void mistakesNameTheFieldOfThePool() {
    entry(1).className = "other";
    entry(0).variables.overrides.getFirst().name = "unknown";

    assertThat(world.checkCluster())
        .extracting(FieldError::path)
        .containsExactly(
            "spec.topology.workers.machinePools[0].variables.overrides[unknown]",
            "spec.topology.workers.machinePools[1].class");
    assertThat(TopologyCheck.checkUsers(world.clusterClass.getSpec(), List.of(world.cluster)))
        .singleElement()
        .asString()
        .contains("spec.workers.machinePools", "Cluster shop uses the class other");
  }

  @Test
  void aControlPlaneWithoutMachinesTakesNoReplicas() {
    world.clusterClass.getSpec().controlPlane.machineInfrastructure = null;
    world.cluster.getSpec().topology.controlPlane = new ClusterTopology.ControlPlaneTopology();
    world.cluster.getSpec().topology.controlPlane.replicas = 3;

    assertThat(world.checkCluster())
        .extracting(FieldError::path)
        .containsExactly("spec.topology.controlPlane.replicas");
  }

  private ClusterTopology.MachinePoolTopology entry(int index) {
    return world.cluster.getSpec().topology.workers.machinePools.get(index);
  }

  private void poolsAreReady() {
    for (MachinePool pool : world.all(MachinePool.class)) {
      world
          .stored("MachinePool", pool.getMetadata().getName())
          .putObject("status")
          .putArray("versions")
          .addObject()
          .put("version", pool.getSpec().template.spec.version)
          .put("replicas", 1);
    }
  }
}

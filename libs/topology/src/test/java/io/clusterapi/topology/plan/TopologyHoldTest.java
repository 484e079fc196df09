package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.bootstrap.KubeadmConfigTemplate;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.ClusterTopology;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.PendingChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopologyHoldTest {
  private final ExampleClass world = new ExampleClass();

  TopologyHoldTest() throws IOException {
    world.run();
  }

  @Test
  void replicasPassWhileVersionTemplatesAndHooksWait() {
    List<PartRollout> idle = world.apply(ClusterRollout.IDLE);
    assertThat(idle).hasSize(2).noneMatch(PartRollout::pending);
    world.hooked = true;
    topology().version = "v1.35.3";
    command("KubeadmConfigTemplate", "aws-worker", "", "new");
    List<PartRollout> held = world.apply(ClusterRollout.IDLE);
    topology().controlPlane.replicas = 3;
    topology().workers.machineDeployments.getFirst().replicas = 7;

    assertThat(world.apply(ClusterRollout.IDLE))
        .isEqualTo(held)
        .allMatch(part -> part.kept() && part.version().equals("v1.35.3"));
    assertThat(held)
        .map(PartRollout::stored)
        .isEqualTo(idle.stream().map(PartRollout::stored).toList());
    assertThat(controlPlane().getSpec().replicas).isEqualTo(3);
    assertThat(workers().getSpec().replicas).isEqualTo(7);
    assertThat(world.all(KubeadmConfigTemplate.class)).hasSize(1);
    assertThat(world.hold(ClusterRollout.IDLE).plan().upgrade().hook()).isEmpty();
    assertThat(world.hold(permit(held, false)).plan().upgrade().hook()).isPresent();
  }

  @Test
  void onePermitCoversAllStepsButNoSecondEdit() {
    topology().version = "v1.35.3";
    ClusterRollout permit = permit(world.apply(ClusterRollout.IDLE), false);
    assertThat(world.apply(permit)).map(PartRollout::pending).containsExactly(false, true);
    world.controlPlaneIsReady();
    assertThat(world.apply(permit))
        .noneMatch(PartRollout::pending)
        .map(PartRollout::stored)
        .containsExactly(
            ReplacingFields.fingerprint(controlPlane()), ReplacingFields.fingerprint(workers()));

    command("KubeadmControlPlaneTemplate", "aws-control-plane", "/kubeadmConfigSpec", "second");
    assertThat(world.apply(permit)).map(PartRollout::kept).containsExactly(true, false);
    assertThat(controlPlane().getSpec().kubeadmConfigSpec.preKubeadmCommands).isNull();
  }

  @Test
  void aHeldControlPlaneKeepsItsTemplate() {
    world
        .template("AWSMachineTemplate", "aws-control-plane")
        .withObject("/spec/template/spec")
        .put("iamInstanceProfile", "other");

    assertThat(world.plan().delete()).hasSize(1);
    assertThat(world.hold(ClusterRollout.IDLE).plan().delete()).isEmpty();

    Machine machine = ExampleClass.controlPlaneMachine("v1.34.6", true);
    machine
        .getMetadata()
        .setAnnotations(
            Map.of(
                "machine.cluster.x-k8s.io/infrastructure-template",
                "AWSMachineTemplate.infrastructure.cluster.x-k8s.io/"
                    + world.plan().delete().getFirst().name()));
    world.put(machine);
    TopologyPlan permitted = world.hold(permit(world.apply(ClusterRollout.IDLE), false)).plan();
    assertThat(permitted.delete()).isEmpty();
    assertThat(permitted.waits()).isTrue();
  }

  @Test
  void aCorrectionOfAFailedRenewalPassesButNoUpgrade() {
    command("KubeadmControlPlaneTemplate", "aws-control-plane", "/kubeadmConfigSpec", "fixed");
    command("KubeadmConfigTemplate", "aws-worker", "", "new");
    assertThat(world.apply(ClusterRollout.IDLE)).allMatch(PartRollout::kept);
    world
        .stored("KubeadmControlPlane", controlPlane().getMetadata().getName())
        .withArray("/status/conditions")
        .addObject()
        .put("type", "RollingOut")
        .put("status", "True")
        .put("reason", "RenewalFailed")
        .put("message", "")
        .put("lastTransitionTime", "2026-01-01T00:00:00Z");
    topology().version = "v1.35.3";
    assertThat(world.apply(ClusterRollout.IDLE)).allMatch(PartRollout::kept);

    topology().version = "v1.34.6";

    assertThat(world.apply(ClusterRollout.IDLE))
        .map(PartRollout::kept)
        .containsExactly(false, true);
    assertThat(controlPlane().getSpec().kubeadmConfigSpec.preKubeadmCommands)
        .containsExactly("fixed");
  }

  @Test
  void betweenWindowsOnlyWorkersThatLackMachinesFollowTheControlPlane() {
    topology().version = "v1.35.3";
    List<PartRollout> parts = world.apply(ClusterRollout.IDLE);
    world.apply(permit(parts, false));
    world.controlPlaneIsReady();
    world
        .stored("MachineDeployment", workers().getMetadata().getName())
        .putObject("status")
        .put("availableReplicas", 1);
    world.apply(permit(parts, true));
    assertThat(workers().getSpec().template.spec.version).isEqualTo("v1.34.6");

    topology().workers.machineDeployments.getFirst().replicas = 2;
    world.apply(permit(parts, true));
    assertThat(workers().getSpec().template.spec.version).isEqualTo("v1.35.3");
  }

  @Test
  void theObjectsOfAPoolAreHeldToo() throws IOException {
    ExampleClass pools =
        new ExampleClass(
            Files.readString(Path.of("src/test/resources/io/clusterapi/topology/plan/pools.yaml")));
    pools.run();
    pools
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
    List<PartRollout> parts = pools.apply(ClusterRollout.IDLE);
    assertThat(parts)
        .filteredOn(PartRollout::pending)
        .map(PartRollout::object)
        .containsExactly("MachinePool shop-pool-a");
    assertThat(pools.stored("KubeadmConfig", "shop-pool-a").toString()).contains("echo hi");

    assertThat(pools.apply(permit(parts, false))).noneMatch(PartRollout::pending);
    assertThat(pools.stored("KubeadmConfig", "shop-pool-a").toString()).contains("echo bye");
  }

  @Test
  void aHoldTakesNoFieldFromAnotherManager() {
    ObjectNode stored =
        (ObjectNode)
            Manifests.value(
                """
                apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
                metadata:
                  managedFields:
                  - {manager: capi-topology, operation: Apply, apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, fieldsV1: {"f:spec": {"f:ntp": {"f:servers": {}}}}}
                spec: {ntp: {servers: [a], enabled: true}, verbosity: 4}
                """,
                Limits.DEFAULT);
    ObjectNode desired = stored.deepCopy();
    desired.putObject("spec").put("format", "ignition");

    assertThat(KeptFields.restore(desired, stored).get("spec"))
        .isEqualTo(Manifests.value("{ntp: {servers: [a]}}", Limits.DEFAULT));
  }

  private static ClusterRollout permit(List<PartRollout> parts, boolean closed) {
    return new ClusterRollout(
        new PendingChange("x", 2, "", false),
        null,
        parts.stream().map(PartRollout::token).toList(),
        closed,
        null);
  }

  private void command(String kind, String name, String path, String command) {
    world
        .template(kind, name)
        .withObject("/spec/template/spec" + path)
        .putArray("preKubeadmCommands")
        .add(command);
  }

  private ClusterTopology topology() {
    return world.cluster.getSpec().topology;
  }

  private KubeadmControlPlane controlPlane() {
    return world.all(KubeadmControlPlane.class).getFirst();
  }

  private MachineDeployment workers() {
    return world.all(MachineDeployment.class).getFirst();
  }
}

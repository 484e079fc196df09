package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDrainRule;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * When the Node of a Machine that is deleted is worth draining. A drain has no timeout unless one
 * is asked for, so one that cannot end holds the Machine, its set and its Cluster for ever.
 */
class DrainTest {
  private final World world = new World();

  @AfterEach
  void noPlannerFailed() {
    assertThat(world.cluster.faults()).isEmpty();
  }

  /** A Pod of it that a disruption budget protects could never be evicted: nothing ends it. */
  @Test
  void aNodeWhoseHostIsGoneIsNotDrained() {
    Machine machine = running(World.standalone("m"));
    world.hostGone("m");
    world.cluster.reconcile();
    world.cluster.delete(machine);
    assertThat(world.reconcile().begun()).isEmpty();
    assertThat(world.story).containsExactly("deprovision m", "discard m");
  }

  /** On AWS a Node is named after its host's address, which another gets once the host is gone. */
  @Test
  void theNodeOfALaterHostWithTheSameNameIsNeitherDrainedNorDeleted() {
    Machine machine = running(World.standalone("m"));
    world.cluster.publish(
        NodeObserved.newBuilder()
            .setMeta(World.meta("Node", "node-m", "uid-later", null))
            .setProviderId("aws:///later")
            .setReady(ConditionStatus.TRUE)
            .build());
    world.cluster.delete(machine);
    world.settle();
    assertThat(world.machines()).isEmpty();
    assertThat(world.story).containsExactly("deprovision m", "discard m");
  }

  @Test
  void aDrainEndsWhenItsHostIsDeletedMeanwhile() {
    world.cluster.delete(running(World.standalone("m")));
    Reconciliation result = world.cluster.reconcile();
    assertThat(result.begun()).singleElement().asString().endsWith("/drain-node");
    world.hostLeaving("m");
    assertThat(world.reconcile().transition().end()).isEqualTo(result.begun());
    assertThat(world.story).containsExactly("deprovision m");
  }

  /** Some clouds delete the disks that are attached to a host together with it. */
  @Test
  void aHostWhoseVolumesAreNotDetachedIsKeptForAsLongAsItsUserAllows() {
    String drain = delete(timeouts(5, 60), Map.of());
    world.cluster.succeed(drain, "{}");
    waitsForVolumes(Duration.ofSeconds(60));
  }

  @Test
  void aDrainThatTakesTooLongIsGivenUpAndVolumesAreStillWaitedFor() {
    delete(timeouts(5, 60), Map.of());
    world.cluster.advance(Duration.ofSeconds(5));
    waitsForVolumes(Duration.ofSeconds(60));
  }

  @Test
  void aDrainThatIsSkippedStillWaitsForVolumes() {
    assertThat(delete(timeouts(0, 60), Map.of(Labels.EXCLUDE_DRAIN, "")))
        .endsWith("/detach-volumes");
    waitsForVolumes(Duration.ofSeconds(60));
  }

  @Test
  void theWaitForVolumesIsSkippedByItsOwnAnnotation() {
    String drain = delete(timeouts(0, 0), Map.of(Labels.EXCLUDE_VOLUMES, ""));
    world.cluster.succeed(drain, "{}");
    world.reconcile();
    assertThat(world.story).containsExactly("deprovision m");
  }

  /** Somebody who sees a drain hang sets a timeout, and the drain has been going on for longer. */
  @Test
  void aTimeoutSetWhileTheNodeIsDrainedCounts() {
    delete(timeouts(0, 0), Map.of(Labels.EXCLUDE_VOLUMES, ""));
    world.cluster.advance(Duration.ofHours(1));
    world.reconcile();
    assertThat(world.story).isEmpty();
    Machine machine = Mapper.copy(world.machine("m"), Machine.class);
    machine.getSpec().deletion = timeouts(60, 0);
    world.cluster.put(machine);
    assertThat(world.reconcile().reasons()).contains("DrainingNode");
    assertThat(world.story).containsExactly("deprovision m");
  }

  private void waitsForVolumes(Duration timeout) {
    world.cluster.reconcile();
    world.cluster.advance(timeout.minusSeconds(1));
    world.cluster.reconcile();
    assertThat(world.story).isEmpty();
    assertThat(Conditions.reason(world.machine("m").getStatus().conditions, "Deleting"))
        .isEqualTo("WaitingForVolumeDetach");
    world.cluster.advance(Duration.ofSeconds(1));
    world.reconcile();
    assertThat(world.story).containsExactly("deprovision m");
  }

  /** Deletes a running Machine; returns the operation that begins. */
  private String delete(MachineSpec.Deletion timeouts, Map<String, String> annotations) {
    Machine machine = Mapper.copy(running(World.standalone("m")), Machine.class);
    machine.getSpec().deletion = timeouts;
    annotations.forEach((key, value) -> Objects.setAnnotation(machine, key, value));
    world.cluster.delete(world.cluster.put(machine));
    return world.cluster.reconcile().begun().getFirst();
  }

  private static MachineSpec.Deletion timeouts(int drain, int volumes) {
    MachineSpec.Deletion deletion = new MachineSpec.Deletion();
    deletion.nodeDrainTimeoutSeconds = drain;
    deletion.nodeVolumeDetachTimeoutSeconds = volumes;
    return deletion;
  }

  @Test
  void theRulesForTheMachineGoWithTheDrainInTheOrderOfTheirNames() {
    rule("b", "drain: {behavior: Skip}");
    rule("a", "drain: {behavior: Drain, order: -5}, pods: [{selector: {matchLabels: {app: db}}}]");
    rule("c", "drain: {behavior: Skip}, machines: [{selector: {matchLabels: {os: windows}}}]");
    rule("d", "drain: {behavior: Skip}, machines: [{clusterSelector: {matchLabels: {stage: p}}}]");
    String drain = delete(timeouts(0, 0), Map.of());
    assertThat(request(drain))
        .contains(
            "\"rules\":[{\"drain\":{\"behavior\":\"Drain\",\"order\":-5},\"pods\":[{\"selector\":"
                + "{\"matchLabels\":{\"app\":\"db\"}}}]},{\"drain\":{\"behavior\":\"Skip\"}}]");
  }

  /** It may be what a user does about a drain that does not end. */
  @Test
  void aRuleMadeWhileTheNodeIsDrainedCounts() {
    String drain = delete(timeouts(0, 0), Map.of());
    assertThat(request(drain)).doesNotContain("rules");
    Reconciliation result =
        world.cluster.reconcile(
            List.of(), List.of(rule("a", "drain: {behavior: Skip}")), Set.of(), false);
    assertThat(result.transition().end()).containsExactly(drain);
    assertThat(result.begun())
        .singleElement()
        .satisfies(next -> assertThat(request(next)).contains("Skip"));
  }

  private String request(String operation) {
    return world.cluster.operations(world.machine("m").getMetadata().getUid()).stream()
        .filter(state -> state.id().equals(operation))
        .findFirst()
        .orElseThrow()
        .intent()
        .request();
  }

  private MachineDrainRule rule(String name, String spec) {
    String yaml =
        "{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDrainRule, metadata: {name: %s, namespace: default}, spec: {%s}}";
    return world.cluster.put(
        Mapper.fromTree(
            Manifests.read(yaml.formatted(name, spec), Limits.DEFAULT).getFirst().tree(),
            MachineDrainRule.class));
  }

  @Test
  void aPausedMachineIsDrainedNoFurtherUntilItGoesOn() {
    world.cluster.delete(running(World.standalone("m")));
    Reconciliation begun = world.cluster.reconcile();
    assertThat(begun.begun()).hasSize(1);
    annotate("m", Map.of(Labels.PAUSED, ""));
    assertThat(world.cluster.reconcile().transition().end()).isEqualTo(begun.begun());
    assertThat(world.cluster.reconcile().isIdle()).isTrue();
    annotate("m", Map.of());
    assertThat(world.cluster.reconcile().begun()).isEqualTo(begun.begun());
  }

  private void annotate(String name, Map<String, String> annotations) {
    Machine machine = Mapper.copy(world.machine(name), Machine.class);
    machine.getMetadata().setAnnotations(new HashMap<>(annotations));
    world.cluster.put(machine);
  }

  /** Deleted while it started: the kubelet may still join before the host is shut down. */
  @Test
  void aNodeThatJoinsAfterItsHostWasGivenBackIsNotDrained() {
    Machine machine = world.cluster.put(World.standalone("m"));
    world.cluster.reconcile();
    world.bootstrapReady("m");
    world.cluster.reconcile();
    world.hostReady("m");
    world.cluster.reconcile();
    world.cluster.delete(machine);
    world.reconcile();
    assertThat(world.story).containsExactly("deprovision m");
    world.nodeReady("m", true);
    assertThat(world.reconcile().begun()).isEmpty();
    assertThat(world.machine("m").getStatus().nodeRef.name).isEqualTo("node-m");
  }

  /**
   * All of its Machines are deleted at once. With the second host of three etcd has no majority any
   * more, and nothing can be evicted from the Node of the third.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNodesOfAControlPlaneThatIsDeletedOrRestoredAreNotDrained(boolean restored) {
    Machine machine = World.standalone("m");
    machine.getMetadata().setLabels(new HashMap<>(Map.of(Labels.CONTROL_PLANE, "")));
    machine
        .getMetadata()
        .setOwnerReferences(
            List.of(
                new OwnerReferenceBuilder()
                    .withApiVersion("controlplane.cluster.x-k8s.io/v1beta2")
                    .withKind("KubeadmControlPlane")
                    .withName("kcp")
                    .withUid("uid-kcp")
                    .withController(true)
                    .build()));
    controlPlane(false);
    Machine other = World.standalone("other");
    other.getMetadata().setLabels(new HashMap<>(Map.of(Labels.CONTROL_PLANE, "")));
    world.cluster.put(other);
    world.cluster.delete(running(machine));
    Reconciliation result = world.cluster.reconcile();
    assertThat(result.begun()).as("one Machine of many").hasSize(1);
    // The command to delete the Machine may be here before word of the control plane's deletion.
    ControlPlaneDesired deleted = restored ? world.restoreEtcd(true) : controlPlane(true);
    result = world.cluster.reconcile(List.of(), List.of(deleted), Set.of(), false);
    world.hear(result);
    assertThat(result.transition().end()).singleElement().asString().endsWith("/drain-node");
    assertThat(world.story).containsExactly("deprovision m");
    world.settle();
    assertThat(world.machines()).hasSize(1);
    assertThat(world.story).doesNotContain("begin delete-node");
  }

  @Test
  void theNodeOfTheLastControlPlaneMachineIsNeitherDrainedNorDeleted() {
    Machine machine = World.standalone("m");
    machine.getMetadata().setLabels(new HashMap<>(Map.of(Labels.CONTROL_PLANE, "")));
    world.cluster.delete(running(machine));
    world.settle();
    assertThat(world.machines()).isEmpty();
    assertThat(world.story).doesNotContain("begin drain-node", "begin delete-node");
  }

  private ControlPlaneDesired controlPlane(boolean deleted) {
    ControlPlaneDesired state =
        ControlPlaneDesired.newBuilder()
            .setMeta(
                World.meta(
                    "KubeadmControlPlane", "kcp", "uid-kcp", deleted ? world.cluster.now() : null))
            .setReplicas(3)
            .setVersion("v1.35.3")
            .build();
    world.cluster.publish(state);
    return state;
  }

  private Machine running(Machine machine) {
    world.cluster.put(machine);
    world.settle();
    world.story.clear();
    assertThat(world.machine("m").getStatus().phase).isEqualTo("Running");
    return world.machine("m");
  }
}

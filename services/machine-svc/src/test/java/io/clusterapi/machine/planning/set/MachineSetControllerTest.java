package io.clusterapi.machine.planning.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.FailureDomain;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.PrepareBootstrap;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.machine.ZoneSpread;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineNamingSpec;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineStatus;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

public class MachineSetControllerTest {
  private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");

  private final World world = new World();

  @AfterEach
  void noPlannerFailed() {
    assertThat(world.cluster.faults()).isEmpty();
  }

  @Test
  void whatIsMissingIsMadeAllAtOnce() {
    world.cluster.put(set(3));
    var turn = world.reconcile();
    assertThat(world.machines()).hasSize(3);
    assertThat(turn.sent(PrepareBootstrap.class)).hasSize(3);
    assertThat(world.machines())
        .allSatisfy(machine -> {
          assertThat(machine.getSpec().infrastructureRef.kind).isEqualTo("AWSMachine");
          assertThat(machine.getSpec().infrastructureRef.name)
              .isEqualTo(machine.getMetadata().getName());
          assertThat(machine.getMetadata().getLabels()).containsEntry(Labels.SET, "ms");
          assertThat(machine.getMetadata().getFinalizers())
              .containsExactly(Labels.MACHINE_FINALIZER);
          assertThat(machine.getSpec().deletion.nodeDeletionTimeoutSeconds).isEqualTo(10);
        });
    assertThat(
            turn.transition().resources().stream().filter(w -> w.kind().kind().equals("Machine")))
        .allSatisfy(write ->
            assertThat(write.notes()).extracting(n -> n.reason().name()).contains("ScalingUp"));
  }

  @Test
  void aSpreadSetWaitsForTheZonesAndKeepsThemEven() {
    world.cluster(null, DeletionStage.NONE, false);
    MachineSet set = set(8);
    set.getSpec().template.metadata.annotations = Map.of(ZoneSpread.ANNOTATION, "");
    world.cluster.put(set);
    world.reconcile();
    assertThat(world.machines()).isEmpty();

    world.publish(
        ClusterObserved.newBuilder()
            .setMeta(World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null))
            .setInfrastructureProvisioned(true)
            .setControlPlaneInitialized(true)
            .setFailureDomains(
                Stream.of("c", "a", "b")
                    .map(zone -> FailureDomain.newBuilder().setName(zone).build())
                    .toList())
            .build());
    world.settle();

    assertThat(DeletionOrder.sorted(world.machines(), null, NOW))
        .extracting(machine -> machine.getSpec().failureDomain)
        .containsExactly("a", "b", "a", "b", "c", "a", "b", "c");
  }

  @Test
  void theSelectorOfTheStatusHasTheExpressionsToo() {
    MachineSet set = set(0);
    set.getSpec()
        .selector
        .setMatchExpressions(
            List.of(new LabelSelectorRequirement("tier", "NotIn", List.of("gpu"))));
    world.cluster.put(set);
    world.reconcile();
    assertThat(world.cluster.get(MachineSet.class, "ms").getStatus().selector)
        .endsWith(",tier notin (gpu)");
  }

  @Test
  void namesFollowFromTheSetAndTheNumber() {
    world.cluster.put(set(3));
    world.reconcile();
    World again = new World();
    again.cluster.put(set(3));
    again.reconcile();
    assertThat(names(again)).isEqualTo(names(world));
    // A replacement takes the next number, never a name that was used.
    Set<String> before = names(world);
    world.settle();
    world.cluster.delete(world.machines().getFirst());
    world.settle();
    assertThat(names(world)).hasSize(3);
    assertThat(names(world).stream().filter(name -> !before.contains(name))).hasSize(1);
  }

  @Test
  void aTemplateNamesMachinesMadeFromThenOn() {
    world.cluster.put(set(1));
    world.settle();
    MachineSet set = world.cluster.get(MachineSet.class, "ms");
    set.getSpec().replicas = 2;
    set.getSpec().machineNaming = new MachineNamingSpec();
    set.getSpec().machineNaming.template = "{{ .cluster.name }}-worker-{{ .random }}";
    world.cluster.put(set);
    world.settle();
    assertThat(names(world))
        .hasSize(2)
        .anyMatch(name -> name.startsWith("ms-"))
        .anyMatch(name -> name.startsWith("c1-worker-"));
  }

  @Test
  void whatIsTooMuchGoesAndNoMore() {
    world.cluster.put(set(5));
    world.settle();
    MachineSet set = world.cluster.get(MachineSet.class, "ms");
    set.getSpec().replicas = 2;
    world.cluster.put(set);
    world.reconcile();
    assertThat(world.machines().stream().filter(Objects::isDeleting)).hasSize(3);
    world.settle();
    assertThat(world.machines()).hasSize(2);
    assertThat(world.cluster.get(MachineSet.class, "ms").getStatus().replicas).isEqualTo(2);
  }

  /**
   * Found by F1: a provider was away while a set went from 2 to 1 and to 2 again, and there were
   * three hosts for as long as it was. With a quota of two the third would have failed.
   */
  @Test
  void aMachineOnItsWayOutKeepsItsPlaceUntilItIsGone() {
    world.cluster.put(set(2));
    world.settle();
    scale(1);
    world.reconcile();
    scale(2);
    world.reconcile();
    assertThat(world.machines()).hasSize(2);
    assertThat(world.machines().stream().filter(Objects::isDeleting)).hasSize(1);
    world.settle();
    assertThat(world.machines()).hasSize(2).noneMatch(Objects::isDeleting);
  }

  @Test
  void aMachineOnItsWayOutIsTheFirstOfThoseThatAreTooMany() {
    world.cluster.put(set(3));
    world.settle();
    world.cluster.delete(world.machines().getFirst());
    world.reconcile();
    scale(2);
    world.reconcile();
    assertThat(world.machines().stream().filter(Objects::isDeleting)).hasSize(1);
    world.settle();
    assertThat(world.machines()).hasSize(2);
  }

  private void scale(int replicas) {
    MachineSet set = world.cluster.get(MachineSet.class, "ms");
    set.getSpec().replicas = replicas;
    world.cluster.put(set);
  }

  @Test
  void aMarkedMachineGoesFirst() {
    world.cluster.put(set(3));
    world.settle();
    Machine marked = world.machines().get(1);
    marked.getMetadata().getAnnotations().put(Labels.DELETE_MACHINE, "");
    world.cluster.put(marked);
    MachineSet set = world.cluster.get(MachineSet.class, "ms");
    set.getSpec().replicas = 2;
    world.cluster.put(set);
    world.settle();
    assertThat(names(world)).hasSize(2).doesNotContain(marked.getMetadata().getName());
  }

  /**
   * A rollout takes away as many as are not available and counts on it that it is those. This one's
   * kubelet is silent, which is no proof that it is unhealthy.
   */
  @Test
  void ofMachinesThatAreOtherwiseEqualOneThatIsNotAvailableGoesFirst() {
    world.cluster.put(set(3));
    world.settle();
    String silent = world.machines().get(2).getMetadata().getName();
    world.cluster.publish(
        NodeObserved.newBuilder(
                world.cluster.view(NodeObserved.class, "Node", "node-" + silent).orElseThrow())
            .setReady(ConditionStatus.UNKNOWN)
            .build());
    world.settle();
    scale(2);
    world.settle();
    assertThat(names(world)).hasSize(2).doesNotContain(silent);
    assertThat(world.available()).isEqualTo(2);
  }

  @Test
  void creatingCanBeForbidden() {
    MachineSet set = set(3);
    set.getMetadata().setAnnotations(Map.of(Labels.DISABLE_CREATE, ""));
    world.cluster.put(set);
    world.settle();
    assertThat(world.machines()).isEmpty();
  }

  @Test
  void nothingIsMadeForAClusterThatIsGoing() {
    world.cluster(world.cluster.now(), DeletionStage.NONE, true);
    world.cluster.put(set(3));
    world.settle();
    assertThat(world.machines()).isEmpty();
  }

  @Test
  void aDeletedSetTakesItsMachinesAlongAndGoesLast() {
    MachineSet set = world.cluster.put(set(3));
    world.settle();
    world.cluster.delete(world.cluster.get(MachineSet.class, set.getMetadata().getName()));
    world.reconcile();
    assertThat(world.machines()).hasSize(3).allMatch(Objects::isDeleting);
    assertThat(world.sets()).hasSize(1);
    world.settle();
    assertThat(world.machines()).isEmpty();
    assertThat(world.sets()).isEmpty();
  }

  @Test
  void prioritiesAreUpstreams() {
    Machine deleting = healthy("deleting", NOW);
    deleting.getMetadata().setDeletionTimestamp(NOW.toString());
    Machine marked = healthy("marked", NOW);
    marked.getMetadata().setAnnotations(new HashMap<>(Map.of(Labels.DELETE_MACHINE, "")));
    Machine unhealthy = healthy("unhealthy", NOW);
    unhealthy.getStatus().nodeRef = null;
    Machine old = healthy("old", NOW.minus(Duration.ofDays(100)));
    Machine young = healthy("young", NOW.minus(Duration.ofMinutes(1)));
    List<Machine> all = List.of(young, old, unhealthy, marked, deleting);
    assertThat(order(all, "Oldest"))
        .containsExactly("deleting", "marked", "unhealthy", "old", "young");
    assertThat(order(all, "Newest"))
        .containsExactly("deleting", "marked", "unhealthy", "young", "old");
    assertThat(order(all, null)).containsExactly("deleting", "marked", "unhealthy", "old", "young");
    // 50 (1 - e^-1) after ten days
    assertThat(DeletionOrder.priority(healthy("m", NOW.minus(Duration.ofDays(10))), "Oldest", NOW))
        .isCloseTo(31.6, org.assertj.core.data.Offset.offset(0.1));
  }

  private static List<String> order(List<Machine> machines, String order) {
    return DeletionOrder.sorted(machines, order, NOW).stream()
        .map(machine -> machine.getMetadata().getName())
        .toList();
  }

  private static Machine healthy(String name, Instant born) {
    Machine machine = World.standalone(name);
    machine.getMetadata().setCreationTimestamp(born.toString());
    machine.setStatus(new MachineStatus());
    machine.getStatus().nodeRef = new MachineStatus.NodeReference();
    machine.getStatus().nodeRef.name = "node-" + name;
    return machine;
  }

  private static Set<String> names(World world) {
    return world.machines().stream()
        .map(machine -> machine.getMetadata().getName())
        .collect(Collectors.toSet());
  }

  public static MachineSet set(int replicas) {
    return World.read(
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineSet",
         "metadata":{"name":"ms","namespace":"default","uid":"uid-ms"},
         "spec":{"clusterName":"c1","replicas":%d,
          "selector":{"matchLabels":{"pool":"a"}},
          "template":{"metadata":{"labels":{"pool":"a"}},
           "spec":{"clusterName":"c1","version":"v1.34.0",
            "bootstrap":{"configRef":{"apiGroup":"bootstrap.cluster.x-k8s.io","kind":"KubeadmConfigTemplate","name":"workers"}},
            "infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSMachineTemplate","name":"workers"}}}}}
        """
            .formatted(replicas),
        MachineSet.class);
  }
}

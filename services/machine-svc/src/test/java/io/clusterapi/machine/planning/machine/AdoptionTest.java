package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.set.MachineSetControllerTest;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Machines and MachineSets without a controller, and owners whose selector matches them. */
class AdoptionTest {
  private static final String POOL = "pool";

  private final World world = new World();

  @AfterEach
  void noPlannerFailed() {
    assertThat(world.cluster.faults()).isEmpty();
  }

  @Test
  void aSetAdoptsWhatItSelectsAndMakesOnlyTheRest() {
    machine("selected", "a");
    machine("another", "b");
    world.cluster.put(set("ms", 2));
    world.settle();
    assertThat(world.machines()).hasSize(3);
    assertThat(controller(world.machine("selected"))).isEqualTo("MachineSet/ms");
    assertThat(world.machine("selected").getMetadata().getOwnerReferences()).hasSize(1);
    assertThat(Objects.labels(world.machine("selected"))).containsEntry(Labels.SET, "ms");
    assertThat(controller(world.machine("another"))).isEmpty();
    assertThat(world.cluster.reconcile().isIdle()).isTrue();
  }

  @Test
  void aMachineThatAppearsLaterIsAdoptedToo() {
    world.cluster.put(set("ms", 1));
    world.settle();
    Machine late = machine("late", "a");
    world.hear(world.cluster.reconcile(List.of(), List.of(late), Set.of(), false));
    world.settle();
    assertThat(world.machines()).as("one is surplus").hasSize(1);
  }

  @Test
  void neitherLeavingNorControlPlaneMachinesAreAdopted() {
    Machine member = World.standalone("member");
    member.getMetadata().setLabels(new HashMap<>(Map.of(POOL, "a", Labels.CONTROL_PLANE, "")));
    world.cluster.put(member);
    Machine leaving = machine("leaving", "a");
    Objects.addFinalizer(leaving, "example.org/backup");
    world.cluster.delete(world.cluster.put(leaving));
    world.cluster.put(set("ms", 1));
    world.settle();
    assertThat(controller(world.machine("member"))).isEmpty();
    assertThat(controller(world.machine("leaving"))).isEmpty();
    assertThat(world.machines()).hasSize(3);
  }

  /** As after {@code kubectl delete machinedeployment --cascade=orphan}. */
  @Test
  void aDeploymentAdoptsTheSetItWouldMake() {
    MachineDeployment deployment = deployment();
    world.cluster.put(deployment);
    world.settle();
    MachineSet set = world.sets().getFirst();
    List<String> machines = names();
    set.getMetadata().setOwnerReferences(List.of());
    world.cluster.put(set);
    world.settle();
    assertThat(world.sets())
        .singleElement()
        .satisfies(one -> assertThat(controller(one)).isEqualTo("MachineDeployment/md"));
    assertThat(names()).isEqualTo(machines);
  }

  /** Its Machines would be replaced by the deployment's, and nobody asked for that. */
  @Test
  void aSelectorThatAsksOnlyForTheClusterAdoptsNothing() {
    world.cluster.put(set("ms", 1));
    world.cluster.put(World.deployment(1, "null"));
    world.settle();
    assertThat(controller(world.cluster.get(MachineSet.class, "ms"))).isEmpty();
    assertThat(world.sets()).hasSize(2);
  }

  private static MachineDeployment deployment() {
    MachineDeployment deployment = World.deployment(2, "null");
    deployment.getSpec().selector =
        new LabelSelectorBuilder().addToMatchLabels(Labels.DEPLOYMENT, "md").build();
    return deployment;
  }

  private Machine machine(String name, String pool) {
    Machine machine = World.standalone(name);
    machine.getMetadata().setLabels(new HashMap<>(Map.of(POOL, pool)));
    return world.cluster.put(machine);
  }

  private static MachineSet set(String name, int replicas) {
    MachineSet set = MachineSetControllerTest.set(replicas);
    set.getMetadata().setName(name);
    return set;
  }

  private List<String> names() {
    return world.machines().stream().map(machine -> machine.getMetadata().getName()).toList();
  }

  private static String controller(io.fabric8.kubernetes.api.model.HasMetadata object) {
    return Objects.controller(object).map(AdoptionTest::text).orElse("");
  }

  private static String text(OwnerReference owner) {
    return owner.getKind() + "/" + owner.getName();
  }
}

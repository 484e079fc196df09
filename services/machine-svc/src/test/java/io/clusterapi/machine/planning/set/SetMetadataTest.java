package io.clusterapi.machine.planning.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.deployment.DeploymentSets;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The labels, annotations and finalizers of MachineDeployments and their MachineSets. */
class SetMetadataTest {
  private static final String OF_DEPLOYMENT = "machinedeployment.topology.cluster.x-k8s.io";
  private static final String OF_SET = "machineset.topology.cluster.x-k8s.io";
  private static final String ON_DELETE = "{\"strategy\":{\"type\":\"OnDelete\"}}";

  private final World world = new World();

  @Test
  void deploymentAndSetHaveUpstreamsMetadata() {
    world.cluster.put(World.deployment(2, World.rolling(3, 0)));
    world.settle();

    assertThat(Objects.annotations(world.deployment())).isEqualTo(Map.of(Labels.REVISION, "1"));
    assertThat(Objects.annotations(set()))
        .isEqualTo(
            Map.of(
                Labels.REVISION, "1",
                Labels.DESIRED_REPLICAS, "2",
                Labels.MAX_REPLICAS, "5",
                Labels.DISABLE_CREATE, "false"));
    assertThat(set().getSpec().template.metadata.labels)
        .containsOnlyKeys(Labels.CLUSTER, Labels.TEMPLATE_HASH);
    assertThat(Objects.labels(set())).containsEntry(Labels.DEPLOYMENT, "md");
    assertThat(set().getMetadata().getFinalizers()).containsExactly(Labels.MACHINESET_FINALIZER);
  }

  @Test
  void aSetThatBecomesCurrentAgainGetsTheHighestRevision() {
    world.cluster.put(World.deployment(1, ON_DELETE));
    world.settle();
    change(spec -> spec.version = "v1.34.9");
    assertThat(Objects.annotations(world.deployment())).containsEntry(Labels.REVISION, "2");
    assertThat(world.sets())
        .extracting(set -> Objects.annotations(set).get(Labels.DISABLE_CREATE))
        .containsExactlyInAnyOrder("true", "false");

    change(spec -> spec.version = "v1.34.0");

    assertThat(Objects.annotations(world.deployment())).containsEntry(Labels.REVISION, "3");
    assertThat(Objects.annotations(set())).containsEntry(Labels.DISABLE_CREATE, "false");
  }

  @Test
  void aSetThatAllowsCreationCreatesItsMachines() {
    MachineSet set = DeploymentSets.machineSet(stored(), 1, true);
    set.getMetadata().setOwnerReferences(List.of());
    set.getMetadata().setAnnotations(Map.of(Labels.DISABLE_CREATE, "false"));
    world.cluster.put(set);
    world.settle();
    assertThat(world.machines()).hasSize(2);
  }

  @Test
  void theSetsOfRelease03KeepTheirMachinesInTheMiddleOfARollout() {
    world.cluster.put(World.deployment(2, ON_DELETE));
    world.settle();
    change(spec -> spec.version = "v1.34.9");
    world.cluster.delete(world.machines().getFirst());
    world.settle();
    for (MachineSet stored : world.sets()) {
      MachineSet set = Mapper.copy(stored, MachineSet.class);
      String revision = Objects.annotations(set).get(Labels.REVISION);
      set.getMetadata()
          .setAnnotations(
              revision.equals("1")
                  ? Map.of(Labels.REVISION, revision, Labels.DISABLE_CREATE, "")
                  : Map.of(Labels.REVISION, revision));
      set.getSpec().template.metadata.labels.put(Labels.DEPLOYMENT, "md");
      world.cluster.put(set);
    }
    List<String> before = uids();

    world.settle();

    assertThat(uids()).hasSize(4).isEqualTo(before);
    assertThat(world.sets())
        .allMatch(set -> "md".equals(Objects.labels(set).get(Labels.DEPLOYMENT)));
    assertThat(world.machines())
        .allMatch(machine -> "md".equals(Objects.labels(machine).get(Labels.DEPLOYMENT)))
        .noneMatch(Objects::isDeleting);
  }

  @Test
  void theFinalizerOfTheTopologyHoldsAnOldSetAndTheSummaryNamesIt() {
    startTopology();
    assertThat(world.deployment().getMetadata().getFinalizers()).contains(OF_DEPLOYMENT);
    String old = set().getMetadata().getName();

    change(spec -> spec.infrastructureRef.name = "larger");

    assertThat(world.cluster.get(MachineSet.class, old).getMetadata().getFinalizers())
        .containsExactly(OF_SET);
    assertThat(world.cluster.view(WorkersObserved.class).orElseThrow().getConditions())
        .filteredOn(condition -> condition.getType().equals("DeletingTemplates"))
        .singleElement()
        .satisfies(condition -> assertThat(condition.getMessage()).contains(old));
    assertThat(world.deployment().getStatus().upToDateReplicas).isEqualTo(2);
  }

  @Test
  void aSetWhoseTemplatesStayInUseGoesAtOnce() {
    startTopology();
    change(spec -> spec.version = "v1.34.9");
    assertThat(set().getMetadata().getFinalizers())
        .containsExactlyInAnyOrder(Labels.MACHINESET_FINALIZER, OF_SET);
  }

  @Test
  void aDeletedDeploymentWaitsForItsTemplatesUnlessItsClusterGoes() {
    startTopology();
    world.cluster.delete(world.deployment());
    world.settle();
    assertThat(world.sets()).isEmpty();
    assertThat(world.deployment().getMetadata().getFinalizers()).containsExactly(OF_DEPLOYMENT);

    publishCluster(world.cluster.now());
    world.settle();

    assertThat(world.cluster.all(MachineDeployment.class)).isEmpty();
    assertThat(world.cluster.view(WorkersObserved.class).orElseThrow().getConditions())
        .noneMatch(condition -> condition.getType().equals("DeletingTemplates"));
  }

  @Test
  void theObjectsOfRelease03GetTheirMetadataAndKeepTheirMachines() {
    startTopology();
    List<String> machines = listMachineUids();
    MachineDeployment deployment = Mapper.copy(world.deployment(), MachineDeployment.class);
    Objects.removeFinalizer(deployment, OF_DEPLOYMENT);
    world.cluster.put(deployment);
    MachineSet set = Mapper.copy(set(), MachineSet.class);
    Objects.removeFinalizer(set, OF_SET);
    Objects.setAnnotation(set, Labels.DISABLE_CREATE, null);
    world.cluster.put(set);
    assertThat(set().getMetadata().getFinalizers()).doesNotContain(OF_SET);

    world.settle();

    assertThat(world.deployment().getMetadata().getFinalizers()).contains(OF_DEPLOYMENT);
    assertThat(set().getMetadata().getFinalizers()).contains(OF_SET);
    assertThat(Objects.annotations(set())).containsEntry(Labels.DISABLE_CREATE, "false");
    assertThat(listMachineUids()).hasSize(2).isEqualTo(machines);
  }

  private List<String> listMachineUids() {
    return world.cluster.all(Machine.class).stream()
        .map(one -> one.getMetadata().getUid())
        .toList();
  }

  private void startTopology() {
    publishCluster(null);
    MachineDeployment deployment = World.deployment(2, "null");
    Objects.setLabel(deployment, Labels.TOPOLOGY_OWNED, "");
    deployment.getSpec().template.metadata.labels.put(Labels.TOPOLOGY_OWNED, "");
    world.cluster.put(deployment);
    world.settle();
  }

  private void publishCluster(Instant deletedAt) {
    Meta meta = World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, deletedAt);
    meta.setLabels(Map.of(Labels.TOPOLOGY_OWNED, ""));
    world.publish(ClusterDesired.newBuilder().setMeta(meta).build());
  }

  private static MachineDeployment stored() {
    MachineDeployment deployment = World.deployment(2, "null");
    deployment.getMetadata().setUid("uid-md");
    return deployment;
  }

  private void change(Consumer<MachineSpec> change) {
    MachineDeployment deployment = Mapper.copy(world.deployment(), MachineDeployment.class);
    change.accept(deployment.getSpec().template.spec);
    world.cluster.put(deployment);
    world.settle();
  }

  private MachineSet set() {
    assertThat(world.sets()).hasSize(1);
    return world.sets().getFirst();
  }

  private List<String> uids() {
    return Stream.<HasMetadata>concat(world.sets().stream(), world.machines().stream())
        .map(object -> object.getMetadata().getUid())
        .toList();
  }
}

package io.clusterapi.machine.planning.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSpec;
import org.junit.jupiter.api.Test;

class DeploymentDeletionTest {
  private final World world = new World();

  /** What saves the data of each Machine that goes takes its hook off the Machine afterwards. */
  @Test
  void aTimeoutReachesTheMachinesOfADeploymentThatIsBeingDeleted() {
    world.cluster.put(World.deployment(2, "null"));
    world.settle();
    world.cluster.delete(world.deployment());
    world.cluster.reconcile();

    MachineDeployment md = world.deployment();
    md.getSpec().template.spec.deletion = new MachineSpec.Deletion();
    md.getSpec().template.spec.deletion.nodeDrainTimeoutSeconds = 60;
    world.cluster.put(md);
    world.cluster.reconcile();

    assertThat(world.machines())
        .allMatch(Objects::isDeleting)
        .extracting(machine -> machine.getSpec().deletion.nodeDrainTimeoutSeconds)
        .containsExactly(60, 60);
  }
}

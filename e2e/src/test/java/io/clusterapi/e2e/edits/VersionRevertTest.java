package io.clusterapi.e2e.edits;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link LiveEditsTest} lets an upgrade complete. Here its revert comes earlier. */
@Tag("long")
@Simulated
class VersionRevertTest {
  @Test
  void aPatchUpgradeIsRevertedAfterTheControlPlaneHasFinished(Stack stack) throws Exception {
    Subject subject = new Subject("aws", "topology", "Cluster");
    LiveCluster live = new LiveCluster(stack, subject);
    assertThat(live.create(subject.declared())).isTrue();
    ObjectNode original = live.stored();
    Set<String> before = live.facts();

    ObjectNode edited = original.deepCopy();
    edited.withObject("/spec/topology").put("version", "v1.35.4");
    edited
        .withObject("/spec/topology/workers/machinePools/0/metadata/annotations")
        .put("topology.cluster.x-k8s.io/defer-upgrade", "");
    live.write(edited);
    live.settle();
    assertThat(live.cluster().controlPlaneMachines())
        .singleElement()
        .satisfies(machine -> assertThat(machine.at("/spec/version").asText()).endsWith(".4"));

    live.write(original);
    assertThat(live.settle()).as(live.cluster()::description).isTrue();
    assertThat(RunningState.differences(before, live.facts())).isEmpty();
  }
}

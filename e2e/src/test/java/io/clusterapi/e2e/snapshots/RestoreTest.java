package io.clusterapi.e2e.snapshots;

import static io.clusterapi.e2e.snapshots.Tenant.OPERATIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.real.RestoreDrill;
import io.clusterapi.e2e.stack.CloudLedger.Entry;
import io.clusterapi.e2e.stack.Invariants;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The drills of the tests on real nodes, on simulated machines and with the stack's defaults. */
@Tag("ci")
@Simulated
class RestoreTest {
  private static final String NAMESPACE = "default";

  @Test
  void aSimulatedClusterPassesTheDrillsOfARealOne(Stack stack, @TempDir Path folder)
      throws Exception {
    Bundle store = Bundle.read(RestoreDrill.FOLDER_STORE, _ -> Optional.empty());
    store.apply(stack.api(), _ -> {});
    TestCluster cluster = new TestCluster(stack, NAMESPACE, "drill").apply(1, 1).awaitReady(1, 1);
    ApiClient workload =
        ApiClient.of(Files.writeString(folder.resolve("kubeconfig"), cluster.kubeconfig()));

    try (SimulatedClouds clouds = new SimulatedClouds(stack)) {
      RestoreDrill drill = new RestoreDrill(new SimulatedSite(stack, clouds, cluster, workload));
      drill.loseTheOnlyMachine();
      assertTheLedgerHasTheMembersOfTheMachines(stack, cluster);
      drill.deleteTheOnlyMachine();
      drill.loseTheQuorumAndKillAtEachStep();
      assertTheLedgerHasTheMembersOfTheMachines(stack, cluster);
      drill.repeatTheRestoreAndDamageTheSnapshot(stack.local().options().state().snapshots());
    }

    cluster.deleteAndAwaitGone(cluster.builtIn(1, 1));
    assertThat(stack.ledger().live(cluster.name())).isEmpty();
    Invariants.oneInstancePerMachine(stack.ledger().history(cluster.name()));
    for (String kind : List.of("EtcdRestore", "EtcdSnapshot")) {
      stack
          .api()
          .names(OPERATIONS, kind, NAMESPACE)
          .forEach(name -> stack.api().delete(OPERATIONS, kind, NAMESPACE, name));
    }
    store.delete(stack.api(), Duration.ZERO, _ -> {});
  }

  private static void assertTheLedgerHasTheMembersOfTheMachines(Stack stack, TestCluster cluster) {
    List<Entry> members = stack.ledger().live(cluster.name(), "etcd-member");
    List<String> nodes =
        cluster.controlPlaneMachines().stream()
            .map(machine -> machine.at("/status/nodeRef/name").asText())
            .toList();
    assertThat(members).hasSameSizeAs(nodes);
    // A member that joins has no name yet when it is created.
    assertThat(members).extracting(Entry::name).containsAnyElementsOf(nodes);
  }
}

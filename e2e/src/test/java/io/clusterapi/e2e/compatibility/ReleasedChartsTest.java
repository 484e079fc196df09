package io.clusterapi.e2e.compatibility;

import io.clusterapi.e2e.stack.OnTheStack;
import io.clusterapi.e2e.stack.Stack;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The last release's manifests of the flavor complete work unchanged. Helm needs real processes.
 */
@Tag("long")
@OnTheStack
class ReleasedChartsTest {
  @Test
  void eachGetsItsChartsAndItsRegenerationReplacesNoMachine(Stack stack) {
    List<ReleasedCluster> clusters =
        ReleasedCluster.names(".*-complete").stream()
            .map(name -> new ReleasedCluster(stack.api(), name))
            .toList();
    try {
      clusters.forEach(ReleasedCluster::create);
      for (ReleasedCluster cluster : clusters) {
        cluster.awaitSettled();
        cluster.assertThatRegenerationReplacesNoMachine();
      }
    } finally {
      clusters.forEach(ReleasedCluster::delete);
    }
  }
}

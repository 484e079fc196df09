package io.clusterapi.local.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.local.terminal.Terminal;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.waiting.WaitSource;
import io.clusterapi.waiting.Waits;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TreeViewTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLastingErrorIsPrintedWholeAndOnceThoughNoNumberChanges(boolean live) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    TreeView view = new TreeView(new Terminal(stream, live, false, 40, 10), Instant.now());

    for (String reason : List.of("PullingImage", "ImagePullFailed", "ImagePullFailed")) {
      ClusterObjects objects = cluster(reason);
      view.show(
          objects,
          Waits.find(objects.cluster(), WaitSource.of(objects.referenced()), Instant.now()));
    }

    assertThat(out.toString(StandardCharsets.UTF_8))
        .containsOnlyOnce("Problem: ")
        .containsOnlyOnce("Problem: The provider cannot create Machine cp-0 as specified.\n")
        .containsOnlyOnce("         ImagePullFailed: kindest/node:v1.99.0\n");
  }

  private static ClusterObjects cluster(String reason) {
    String machine =
        """
        kind: DevMachine
        metadata: {name: cp-0}
        status:
          conditions: [{type: Ready, status: "False", reason: %s, message: "kindest/node:v1.99.0"}]
        """;
    return ClusterObjects.among(
            Stream.of(
                    "{kind: Cluster, metadata: {name: demo}}",
                    "{kind: Machine, metadata: {name: cp-0}, spec: {infrastructureRef: {kind: DevMachine, name: cp-0}}}",
                    machine.replace("%s", reason))
                .map(yaml -> (ObjectNode) Manifests.value(yaml, Limits.DEFAULT))
                .toList())
        .orElseThrow();
  }
}

package io.clusterapi.e2e;

import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.UsedSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A topology names no Secret while one of its inputs has the mark of a restricted writer. */
@Tag("ci")
@Simulated
class RestrictedTopologyTest {
  private static final String NAME = "restricted";

  private final Stack stack;
  private final ClassCluster restricted;
  private final Bundle bundle;

  RestrictedTopologyTest(Stack stack) throws IOException {
    this.stack = stack;
    this.restricted = new ClassCluster(stack, new TestCluster(stack, NAME, NAME));
    String example = Files.readString(Settings.root().resolve("examples/aws-topology.yaml"));
    this.bundle =
        Bundle.read(example.replace("name: shop", "name: " + NAME), _ -> Optional.empty());
    bundle.objects().forEach(object -> object.withObject("/metadata").put("namespace", NAME));
  }

  @AfterEach
  void deleteAll() {
    bundle.delete(stack.api(), Settings.patience(), _ -> {});
  }

  @Test
  void theTopologyWaitsUntilEachMarkIsRemovedAndThenMayScale() throws InterruptedException {
    ObjectNode cluster = bundle.objects().get(0);
    ObjectNode clusterClass = bundle.objects().get(1);
    clusterClass
        .withArray("/spec/patches")
        .add(
            yaml(
                """
                name: file
                definitions:
                - selector: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, matchResources: {controlPlane: true}}
                  jsonPatches:
                  - op: add
                    path: /spec/template/spec/kubeadmConfigSpec/files
                    value: [{path: /key, contentFrom: {secret: {name: private, key: k}}}]
                """));
    bundle.objects().subList(0, 3).forEach(input -> setMark(input, "eve"));
    bundle.apply(stack.api(), _ -> {});

    for (ObjectNode input : bundle.objects().subList(0, 3)) {
      awaitRefusal(input);
      assertThat(restricted.all("KubeadmControlPlane")).isEmpty();
      stack.api().apply(setMark(input, null));
    }
    awaitReplicas(1);

    cluster.withObject("/spec/topology/controlPlane").put("replicas", 3);
    stack.api().apply(setMark(cluster, "eve"));
    awaitReplicas(3);
  }

  private static ObjectNode setMark(ObjectNode input, String writer) {
    input.withObject("/metadata/annotations").put(UsedSecrets.RESTRICTED_BY, writer);
    return input;
  }

  private void awaitRefusal(ObjectNode input) throws InterruptedException {
    String refusal =
        "references Secret restricted/private, but %s restricted/%s was changed"
            .formatted(input.path("kind").asText(), input.at("/metadata/name").asText());
    TestCluster cluster = restricted.cluster();
    cluster.await(
        refusal, () -> cluster.cluster().orElseThrow().path("status").toString().contains(refusal));
  }

  private void awaitReplicas(int replicas) throws InterruptedException {
    restricted
        .cluster()
        .await(
            "a control plane with spec.replicas " + replicas,
            () ->
                restricted.all("KubeadmControlPlane").stream()
                    .anyMatch(plane -> plane.at("/spec/replicas").asInt() == replicas));
  }
}

package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clusters with the pools of the manual move to another plane, which then rolls them. */
@Tag("ci")
@Simulated
class PoolMoveTest {
  private static final String NAMESPACE = "moving-pools";
  private static final List<String> CLOUDS = List.of("aws", "azure");

  private final Stack source;

  PoolMoveTest(Stack source) {
    this.source = source;
  }

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void aMoveLaunchesAndEndsNoInstance() throws Exception {
    List<Bundle> bundles = new ArrayList<>();
    for (String cloud : CLOUDS) {
      bundles.add(create(cloud));
    }
    try (Stack target = source.secondPlane()) {
      List<String> machines = awaitMachines(source, 2);
      List<String> instances = instancesInLedger();
      assertThat(instances).hasSize(6);

      Commands.clusterctl(
          source.local().kubeconfig(),
          0,
          "move -n " + NAMESPACE + " --to-kubeconfig " + target.local().kubeconfig());

      assertThat(source.api().list(TestCluster.CORE, "MachinePool", NAMESPACE).items()).isEmpty();
      assertThat(awaitMachines(target, 2)).isEqualTo(machines);
      assertThat(instancesInLedger()).isEqualTo(instances);

      // One more instance each shows that the target has planned, and has added nothing else.
      for (String cloud : CLOUDS) {
        cluster(target, cloud).scale(TestCluster.CORE, "MachinePool", pool(cloud), 3);
      }
      assertThat(awaitMachines(target, 3)).containsAll(machines);
      assertThat(instancesInLedger())
          .hasSize(8)
          .containsAll(instances)
          .allMatch(entry -> entry.startsWith("create"));

      roll(target, "azure");
      for (int i = 0; i < CLOUDS.size(); i++) {
        TestCluster cluster = cluster(target, CLOUDS.get(i));
        cluster.deleteAndAwaitGone(bundles.get(i));
        assertThat(source.ledger().live(cluster.name())).isEmpty();
      }
    }
  }

  private Bundle create(String cloud) throws IOException {
    String name = cluster(source, cloud).name();
    Bundle bundle = new Recipe(cloud, NAMESPACE, name, Recipe.KUBERNETES, 1, 0).bundle(List.of());
    bundle.apply(source.api(), line -> {});
    for (ManifestObject object :
        Manifests.read(MachinePoolTest.example(cloud, name), Limits.DEFAULT)) {
      ObjectNode tree = object.tree();
      tree.withObject("/metadata").put("namespace", NAMESPACE);
      source.api().apply(tree);
    }
    return bundle;
  }

  private void roll(Stack plane, String cloud) throws InterruptedException {
    TestCluster cluster = cluster(plane, cloud);
    List<String> old = cluster.workerMachines().stream().map(PoolMoveTest::identity).toList();
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").putArray("preKubeadmCommands").add("echo changed");
    plane.api().patch(TestCluster.BOOTSTRAP, "KubeadmConfig", NAMESPACE, pool(cloud), patch);
    cluster.await(
        "only new workers",
        () ->
            cluster.workerMachines().stream().map(PoolMoveTest::identity).noneMatch(old::contains));
    cluster.awaitReady(1, 3);
    assertThat(instancesInLedger()).as("three more started, three ended").hasSize(14);
  }

  private static List<String> awaitMachines(Stack plane, int workers) throws InterruptedException {
    List<String> all = new ArrayList<>();
    for (String cloud : CLOUDS) {
      cluster(plane, cloud)
          .awaitReady(1, workers)
          .machines()
          .forEach(one -> all.add(identity(one)));
    }
    return all.stream().sorted().toList();
  }

  private static String identity(JsonNode machine) {
    return machine.at("/metadata/uid").asText() + " " + machine.at("/spec/providerID").asText();
  }

  /** Each start and end of a host of these clusters. */
  private List<String> instancesInLedger() {
    return CLOUDS.stream()
        .flatMap(cloud -> source.ledger().history(cluster(source, cloud).name()).stream())
        .filter(entry -> entry.isInstance() || entry.type().matches("(?i).*/virtualMachines"))
        .filter(entry -> entry.isCreate() || entry.isDelete())
        .map(entry -> entry.action() + " " + entry.id())
        .toList();
  }

  private static TestCluster cluster(Stack plane, String cloud) {
    return new TestCluster(plane, NAMESPACE, "moved-" + cloud);
  }

  private static String pool(String cloud) {
    return "moved-" + cloud + "-mp-0";
  }
}

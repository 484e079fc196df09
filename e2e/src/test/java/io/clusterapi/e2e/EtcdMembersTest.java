package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Invariants;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.cluster.Bundle;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster outlives the deletion of its control-plane Machines, and a full etcd. */
@Tag("ci")
@Simulated
class EtcdMembersTest {
  private static final String OPERATIONS = "operations.clusterapi.io/v1alpha1";
  private static final long MIB = 1 << 20;

  private final Stack stack;
  private final TestCluster cluster;

  EtcdMembersTest(Stack stack) {
    this.stack = stack;
    this.cluster = new TestCluster(stack, "default", "members");
  }

  @Test
  void theClusterKeepsItsData() throws Exception {
    Bundle bundle = cluster.builtIn(1, 1);
    bundle.apply(stack.api(), _ -> {});
    cluster.awaitReady(1, 1);
    try (KubernetesClient client = WorkloadCluster.client(cluster)) {
      client
          .resource(
              new ConfigMapBuilder()
                  .withNewMetadata()
                  .withNamespace("default")
                  .withName("kept")
                  .endMetadata()
                  .build())
          .create();
    }
    try (SimulatedClouds clouds = new SimulatedClouds(stack)) {
      replaceTheOnlyMachine(clouds);
      growWithAFullEtcd(clouds);
      awaitReplaced(deleteControlPlaneMachines());
      defragmentBySchedule(clouds);
      try (KubernetesClient client = WorkloadCluster.client(cluster)) {
        assertThat(client.configMaps().inNamespace("default").withName("kept").get()).isNotNull();
      }
      Invariants.oneInstancePerMachine(stack.ledger().history(cluster.name()));
      Invariants.etcdAlwaysHadItsQuorum(stack.ledger().history(cluster.name()));

      deleteWithoutSpareHosts(clouds);
      cluster.deleteAndAwaitGone(bundle);
    }
  }

  private void replaceTheOnlyMachine(SimulatedClouds clouds) throws Exception {
    List<String> only = deleteWithoutSpareHosts(clouds);
    try (KubernetesClient client = WorkloadCluster.client(cluster)) {
      assertThat(client.nodes().list().getItems())
          .hasSize(2)
          .noneMatch(node -> Boolean.TRUE.equals(node.getSpec().getUnschedulable()));
    }
    clouds.end();
    awaitReplaced(only);
  }

  private void growWithAFullEtcd(SimulatedClouds clouds) throws Exception {
    clouds.fillEtcd(cluster.name(), Map.of("live", MIB, "history", 2047 * MIB));
    cluster.scaleControlPlane(3);
    cluster.awaitReady(3, 1);
    JsonNode first = clouds.etcd(cluster.name()).at("/members/0");
    assertThat(first.path("alarms")).isEmpty();
    assertThat(first.path("size").asLong()).isEqualTo(MIB);
  }

  /** The schedule's store does not exist, which must not stop its defragmentation. */
  private void defragmentBySchedule(SimulatedClouds clouds) throws Exception {
    clouds.fillEtcd(cluster.name(), Map.of("live", MIB, "free", 200 * MIB));
    ObjectNode labels = JsonNodeFactory.instance.objectNode();
    labels.putObject("metadata").putObject("labels").put("defragment", "yes");
    stack.api().patch(TestCluster.CORE, "Cluster", cluster.namespace(), cluster.name(), labels);
    ObjectNode schedule = JsonNodeFactory.instance.objectNode();
    schedule.put("apiVersion", OPERATIONS).put("kind", "EtcdSnapshotSchedule");
    schedule.putObject("metadata").put("name", "members").put("namespace", cluster.namespace());
    ObjectNode spec = schedule.putObject("spec").put("storeName", "none").put("every", "24h");
    spec.putObject("clusterSelector").set("matchLabels", labels.at("/metadata/labels"));
    spec.putObject("defragment").put("unusedPercent", 45);
    stack.api().apply(schedule);

    JsonNode etcd =
        Awaitility.await()
            .atMost(Settings.patience())
            .until(
                () -> clouds.etcd(cluster.name()),
                seen -> seen.findValues("size").stream().allMatch(size -> size.asLong() == MIB));
    assertThat(etcd.path("defragmented")).hasSize(4).endsWith(etcd.path("leader"));
    stack.api().delete(OPERATIONS, "EtcdSnapshotSchedule", cluster.namespace(), "members");
    for (ObjectNode pending :
        stack
            .api()
            .list(
                OPERATIONS,
                "EtcdSnapshot",
                cluster.namespace(),
                "cluster.x-k8s.io/cluster-name=" + cluster.name())
            .items()) {
      stack
          .api()
          .delete(
              OPERATIONS,
              "EtcdSnapshot",
              cluster.namespace(),
              pending.at("/metadata/name").asText());
    }
  }

  private List<String> deleteWithoutSpareHosts(SimulatedClouds clouds) throws Exception {
    clouds.rule("ec2:RunInstances", "error");
    clouds.begin();
    List<String> deleted = deleteControlPlaneMachines();
    cluster.await(
        "a Machine that waits for its replacement",
        () ->
            cluster.controlPlaneMachines().stream()
                .flatMap(machine -> machine.at("/status/conditions").valueStream())
                .filter(
                    condition -> condition.path("reason").asText().equals("WaitingForReplacement"))
                .anyMatch(condition ->
                    condition.path("message").asText().contains("corresponding Node")));
    return deleted;
  }

  private List<String> deleteControlPlaneMachines() {
    List<String> names = names();
    names.parallelStream()
        .forEach(
            name -> stack.api().delete(TestCluster.CORE, "Machine", cluster.namespace(), name));
    return names;
  }

  private void awaitReplaced(List<String> old) throws InterruptedException {
    cluster.await(old + " replaced", () -> names().stream().noneMatch(old::contains));
    cluster.awaitReady(old.size(), 1);
  }

  private List<String> names() {
    return cluster.controlPlaneMachines().stream()
        .map(machine -> machine.at("/metadata/name").asText())
        .toList();
  }
}

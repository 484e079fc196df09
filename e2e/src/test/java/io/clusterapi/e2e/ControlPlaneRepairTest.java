package io.clusterapi.e2e;

import static io.clusterapi.e2e.stack.TestCluster.AWS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.CloudLedger;
import io.clusterapi.e2e.stack.Invariants;
import io.clusterapi.e2e.stack.RawApi;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.model.conditions.Conditions;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Unhealthy control-plane Machines are replaced, each by one other: the first before the cluster is
 * initialized, the second while the control plane grows, then one of three, which still serves and
 * therefore stays while its template is missing.
 */
@Tag("ci")
@Simulated
class ControlPlaneRepairTest {
  private static final String TEMPLATE = "AWSMachineTemplate";
  private static final String REMEDIATE = "cluster.x-k8s.io/remediate-machine";
  private static final String REPLACES = "controlplane.cluster.x-k8s.io/remediation-for";

  private final Stack stack;
  private final TestCluster cluster;

  ControlPlaneRepairTest(Stack stack) {
    this.stack = stack;
    this.cluster = new TestCluster(stack, "default", "repair");
  }

  @Test
  void onlyTheMarkedMachinesAreReplaced() throws Exception {
    stack.api().apply(healthCheck());
    Bundle bundle = cluster.builtIn(1, 1);
    // With a host, the first Machine could initialize the cluster before it is marked.
    try (SimulatedClouds clouds = new SimulatedClouds(stack)) {
      clouds.rule("ec2:RunInstances", "error");
      clouds.begin();
      bundle.apply(stack.api(), _ -> {});
      cluster.await("a first Machine", () -> !names().isEmpty());
      String first = names().iterator().next();
      mark(first);
      cluster.await("Machine " + first + " replaced", () -> !names().contains(first));
    }
    cluster.awaitReady(1, 1);
    try (SimulatedClouds clouds = new SimulatedClouds(stack)) {
      clouds.rule("ec2:RunInstances", "error");
      clouds.begin();
      cluster.scaleControlPlane(3);
      cluster.await("a second Machine", () -> names().size() > 1);
      String joining = original();
      cluster.await("its bootstrap data", () -> cluster.secret(joining, "value").isPresent());
      int tokens = tokens();
      mark(joining);
      cluster.await("its token deleted", () -> tokens() == tokens - 1);
      assertThat(names()).as("its host could still be joining").contains(joining);
      cluster.await("Machine " + joining + " replaced", () -> !names().contains(joining));
    }
    cluster.awaitReady(3, 1);

    Set<String> before = names();
    String second = original();
    ObjectNode template = deleteTemplate();
    mark(second);
    cluster.await(
        "the template missed",
        () ->
            Conditions.message(Conditions.read(controlPlane()), "Remediating")
                .contains("AWSMachineTemplate repair-control-plane"));
    assertThat(names()).isEqualTo(before);
    assertThat(cluster.controlPlaneMachines())
        .noneMatch(machine -> machine.path("metadata").has("deletionTimestamp"));
    stack.api().apply(template);
    cluster.await("Machine " + second + " replaced", () -> !names().contains(second));
    cluster.awaitReady(3, 1);

    Set<String> kept = new HashSet<>(before);
    kept.remove(second);
    assertThat(names()).hasSize(3).containsAll(kept);
    JsonNode last = controlPlane().at("/status/lastRemediation");
    assertThat(last.path("machine").asText()).isEqualTo(second);
    assertThat(last.path("retryCount").asInt()).isZero();
    assertThat(controlPlane().at("/metadata/annotations"))
        .noneMatch(value -> value.asText().contains(second));
    assertThat(stack.ledger().history(cluster.name()).stream().filter(this::isControlPlane))
        .as("instances ever made for the control plane")
        .hasSize(4);
    List<CloudLedger.Entry> history = stack.ledger().history(cluster.name());
    Invariants.oneInstancePerMachine(history);
    Invariants.etcdAlwaysHadItsQuorum(history);
    cluster.deleteAndAwaitGone(bundle);
  }

  /** A Machine that replaced none: remediating a replacement would count as a retry. */
  private String original() {
    return cluster.controlPlaneMachines().stream()
        .filter(machine -> !machine.at("/metadata/annotations").has(REPLACES))
        .map(machine -> machine.at("/metadata/name").asText())
        .findFirst()
        .orElseThrow();
  }

  /** Returns the manifest that makes the template again. */
  private ObjectNode deleteTemplate() throws Exception {
    String name = cluster.name() + "-control-plane";
    ObjectNode template = stack.api().get(AWS, TEMPLATE, cluster.namespace(), name).orElseThrow();
    new RawApi(stack.local()).forceDelete(TEMPLATE, cluster.namespace(), name);
    template.withObject("/metadata").retain("name", "namespace");
    return template.without("status");
  }

  private int tokens() {
    try (KubernetesClient client = WorkloadCluster.client(cluster)) {
      return (int)
          client.secrets().inNamespace("kube-system").list().getItems().stream()
              .filter(secret -> secret.getMetadata().getName().startsWith("bootstrap-token-"))
              .count();
    }
  }

  private boolean isControlPlane(CloudLedger.Entry entry) {
    return entry.isCreate() && entry.isInstance() && entry.role().equals("control-plane");
  }

  private Set<String> names() {
    Set<String> names = new HashSet<>();
    for (ObjectNode machine : cluster.controlPlaneMachines()) {
      names.add(machine.at("/metadata/name").asText());
    }
    return names;
  }

  private ObjectNode controlPlane() {
    return stack
        .api()
        .get(
            TestCluster.CONTROL_PLANE,
            "KubeadmControlPlane",
            cluster.namespace(),
            cluster.name() + "-control-plane")
        .orElseThrow();
  }

  private void mark(String machine) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").putObject("annotations").put(REMEDIATE, "");
    stack.api().patch(TestCluster.CORE, "Machine", cluster.namespace(), machine, patch);
  }

  private ObjectNode healthCheck() {
    ObjectNode check = JsonNodeFactory.instance.objectNode();
    check.put("apiVersion", TestCluster.CORE).put("kind", "MachineHealthCheck");
    check.putObject("metadata").put("name", "repair").put("namespace", cluster.namespace());
    ObjectNode spec = check.putObject("spec").put("clusterName", cluster.name());
    spec.putObject("selector")
        .putObject("matchLabels")
        .put("cluster.x-k8s.io/cluster-name", cluster.name())
        .put("cluster.x-k8s.io/control-plane", "");
    spec.putObject("checks").put("nodeStartupTimeoutSeconds", 0);
    return check;
  }
}

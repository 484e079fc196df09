package io.clusterapi.e2e.acceptance;

import static io.clusterapi.e2e.acceptance.User.condition;
import static io.clusterapi.e2e.acceptance.User.name;
import static io.clusterapi.e2e.acceptance.User.names;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What changes in place, what replaces Machines, and how a MachineDeployment scales and ends. */
@Tag("ci")
@Simulated
class TemplatesTest {
  private final Stack stack;
  private final TestCluster cluster;
  private final User user;

  TemplatesTest(Stack stack) {
    this.stack = stack;
    this.cluster = new TestCluster(stack, "templates", "templates");
    this.user = new User(stack, cluster);
  }

  @AfterEach
  void nothingIsLeft() throws InterruptedException {
    cluster.deleteAndAwaitGone(cluster.builtIn(1, 0));
    assertThat(stack.ledger().live(cluster.name(), "instance")).isEmpty();
  }

  @Test
  void machinesFollowTheirOwners() throws IOException, InterruptedException {
    cluster.apply(1, 1).awaitReady(1, 1);
    List<String> first = names(cluster.machines());
    try (KubernetesClient workload = WorkloadCluster.client(cluster)) {
      changeInPlace(workload);
    }
    assertThat(names(cluster.machines())).isEqualTo(first);

    ObjectNode larger = user.list("AWSMachineTemplate").getFirst().retain("spec");
    larger.withObject("/spec/template/spec").put("instanceType", "m5.xlarge");
    user.create("AWSMachineTemplate", "larger", larger);
    templates("{spec: {infrastructureRef: {name: larger}}}");
    user.awaitReplaced(first, 1, 1);
    assertThat(user.list("AWSMachine"))
        .allMatch(host -> host.at("/spec/instanceType").asText().equals("m5.xlarge"));

    List<String> workers = names(cluster.workerMachines());
    user.restart("MachineDeployment");
    user.awaitReplaced(workers, 1, 1);

    scaleAsAnAutoscalerDoes();
    deleteInTheForeground();
  }

  private void changeInPlace(KubernetesClient workload) throws InterruptedException {
    String key = "node.cluster.x-k8s.io/team";
    templates(
        """
        {metadata: {labels: {%1$s: a}, annotations: {%1$s: a}},
         spec: {deletion: {nodeDrainTimeoutSeconds: 77}, taints: [
           {key: always, effect: PreferNoSchedule, propagation: Always},
           {key: once, effect: PreferNoSchedule, propagation: OnInitialization}]}}
        """
            .formatted(key));
    cluster.await(
        "label, annotation and taint on every Node",
        () ->
            workload.nodes().list().getItems().stream()
                .allMatch(node ->
                    node.getMetadata().getLabels().containsKey(key)
                        && node.getMetadata().getAnnotations().containsKey(key)
                        && taints(node).contains("always")));
    assertThat(workload.nodes().list().getItems()).noneMatch(node -> taints(node).contains("once"));
    assertThat(cluster.machines())
        .allMatch(machine -> machine.at("/spec/deletion/nodeDrainTimeoutSeconds").asInt() == 77);

    templates(
        "{metadata: {labels: {%1$s: null, other: b}, annotations: null}, spec: {taints: null}}"
            .formatted(key));
    cluster.await(
        "label, annotation and taint on no Node",
        () ->
            workload.nodes().list().getItems().stream()
                .noneMatch(node ->
                    node.getMetadata().getLabels().containsKey(key)
                        || node.getMetadata().getAnnotations().containsKey(key)
                        || taints(node).contains("always")));
  }

  private void scaleAsAnAutoscalerDoes() throws IOException, InterruptedException {
    scale(0);
    scale(3);
    List<ObjectNode> workers = cluster.workerMachines();
    for (int idle : List.of(0, 2)) {
      user.patch(
          workers.get(idle), "metadata: {annotations: {cluster.x-k8s.io/delete-machine: 'yes'}}");
    }
    scale(1);
    assertThat(names(cluster.workerMachines())).containsExactly(name(workers.get(1)));
  }

  private void deleteInTheForeground() throws IOException, InterruptedException {
    String hook =
        "metadata: {annotations: {pre-terminate.delete.hook.machine.cluster.x-k8s.io/test: %s}}";
    ObjectNode last = cluster.workerMachines().getFirst();
    user.patch(last, hook.formatted("held"));
    assertThat(
            stack
                .http()
                .send(
                    "DELETE",
                    deployment(),
                    "application/json",
                    "{\"propagationPolicy\":\"Foreground\"}")
                .code())
        .isBetween(200, 202);
    cluster.await(
        "the worker at its hook",
        () ->
            condition(cluster.workerMachines().getFirst(), "Deleting")
                .path("reason")
                .asText()
                .equals("WaitingForPreTerminateHook"));
    assertThat(user.list("MachineDeployment", "MachineSet")).hasSize(2).allMatch(User::isDeleting);
    user.patch(last, hook.formatted("null"));
    cluster.await("the MachineDeployment gone", () -> user.list("MachineDeployment").isEmpty());
    assertThat(user.list("MachineSet")).isEmpty();
    assertThat(cluster.workerMachines()).isEmpty();
  }

  private void scale(int replicas) throws IOException, InterruptedException {
    JsonNode scale = stack.http().get(deployment() + "/scale").json();
    scale.withObject("/spec").put("replicas", replicas);
    scale.withObject("/metadata").remove("resourceVersion");
    assertThat(
            stack
                .http()
                .send("PUT", deployment() + "/scale", "application/json", scale.toString())
                .code())
        .isEqualTo(200);
    user.awaitReplaced(List.of(), 1, replicas);
  }

  private String deployment() {
    return "/apis/%s/namespaces/%s/machinedeployments/%s-md-0"
        .formatted(TestCluster.CORE, cluster.namespace(), cluster.name());
  }

  private void templates(String change) {
    user.patch(user.the("MachineDeployment"), "spec: {template: " + change + "}");
    user.patch(user.the("KubeadmControlPlane"), "spec: {machineTemplate: " + change + "}");
  }

  private static List<String> taints(Node node) {
    return node.getSpec().getTaints().stream().map(Taint::getKey).toList();
  }
}

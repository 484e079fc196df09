package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.cluster.Bundle;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** What upstream's acceptance tests expect of workers, by the public API. */
@Tag("ci")
@Simulated
@TestInstance(Lifecycle.PER_CLASS)
class WorkersTest {
  private static final String BAD = "e2e.remediation.condition";

  private final Stack stack;
  private final TestCluster cluster;
  private final Bundle bundle;
  private KubernetesClient workload;

  WorkersTest(Stack stack) {
    this.stack = stack;
    this.cluster = new TestCluster(stack, "workers", "crew");
    this.bundle = cluster.builtIn(1, 3);
  }

  @BeforeAll
  void becomesReady() throws InterruptedException {
    bundle.apply(stack.api(), _ -> {});
    cluster.awaitReady(1, 3);
    workload = WorkloadCluster.client(cluster);
  }

  @BeforeEach
  void isReady() throws InterruptedException {
    cluster.awaitReady(1, 3);
  }

  @AfterAll
  void isDeleted() throws InterruptedException {
    workload.close();
    cluster.deleteAndAwaitGone(bundle);
  }

  @Test
  void anUnhealthyWorkerIsReplacedUnlessTooManyAre() throws InterruptedException {
    apply(
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: MachineHealthCheck
        metadata: {name: crew, namespace: workers}
        spec:
          clusterName: crew
          selector: {matchLabels: {cluster.x-k8s.io/deployment-name: crew-md-0}}
          checks:
            unhealthyNodeConditions: [{type: %s, status: "False", timeoutSeconds: 5}]
          remediation: {triggerIf: {unhealthyLessThanOrEqualTo: 40%%}}
        """
            .formatted(BAD));
    Set<String> before = names();
    List<String> sick = List.copyOf(before).subList(0, 2);
    sick.forEach(machine -> condition(machine, "False"));
    cluster.await(
        "no remediation allowed",
        () ->
            condition("MachineHealthCheck", "crew", "RemediationAllowed")
                    .path("reason")
                    .asText()
                    .equals("TooManyUnhealthy")
                && sick.stream().allMatch(machine -> isMarked(machine)));
    assertThat(names()).isEqualTo(before);
    assertThat(machine(sick.get(0)).path("metadata").has("deletionTimestamp")).isFalse();

    condition(sick.get(1), "True");
    Instant allowed = Instant.now();
    cluster.await("the unhealthy worker gone", () -> !names().contains(sick.get(0)));
    System.out.printf(
        "an unhealthy worker was gone %d ms after few enough were unhealthy%n",
        Duration.between(allowed, Instant.now()).toMillis());
    cluster.awaitReady(1, 3);
    assertThat(names()).hasSize(3).contains(sick.get(1)).doesNotContain(sick.get(0));
    stack.api().delete(TestCluster.CORE, "MachineHealthCheck", cluster.namespace(), "crew");
  }

  @Test
  void withOnDeleteAnUnhealthyOutdatedWorkerIsReplacedFromTheNewTemplate() throws Exception {
    Set<String> before = names();
    String sick = before.iterator().next();
    changeDeployment("{rollout: {strategy: {type: OnDelete, rollingUpdate: null}}}");
    changeDeployment("{template: {spec: {failureDomain: eu-central-1b}}}");
    apply(
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: MachineHealthCheck
        metadata: {name: on-delete, namespace: workers}
        spec:
          clusterName: crew
          selector: {matchLabels: {cluster.x-k8s.io/deployment-name: crew-md-0}}
          checks:
            unhealthyNodeConditions: [{type: %s, status: "False", timeoutSeconds: 5}]
        """
            .formatted(BAD));
    try {
      cluster.await("an outdated worker", () -> !isUpToDate(sick));
      condition(sick, "False");
      cluster.await("its replacement", () -> names().size() == 3 && !names().contains(sick));
      cluster.awaitReady(1, 3);

      assertThat(names())
          .filteredOn(name -> !before.contains(name))
          .singleElement()
          .extracting(name -> machine(name).at("/spec/failureDomain").asText())
          .isEqualTo("eu-central-1b");
    } finally {
      stack.api().delete(TestCluster.CORE, "MachineHealthCheck", cluster.namespace(), "on-delete");
      changeDeployment("{rollout: {strategy: {type: RollingUpdate}}}");
    }
    cluster.await(
        "the rollout", () -> names().size() == 3 && names().stream().allMatch(this::isUpToDate));
  }

  /** Rules give the order, budgets and volumes hold the host, and a timeout lets it go. */
  @Test
  void aNodeIsDrainedByItsRules() throws InterruptedException {
    rule("first", "behavior: Drain, order: -5");
    rule("second", "behavior: Drain, order: -1");
    rule("stays", "behavior: Skip");
    rule("completes", "behavior: WaitCompleted");
    String leaving = names().iterator().next();
    String node = machine(leaving).at("/status/nodeRef/name").asText();
    List.of("first", "second", "stays", "completes").forEach(name -> pod(name, node));
    workload
        .storage()
        .v1()
        .volumeAttachments()
        .resource(
            new VolumeAttachmentBuilder()
                .withNewMetadata()
                .withName("disk")
                .endMetadata()
                .withNewSpec()
                .withAttacher("csi.example.org")
                .withNodeName(node)
                .withNewSource()
                .withPersistentVolumeName("pv-disk")
                .endSource()
                .endSpec()
                .withNewStatus()
                .withAttached(true)
                .endStatus()
                .build())
        .create();
    workload
        .storage()
        .v1()
        .volumeAttachments()
        .withName("disk")
        .editStatus(disk ->
            new VolumeAttachmentBuilder(disk)
                .withNewStatus()
                .withAttached(true)
                .endStatus()
                .build());

    stack.api().delete(TestCluster.CORE, "Machine", cluster.namespace(), leaving);
    awaitDeleting(leaving, "DrainingNode", "Pod default/first: deletionTimestamp set");
    assertThat(deleted("second")).as("it waits for the first").isFalse();
    release("first");
    cluster.await("the second evicted", () -> deleted("second"));
    release("second");
    awaitDeleting(leaving, "DrainingNode", "Pod default/completes: waiting for completion");
    release("completes");
    workload.pods().inNamespace("default").withName("completes").delete();
    awaitDeleting(leaving, "WaitingForVolumeDetach", "pv-disk");
    assertThat(deleted("stays")).isFalse();

    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").putObject("deletion").put("nodeVolumeDetachTimeoutSeconds", 1);
    deploymentTemplate(patch);
    cluster.await("the machine gone", () -> !names().contains(leaving));
    release("stays");
    workload.storage().v1().volumeAttachments().withName("disk").delete();
    for (String rule : List.of("first", "second", "stays", "completes")) {
      stack.api().delete(TestCluster.CORE, "MachineDrainRule", cluster.namespace(), rule);
    }
  }

  @Test
  void aDisruptionBudgetHoldsTheDrainUntilATimeoutIsSet() throws InterruptedException {
    String leaving = names().iterator().next();
    pod("guarded", machine(leaving).at("/status/nodeRef/name").asText());
    workload
        .pods()
        .inNamespace("default")
        .withName("guarded")
        .waitUntilReady(Settings.patience().toSeconds(), TimeUnit.SECONDS);
    workload
        .resource(
            """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: guarded, namespace: default}
            spec: {minAvailable: 1, selector: {matchLabels: {app: guarded}}}
            """)
        .create();
    stack.api().delete(TestCluster.CORE, "Machine", cluster.namespace(), leaving);
    awaitDeleting(leaving, "DrainingNode", "disruption budget");
    assertThat(deleted("guarded")).isFalse();

    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode timeouts = patch.putObject("spec").putObject("deletion");
    timeouts.put("nodeDrainTimeoutSeconds", 1);
    deploymentTemplate(patch);
    cluster.await("the machine gone", () -> !names().contains(leaving));
    timeouts.put("nodeDrainTimeoutSeconds", 0);
    deploymentTemplate(patch);
    release("guarded");
    cluster.await(
        "its successor",
        () ->
            cluster.workerMachines().stream()
                    .filter(machine -> machine.path("status").has("nodeRef"))
                    .count()
                == 3);
  }

  /** As after a restore from a backup without owners. */
  @Test
  void ownersAndFinalizersComeBack() throws InterruptedException {
    String name = names().iterator().next();
    JsonNode owners = machine(name).at("/metadata/ownerReferences");
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").putNull("ownerReferences").putNull("finalizers");
    stack.api().patch(TestCluster.CORE, "Machine", cluster.namespace(), name, patch);
    cluster.await(
        "owner and finalizer back",
        () ->
            machine(name).at("/metadata/ownerReferences").equals(owners)
                && machine(name).at("/metadata/finalizers/0").asText().startsWith("machine."));
    assertThat(names()).hasSize(3);
  }

  private void deploymentTemplate(ObjectNode template) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").set("template", template);
    stack
        .api()
        .patch(TestCluster.CORE, "MachineDeployment", cluster.namespace(), "crew-md-0", patch);
  }

  private void changeDeployment(String spec) {
    ObjectNode patch = ClassCluster.yaml("spec: " + spec);
    stack
        .api()
        .patch(TestCluster.CORE, "MachineDeployment", cluster.namespace(), "crew-md-0", patch);
  }

  private boolean isUpToDate(String machine) {
    return condition("Machine", machine, "UpToDate").path("status").asText().equals("True");
  }

  private void rule(String name, String drain) {
    apply(
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: MachineDrainRule
        metadata: {name: %1$s, namespace: workers}
        spec: {drain: {%2$s}, pods: [{selector: {matchLabels: {app: %1$s}}}]}
        """
            .formatted(name, drain));
  }

  private void apply(String manifest) {
    Bundle.read(manifest, _ -> Optional.empty()).apply(stack.api(), _ -> {});
  }

  private Set<String> names() {
    return cluster.workerMachines().stream()
        .map(machine -> machine.at("/metadata/name").asText())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private JsonNode machine(String name) {
    return stack
        .api()
        .get(TestCluster.CORE, "Machine", cluster.namespace(), name)
        .map(JsonNode.class::cast)
        .orElse(JsonNodeFactory.instance.objectNode());
  }

  private JsonNode condition(String kind, String name, String type) {
    JsonNode object =
        stack
            .api()
            .get(TestCluster.CORE, kind, cluster.namespace(), name)
            .map(JsonNode.class::cast)
            .orElse(JsonNodeFactory.instance.objectNode());
    for (JsonNode condition : object.at("/status/conditions")) {
      if (condition.path("type").asText().equals(type)) {
        return condition;
      }
    }
    return JsonNodeFactory.instance.objectNode();
  }

  private boolean isMarked(String machine) {
    return condition("Machine", machine, "HealthCheckSucceeded")
        .path("reason")
        .asText()
        .equals("UnhealthyNode");
  }

  private void awaitDeleting(String machine, String reason, String message)
      throws InterruptedException {
    cluster.await(
        "Deleting=" + reason + ": " + message,
        () -> {
          JsonNode deleting = condition("Machine", machine, "Deleting");
          return deleting.path("reason").asText().equals(reason)
              && deleting.path("message").asText().contains(message);
        });
  }

  /** Sets a condition of a worker's Node that no kubelet knows. */
  private void condition(String machine, String status) {
    workload
        .nodes()
        .withName(machine(machine).at("/status/nodeRef/name").asText())
        .editStatus(node -> {
          node.getStatus().getConditions().removeIf(one -> one.getType().equals(BAD));
          node.getStatus()
              .getConditions()
              .add(
                  new NodeConditionBuilder()
                      .withType(BAD)
                      .withStatus(status)
                      .withLastTransitionTime(Instant.now().toString())
                      .build());
          return node;
        });
  }

  /** A Pod that leaves only when the test lets it. */
  private void pod(String name, String node) {
    workload
        .pods()
        .inNamespace("default")
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels("app", name)
                .addToFinalizers("example.org/held")
                .endMetadata()
                .withNewSpec()
                .withNodeName(node)
                .addNewContainer()
                .withName("c")
                .withImage("example.org/app:1")
                .endContainer()
                .endSpec()
                .build())
        .create();
  }

  private boolean deleted(String pod) {
    Pod found = workload.pods().inNamespace("default").withName(pod).get();
    return found == null || found.getMetadata().getDeletionTimestamp() != null;
  }

  private void release(String pod) {
    if (workload.pods().inNamespace("default").withName(pod).get() != null) {
      workload
          .pods()
          .inNamespace("default")
          .withName(pod)
          .edit(found ->
              new PodBuilder(found).editMetadata().withFinalizers(List.of()).endMetadata().build());
    }
  }
}

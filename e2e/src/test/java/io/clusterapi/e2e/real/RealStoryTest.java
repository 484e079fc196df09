package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.CONTROL_PLANE;
import static io.clusterapi.e2e.real.RealCluster.CORE;
import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static io.clusterapi.e2e.real.RealCluster.condition;
import static io.clusterapi.e2e.real.RealCluster.is;
import static io.clusterapi.e2e.real.RealCluster.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.Settings;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * One cluster of real nodes meets faults. Each step starts where the one before has ended. {@link
 * RealQualificationTest} covers the upgrade.
 */
@Tag("long")
@Tag("real")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealStoryTest {
  // A version of deploy/node-image/versions.
  private static final String OLD = "v1.33.4";

  /** Longer than the pause between two evictions. */
  private static final Duration HELD = Duration.ofSeconds(25);

  private static final Duration NOTICED = Settings.limit(Duration.ofSeconds(10));

  private RealCluster cluster;
  private ClusterObserver observer;
  private JsonNode killed;

  @BeforeAll
  void createCluster() throws Exception {
    cluster = new RealCluster("real-story-");
    assertThat(cluster.quickstart("--kubernetes-version", OLD)).contains("Hello from Pod");
    cluster.awaitReady(1, 1);
    observer = new ClusterObserver(cluster);
  }

  @AfterAll
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void aBudgetHoldsADrainUntilItIsDeleted() {
    RealCluster.apply(
        cluster.workload(),
        """
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: keep-hello, namespace: default}
        spec: {minAvailable: 1, selector: {matchLabels: {app: hello}}}
        """);
    String worker = name(cluster.workers().getFirst());
    observer.keeping(
        "ControlPlaneAvailable",
        () -> {
          cluster.api().delete(CORE, "Machine", NAMESPACE, worker);
          cluster.until(
              "the drain names the budget",
              () -> message(cluster.machine(worker), "Deleting").contains("keep-hello"));
          await("the Pod stays")
              .during(HELD)
              .atMost(RealCluster.PATIENCE)
              .pollInterval(Duration.ofSeconds(1))
              .until(() -> observer.nodesOfHello().equals(List.of(worker)));
          cluster.workload().delete("policy/v1", "PodDisruptionBudget", NAMESPACE, "keep-hello");
          awaitReplaced(worker, 1);
        });
    cluster.until(
        "the Pod runs on the next worker",
        () -> observer.nodesOfHello().equals(List.of(name(cluster.workers().getFirst()))));
  }

  @Test
  @Order(2)
  void aFailedBootSaysWhy() {
    RealCluster.apply(
        cluster.api(),
        """
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
        kind: KubeadmConfigTemplate
        metadata: {name: broken, namespace: default}
        spec: {template: {spec: {preKubeadmCommands: [echo in the way >/etc/kubernetes/kubelet.conf]}}}
        ---
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: MachineDeployment
        metadata: {name: broken, namespace: default}
        spec:
          clusterName: demo
          replicas: 1
          selector: {matchLabels: {pool: broken}}
          template:
            metadata: {labels: {pool: broken}}
            spec:
              clusterName: demo
              version: VERSION
              bootstrap:
                configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: broken}
              infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: demo-md-0}
        """
            .replace("VERSION", OLD));
    try {
      cluster.until(
          "the boot has failed",
          () -> brokenInfrastructure().path("reason").asText().equals("BootstrapFailed"));
      String message = brokenInfrastructure().path("message").asText();
      System.out.println(message);
      assertThat(message)
          .contains("preflight", "/etc/kubernetes/kubelet.conf already exists")
          .doesNotContainPattern("\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b");
    } finally {
      cluster.api().delete(CORE, "MachineDeployment", NAMESPACE, "broken");
    }
    cluster.until("its Machine is gone", () -> cluster.machines("pool=broken").isEmpty());
    cluster.awaitReady(1, 1);
  }

  private JsonNode brokenInfrastructure() {
    return condition(cluster.machines("pool=broken").getFirst(), "InfrastructureReady");
  }

  @Test
  @Order(3)
  void aKilledWorkerIsReplaced() {
    checkHealth("workers", "{matchLabels: {cluster.x-k8s.io/deployment-name: demo-md-0}}");
    JsonNode worker = cluster.workers().getFirst();
    observer.keeping(
        "ControlPlaneAvailable",
        () -> {
          cluster.kill(worker);
          awaitReplaced(name(worker), 1);
        });
  }

  @Test
  @Order(4)
  void theControlPlaneGrowsToThree() {
    observer.keeping("Available", () -> scaleControlPlane(3));
  }

  @Test
  @Order(5)
  void theLossOfOneOfThreeApiServersIsNoticedWithinTenSeconds() {
    // The oldest has the connections that were opened before the others came.
    killed =
        cluster.controlPlane().stream()
            .min(Comparator.comparing(one -> one.at("/metadata/creationTimestamp").asText()))
            .orElseThrow();
    String worker = name(cluster.workers().getFirst());
    observer.keeping(
        "Available",
        () -> {
          cluster.kill(killed);
          Instant start = Instant.now();
          // The management plane copies this label to the Node, for which it needs an API server.
          cluster.patch(
              CORE, "Machine", worker, "metadata: {labels: {node.cluster.x-k8s.io/after: loss}}");
          cluster.until(
              "the Machine is not ready", () -> !is(cluster.machine(name(killed)), "Ready"));
          cluster.until(
              "the management plane works through another API server",
              () ->
                  !cluster
                      .workload()
                      .list("v1", "Node", "", "node.cluster.x-k8s.io/after=loss")
                      .items()
                      .isEmpty());
          assertThat(Duration.between(start, Instant.now())).isLessThan(NOTICED);
        });
  }

  @Test
  @Order(6)
  void aKilledControlPlaneNodeIsReplaced() {
    observer.keeping(
        "Available",
        () -> {
          checkHealth(
              "control-plane",
              "{matchExpressions: [{key: cluster.x-k8s.io/control-plane, operator: Exists}]}");
          awaitReplaced(name(killed), 3);
        });
  }

  @Test
  @Order(7)
  void theControlPlaneShrinksToOne() {
    observer.keeping("Available", () -> scaleControlPlane(1));
  }

  @Test
  @Order(8)
  void theDeletionLeavesNothing() {
    cluster.deleteAndCheck();
  }

  private void scaleControlPlane(int replicas) {
    cluster.patch(
        CONTROL_PLANE,
        "KubeadmControlPlane",
        "demo-control-plane",
        "spec: {replicas: " + replicas + "}");
    cluster.awaitReady(replicas, 1);
  }

  private void checkHealth(String name, String selector) {
    RealCluster.apply(
        cluster.api(),
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: MachineHealthCheck
        metadata: {name: %s, namespace: default}
        spec:
          clusterName: demo
          selector: %s
          checks:
            unhealthyNodeConditions: [{type: Ready, status: Unknown, timeoutSeconds: 5}]
        """
            .formatted(name, selector));
  }

  private void awaitReplaced(String machine, int controlPlane) {
    cluster.until(
        machine + " is gone",
        () -> cluster.api().get(CORE, "Machine", NAMESPACE, machine).isEmpty());
    cluster.awaitReady(controlPlane, 1);
  }

  private static String message(JsonNode object, String type) {
    return condition(object, type).path("message").asText();
  }
}

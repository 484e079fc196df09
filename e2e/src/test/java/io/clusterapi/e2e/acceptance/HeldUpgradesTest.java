package io.clusterapi.e2e.acceptance;

import static io.clusterapi.e2e.acceptance.User.condition;
import static io.clusterapi.e2e.acceptance.User.name;
import static io.clusterapi.e2e.acceptance.User.names;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Invariants;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.cluster.Recipe;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Upgrades of three control-plane Machines that hooks hold, and an old worker that comes later. */
@Tag("ci")
@Simulated
class HeldUpgradesTest {
  private final Stack stack;
  private final TestCluster cluster;
  private final User user;

  HeldUpgradesTest(Stack stack) {
    this.stack = stack;
    this.cluster = new TestCluster(stack, "held", "held");
    this.user = new User(stack, cluster);
  }

  @AfterEach
  void nothingIsLeft() throws InterruptedException {
    cluster.deleteAndAwaitGone(cluster.builtIn(1, 0));
    assertThat(stack.ledger().live(cluster.name(), "instance")).isEmpty();
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void oneMachineGoesAtATimeWithAndWithoutSurge() throws InterruptedException {
    new Recipe("aws", cluster.namespace(), cluster.name(), "v1.33.4", 3, 1)
        .bundle(List.of())
        .apply(stack.api(), _ -> {});
    cluster.awaitReady(3, 1);
    try (KubernetesClient workload = WorkloadCluster.client(cluster)) {
      upgrade("v1.34.2", 1, "3.6.5-0", workload);
      upgrade("v1.35.3", 0, "3.6.6-0", workload);
    }
    if (Settings.thorough()) {
      anOldWorkerIsMadeOnceTheCheckIsSkipped();
      List<String> old = names(cluster.workerMachines());
      user.patch(user.the("MachineDeployment"), "spec: {template: {spec: {version: v1.35.3}}}");
      user.awaitReplaced(old, 3, 2);
    }
    Invariants.etcdAlwaysHadItsQuorum(stack.ledger().history(cluster.name()));
  }

  private void upgrade(String version, int surge, String etcd, KubernetesClient workload)
      throws InterruptedException {
    String hook =
        "metadata: {annotations: {pre-drain.delete.hook.machine.cluster.x-k8s.io/test: %s}}";
    List<ObjectNode> old = cluster.controlPlaneMachines();
    old.forEach(machine -> user.patch(machine, hook.formatted("held")));
    user.patch(
        user.the("KubeadmControlPlane"),
        """
        spec:
          version: %s
          rollout: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: %d}}}
          kubeadmConfigSpec: {clusterConfiguration: {etcd: {local: {imageTag: %s}}}}
        """
            .formatted(version, surge, etcd));
    for (int i = 0; i < old.size(); i++) {
      cluster.await(
          "a Machine at its hook",
          () ->
              leaving(surge).stream()
                  .anyMatch(machine ->
                      condition(machine, "Deleting")
                          .path("reason")
                          .asText()
                          .equals("WaitingForPreDrainHook")));
      ObjectNode held = leaving(surge).getFirst();
      cluster.await(
          "all Nodes ready, each with kube-proxy",
          () ->
              workload.nodes().list().getItems().stream().filter(Readiness::isNodeReady).count()
                      == 4 + surge
                  && images(workload, "kube-proxy").size() == 4 + surge);
      user.patch(held, hook.formatted("null"));
      cluster.await(name(held) + " gone", () -> !names(leaving(surge)).contains(name(held)));
    }
    user.awaitReplaced(names(old), 3, 1);
    cluster.await(
        "kube-proxy of " + version,
        () ->
            images(workload, "kube-proxy")
                .equals(Collections.nCopies(4, "registry.k8s.io/kube-proxy:" + version)));
    assertThat(images(workload, "kube-apiserver"))
        .hasSize(3)
        .allMatch(image -> image.endsWith(version));
    // kubeadm takes etcd's version from here; the simulator always runs the same one.
    assertThat(
            workload
                .configMaps()
                .inNamespace("kube-system")
                .withName("kubeadm-config")
                .get()
                .getData()
                .get("ClusterConfiguration"))
        .contains(etcd);
  }

  private List<ObjectNode> leaving(int surge) {
    List<ObjectNode> machines = cluster.controlPlaneMachines();
    List<ObjectNode> leaving = machines.stream().filter(User::isDeleting).toList();
    assertThat(names(machines)).hasSizeBetween(2 + surge, 3 + surge);
    assertThat(names(leaving)).hasSizeLessThan(2);
    return leaving;
  }

  private void anOldWorkerIsMadeOnceTheCheckIsSkipped() throws InterruptedException {
    user.patch(
        user.the("KubeadmConfigTemplate"),
        """
        spec: {template: {spec: {files: [
          {path: /run/kubeadm-version, contentFormat: Template,
           content: "fetch {{ .controlPlane.version }}"}]}}}
        """);
    cluster.scaleWorkers(2);
    cluster.await(
        "the check that holds the worker",
        () ->
            condition(user.the("MachineSet"), "ScalingUp")
                .path("message")
                .asText()
                .contains("KubeadmVersionSkew"));
    assertThat(cluster.workerMachines()).hasSize(1);
    user.patch(
        user.the("MachineDeployment"),
        "metadata: {annotations: {machineset.cluster.x-k8s.io/skip-preflight-checks: KubeadmVersionSkew}}");
    // A real host would now fetch that kubeadm and join. A simulated one keeps that of its image.
    cluster.await(
        "bootstrap data with the control plane's version",
        () ->
            cluster.workerMachines().stream()
                .flatMap(machine -> cluster.secret(name(machine), "value").stream())
                .anyMatch(data -> data.contains("fetch v1.35.3")));
  }

  /** The images of a component's ready Pods. */
  private static List<String> images(KubernetesClient workload, String component) {
    return workload.pods().inNamespace("kube-system").list().getItems().stream()
        .filter(pod ->
            pod.getMetadata().getName().startsWith(component + "-") && Readiness.isPodReady(pod))
        .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
        .toList();
  }
}

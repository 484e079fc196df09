package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.Commands;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Independent tests that share one cluster of two real nodes. */
@Tag("long")
@Tag("real")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class RealDayTwoTest {
  /** Deprecated in v1.34 and removed in v1.37. No such API is switched on by default. */
  private static final String OLD_API = "networking.k8s.io/v1beta1";

  private static final String BUDGET =
      """
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: dns, namespace: kube-system}
      spec: {maxUnavailable: 0, selector: {matchLabels: {k8s-app: kube-dns}}}
      """;

  private static RealCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster = new RealCluster("real-day-two-");
    cluster.quickstart(
        "--kubernetes-version=v1.34.3",
        "--control-plane-machine-count=1",
        "--worker-machine-count=1");
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      try {
        cluster.close();
      } finally {
        cluster.removeContainers();
      }
    }
  }

  @Test
  void thePreflightFindsABlockingBudgetAndARequestedApi() {
    assertThat(check())
        .containsPattern("passed +apis +1 API server")
        .containsPattern("passed +budgets")
        .containsPattern("passed +skew")
        .containsPattern("passed +etcd");

    serveOldApi();
    cluster.until(
        "a client has requested the old API",
        () ->
            cluster
                .workload()
                .read("/apis/" + OLD_API + "/servicecidrs", "the ranges")
                .has("items"));
    RealCluster.apply(cluster.workload(), BUDGET);
    try {
      cluster.until(
          "the budget has its Pods",
          () -> {
            JsonNode status =
                cluster
                    .workload()
                    .get("policy/v1", "PodDisruptionBudget", "kube-system", "dns")
                    .orElseThrow()
                    .path("status");
            return status.path("currentHealthy").asInt() == 2
                && status.path("expectedPods").asInt() == 2;
          });

      assertThat(check())
          .doesNotContainPattern("unknown +apis")
          .containsPattern("failed +budgets +PodDisruptionBudget kube-system/dns")
          .containsPattern(
              "failed +apis +API " + OLD_API + " servicecidrs\\s+Kubernetes v1.37 removes this API")
          .contains(
              "requested it from these API servers: "
                  + cluster.controlPlane().getFirst().at("/status/nodeRef/name").asText());
    } finally {
      cluster.workload().delete("policy/v1", "PodDisruptionBudget", "kube-system", "dns");
    }
  }

  @Test
  void anUpdateInPlaceKeepsTheMachineItsContainerAndItsPods() throws IOException {
    InPlaceDrill.run(cluster);
  }

  private static void serveOldApi() {
    String old = RealCluster.name(cluster.controlPlane().getFirst());
    cluster.patch(
        RealCluster.CONTROL_PLANE,
        "KubeadmControlPlane",
        "demo-control-plane",
        "spec: {kubeadmConfigSpec: {clusterConfiguration: {apiServer: {extraArgs: [{name: runtime-config, value: %s=true}]}}}}"
            .formatted(OLD_API));
    cluster.until(
        "the control plane is replaced",
        () -> cluster.controlPlane().stream().map(RealCluster::name).noneMatch(old::equals));
    cluster.awaitReady(1, 1);
  }

  /** It always fails, since the engine has no images of the later versions. */
  private static String check() {
    return Commands.clusterctl(cluster.adminKubeconfig(), 1, "upgrade check demo --to v1.37.0");
  }
}

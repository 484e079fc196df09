package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.CORE;
import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static io.clusterapi.e2e.real.RealCluster.condition;
import static io.clusterapi.e2e.real.RealCluster.is;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.CheckedWorkload;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An unready Deployment holds a rollout between two real nodes, but not a repair. */
@Tag("long")
@Tag("real")
class RealWorkloadCheckTest {
  private static final Duration STABLE_FOR = Duration.ofSeconds(10);
  private static final Duration HELD = STABLE_FOR.multipliedBy(4);

  private static final String HEALTH_CHECK =
      """
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineHealthCheck
      metadata: {name: on-request, namespace: default}
      spec:
        clusterName: demo
        selector: {matchLabels: {cluster.x-k8s.io/deployment-name: demo-md-0}}
      """;

  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void theRolloutWaitsForTheDeploymentAndARepairDoesNot() throws Exception {
    try (RealCluster cluster = new RealCluster("real-check-")) {
      cluster.quickstart("--kubernetes-version", "v1.34.3", "--worker-machine-count", "2");
      RealCluster.apply(cluster.api(), HEALTH_CHECK);
      ObjectNode check = CheckedWorkload.check(NAMESPACE);
      check.withObject("/spec").put("stableFor", STABLE_FOR.toSeconds() + "s");
      cluster.api().apply(check);
      setReady(cluster, true);
      List<String> old = names(cluster);

      Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      cluster.patch(
          CORE, "MachineDeployment", "demo-md-0", "spec: {rollout: {after: '%s'}}".formatted(now));
      cluster.until("the first replacement starts", () -> !old.containsAll(names(cluster)));
      setReady(cluster, false);
      cluster.until("it ends, and the rollout is held", () -> isHeld(cluster));
      assertStaysHeld(cluster, old);
      assertThat(cluster.clusterctl(0, "describe cluster demo"))
          .contains("by a WorkloadCheck", "default/ingress");

      String sick = names(cluster).stream().filter(name -> !old.contains(name)).findAny().get();
      cluster.patch(
          CORE,
          "Machine",
          sick,
          "metadata: {annotations: {cluster.x-k8s.io/remediate-machine: ''}}");
      cluster.until("the repair ends", () -> !names(cluster).contains(sick) && isHeld(cluster));
      assertStaysHeld(cluster, old);

      setReady(cluster, true);
      cluster.until(
          "the rollout ends",
          () ->
              hasTwoWorkers(cluster)
                  && names(cluster).stream().noneMatch(old::contains)
                  && condition(object(cluster), "RollingOut")
                      .path("reason")
                      .asText()
                      .equals("NotRollingOut"));
      cluster.deleteAndCheck();
    }
  }

  private static void assertStaysHeld(RealCluster cluster, List<String> old) {
    List<String> held = names(cluster);
    assertThat(held).filteredOn(old::contains).as("the old workers").hasSize(1);
    await("the workers stay")
        .during(HELD)
        .atMost(HELD.multipliedBy(2))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> names(cluster).equals(held));
  }

  private static void setReady(RealCluster cluster, boolean ready) {
    CheckedWorkload.apply(cluster.workload(), ready);
    String wanted = ready ? "True.*" : "False.*" + CheckedWorkload.TITLE;
    cluster.until(
        "the result is " + ready, () -> CheckedWorkload.result(object(cluster)).matches(wanted));
  }

  private static boolean isHeld(RealCluster cluster) {
    return hasTwoWorkers(cluster)
        && condition(object(cluster), "RollingOut").toString().contains(CheckedWorkload.TITLE);
  }

  private static boolean hasTwoWorkers(RealCluster cluster) {
    List<ObjectNode> workers = cluster.workers();
    return workers.size() == 2 && workers.stream().allMatch(one -> is(one, "Ready"));
  }

  private static ObjectNode object(RealCluster cluster) {
    return cluster.api().get(CORE, "Cluster", NAMESPACE, "demo").orElseThrow();
  }

  private static List<String> names(RealCluster cluster) {
    return cluster.workers().stream().map(RealCluster::name).sorted().toList();
  }
}

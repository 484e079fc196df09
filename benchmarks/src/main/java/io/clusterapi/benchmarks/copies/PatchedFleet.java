package io.clusterapi.benchmarks.copies;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.benchmarks.clusters.Fleet;
import io.clusterapi.benchmarks.observation.StackProbe;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Values;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.rollout.Clearance;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Gives a fleet of copies a WorkloadCheck and a RolloutPolicy, and proves that both are at work.
 */
public final class PatchedFleet {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int POLL_MILLIS = 3_000;

  /** A rule fails if it finds no object, so a passing cluster has had its Deployment evaluated. */
  private static final String MANIFEST =
      """
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: WorkloadCheck
      metadata: {name: dns, namespace: "${NAMESPACE}"}
      spec:
        clusterSelector: {}
        rules:
        - apiVersion: apps/v1
          kind: Deployment
          namespace: kube-system
          expression: object.spec.replicas > 0 && !object.spec.?paused.orValue(false)
      ---
      apiVersion: operations.clusterapi.io/v1alpha1
      kind: RolloutPolicy
      metadata: {name: monthly, namespace: "${NAMESPACE}"}
      spec:
        maxMachineAge: 365d
        images: {pin: true}
        stages: [{name: all, clusterSelector: {}}]
      """;

  private final Bundle bundle =
      Bundle.read(MANIFEST, Values.from(List.of(Map.of("NAMESPACE", Fleet.NAMESPACE))));
  private final ApiClient api;
  private final StackProbe probe;
  private final int size;

  public PatchedFleet(ApiClient api, StackProbe probe, int size) {
    this.api = api;
    this.probe = probe;
    this.size = size;
  }

  /** Returns when every cluster passes the check and has a pinned image. */
  public void enable() throws Exception {
    bundle.apply(api, _ -> {});
    await("pass the check", size, this::countPassing);
    await("have a pinned image", size, this::countPinned);
  }

  /** Returns when no cluster has a result or a pinned image anymore. */
  public void disable() throws Exception {
    for (ObjectNode object : bundle.objects()) {
      api.delete(
          object.path("apiVersion").asText(),
          object.path("kind").asText(),
          Fleet.NAMESPACE,
          object.at("/metadata/name").asText());
    }
    await("pass the check", 0, this::countPassing);
    await("have a pinned image", 0, this::countPinned);
  }

  /** Breaks the last cluster's workload, and waits until the check of just that cluster fails. */
  public void proveThatChecksAreLive() throws Exception {
    String secret = Copies.ORIGINAL.name(size - 1) + "-kubeconfig";
    ApiClient workload =
        ApiClient.of(
            Kubeconfig.ofSecret(api.get("v1", "Secret", Fleet.NAMESPACE, secret).orElseThrow()),
            _ -> {});
    try {
      pauseDns(workload, true);
      await("fail the check", 1, () -> probe.countWithCondition(Clearance.CONDITION, "False"));
    } finally {
      pauseDns(workload, false);
    }
    await("pass the check", size, this::countPassing);
  }

  public int countPassing() throws SQLException {
    return probe.countWithCondition(Clearance.CONDITION, "True");
  }

  private int countPinned() throws SQLException {
    return probe.countAnnotatedClusters(RolloutAnnotations.IMAGE_PIN, "\"images\"");
  }

  private static void pauseDns(ApiClient workload, boolean paused) {
    ObjectNode patch = Mapper.json().createObjectNode();
    patch.putObject("spec").put("paused", paused);
    if (workload.patch("apps/v1", "Deployment", "kube-system", "coredns", patch).isEmpty()) {
      throw new Failure("The last cluster has no CoreDNS.", "Specify a new --state directory.");
    }
  }

  private static void await(String state, int wanted, Callable<Integer> count) throws Exception {
    Instant deadline = Instant.now().plus(PATIENCE);
    for (int found = count.call(); found != wanted; found = count.call()) {
      if (Instant.now().isAfter(deadline)) {
        throw new Failure(
            "Expected %d clusters to %s, but found %d.".formatted(wanted, state, found),
            "Look at the log of cluster-svc.");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}

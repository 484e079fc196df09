package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.CORE;
import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static io.clusterapi.e2e.real.RealCluster.is;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import java.util.List;
import java.util.concurrent.Callable;

/** A cluster on real or simulated machines, as a {@link RestoreDrill} needs it. */
public interface DrillSite {
  /** The management API. */
  ApiClient api();

  ApiClient workload();

  /** The name of the Cluster, which is in the namespace default. */
  String clusterName();

  List<ObjectNode> controlPlane();

  List<ObjectNode> workers();

  /** Waits until the cluster has exactly these Machines, with Ready Nodes, and no other Node. */
  default void awaitReady(int controlPlane, int workers) {
    until(
        "%d + %d machines are ready".formatted(controlPlane, workers),
        () ->
            areReady(controlPlane(), controlPlane)
                && areReady(workers(), workers)
                && areReady(workload().list("v1", "Node", "").items(), controlPlane + workers)
                && is(
                    api().get(CORE, "Cluster", NAMESPACE, clusterName()).orElseThrow(),
                    "Available"));
  }

  private static boolean areReady(List<ObjectNode> objects, int count) {
    return objects.size() == count && objects.stream().allMatch(object -> is(object, "Ready"));
  }

  /** Waits for a fact. An exception counts as "not yet". */
  void until(String fact, Callable<Boolean> holds);

  /** Destroys a Machine's host behind the provider's back. */
  void destroy(JsonNode machine);

  /** Kills controlplane-svc, and starts it again. */
  void restartControlPlaneService();

  /** Keeps new hosts from booting, where a boot is too short for a test to see it. */
  default void holdBoots(boolean held) {}

  /** Whether Pods run their commands. Simulated ones only pretend. */
  boolean runsContainers();
}

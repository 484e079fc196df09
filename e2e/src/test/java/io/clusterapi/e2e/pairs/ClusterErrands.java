package io.clusterapi.e2e.pairs;

import static io.clusterapi.e2e.pairs.Site.NAMESPACE;
import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static io.clusterapi.e2e.stack.TestCluster.CORE;

import io.clusterapi.e2e.pairs.Action.Errand;
import java.util.concurrent.atomic.AtomicReference;

/** The actions that change the cluster itself. A deletion of the cluster ends each of them. */
final class ClusterErrands {
  private ClusterErrands() {}

  static Errand scale(Site site) {
    site.workers++;
    site.controlPlane = 3;
    return () -> declare(site);
  }

  static Errand upgrade(Site site) {
    // A control plane refuses to skip a version, so the user declares one after the other.
    int[] wanted = {-1};
    return () -> {
      // A move may have left nothing here to show whether the earlier version is stored.
      if (wanted[0] < 0 && site.upgrades > 0 && site.changingHands) {
        return false;
      }
      if (wanted[0] < 0 && (site.deleted || declare(site))) {
        wanted[0] = ++site.upgrades;
      }
      return declare(site);
    };
  }

  private static boolean declare(Site site) {
    if (!site.deleted) {
      site.declare();
    }
    return true;
  }

  /** A lone control-plane Machine is never remediated, so then a worker is chosen. */
  static Errand remediate(Site site) {
    AtomicReference<String> sick = new AtomicReference<>();
    return () -> {
      if (sick.get() == null && !site.deleted) {
        (site.shape.controlPlane() > 1
                ? site.cluster().controlPlaneMachines()
                : site.cluster().workerMachines())
            .stream()
                .findFirst()
                .ifPresent(machine -> sick.set(machine.at("/metadata/name").asText()));
      }
      if (sick.get() == null) {
        return site.deleted;
      }
      return site.api()
          .patch(
              CORE,
              "Machine",
              NAMESPACE,
              sick.get(),
              yaml("metadata: {annotations: {cluster.x-k8s.io/remediate-machine: ''}}"))
          .isEmpty();
    };
  }

  static Errand delete(Site site) {
    site.deleted = true;
    return () -> {
      site.cluster().delete();
      return site.cluster().cluster().isEmpty();
    };
  }
}

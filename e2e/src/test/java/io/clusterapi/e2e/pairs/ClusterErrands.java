package io.clusterapi.e2e.pairs;

import static io.clusterapi.e2e.pairs.Site.NAMESPACE;
import static io.clusterapi.e2e.pairs.Site.OPERATIONS;
import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static io.clusterapi.e2e.stack.TestCluster.CORE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.e2e.pairs.Action.Errand;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.model.order.Orders;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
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

  static Errand rotate(Site site, String name) {
    return order(
        site, "CredentialRotation", name, "targets: [ClusterCA], advanceTo: Retire", "Completed");
  }

  static Errand restore(Site site, String name) {
    return order(
        site,
        "EtcdRestore",
        name,
        "snapshotName: base, destroyControlPlane: true",
        "Completed",
        "Abandoned");
  }

  /** The remedy of a refused order is a new order. An imported one is released. */
  private static Errand order(Site site, String kind, String name, String spec, String... ends) {
    int[] tries = {0};
    AtomicBoolean undone = new AtomicBoolean();
    return () -> {
      Optional<ObjectNode> cluster = site.cluster().cluster();
      Optional<ObjectNode> order = site.find(kind, name + "-" + tries[0]);
      if (order.isEmpty() && cluster.isPresent()) {
        site.apply(
            OPERATIONS,
            kind,
            name + "-" + tries[0],
            "{clusterName: shop, clusterUID: %s, %s}"
                .formatted(cluster.get().at("/metadata/uid"), spec));
        return false;
      }
      if (order.filter(Orders::isHeld).isPresent() && !site.changingHands) {
        site.api()
            .patch(
                OPERATIONS,
                kind,
                NAMESPACE,
                name + "-" + tries[0],
                yaml("metadata: {annotations: {%s: null}}".formatted(Orders.HELD)));
      }
      if (order.isEmpty() || !order.get().path("status").has("finishedAt")) {
        return order.isEmpty() && site.deleted;
      }
      if (site.deleted
          || undone.get()
          || List.of(ends).contains(order.get().at("/status/phase").asText())) {
        return true;
      }
      String refusal = OperationObjects.describe(order.get());
      System.out.println(kind + " was refused: " + refusal);
      if (refusal.contains("clusterctl upgrade undo")) {
        undoUpgrades(site);
        undone.set(true);
        return false;
      }
      assertThat(++tries[0]).as("refusals of one %s", kind).isLessThan(3);
      return false;
    };
  }

  /** The snapshot is two versions behind. Afterwards the user declares its version in Git too. */
  private static void undoUpgrades(Site site) {
    Commands.clusterctl(
        site.plane.local().kubeconfig(), 0, "upgrade undo shop --snapshot base --yes");
    site.upgrades = 0;
    site.stopover = null;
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

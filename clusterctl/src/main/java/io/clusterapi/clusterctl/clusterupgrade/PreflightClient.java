package io.clusterapi.clusterctl.clusterupgrade;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.Watch;
import io.clusterapi.clusterctl.tree.Ages;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.UpgradeCheckSpec;
import io.clusterapi.model.operations.UpgradeCheckStatus;
import io.clusterapi.topology.upgrade.MachineGroup;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Runs a pre-flight in an UpgradeCheck, which it deletes afterwards. */
public record PreflightClient(ApiClient api, ObjectNode cluster) {
  private static final String KIND = "UpgradeCheck";

  /**
   * @throws Failure when the API refuses, or the check does not run
   */
  public UpgradeCheckStatus run(UpgradeCheckSpec spec, Duration patience) {
    String namespace = cluster.at("/metadata/namespace").asText();
    spec.clusterName = MachineGroup.nameOf(cluster);
    String name = spec.clusterName + "-check-" + UUID.randomUUID().toString().substring(0, 8);
    ObjectNode check =
        cluster.objectNode().put("apiVersion", OperationObjects.API_VERSION).put("kind", KIND);
    // With this owner, the check of an interrupted command expires.
    check
        .putObject("metadata")
        .put("namespace", namespace)
        .put("name", name)
        .putArray("ownerReferences")
        .addObject()
        .put("apiVersion", cluster.path("apiVersion").asText())
        .put("kind", "Cluster")
        .put("name", spec.clusterName)
        .put("uid", cluster.at("/metadata/uid").asText());
    check.set("spec", Mapper.valueToTree(spec));
    api.create(check);
    try {
      return await(namespace, name, patience);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("Interrupted.", "");
    } finally {
      api.delete(OperationObjects.API_VERSION, KIND, namespace, name);
    }
  }

  private UpgradeCheckStatus await(String namespace, String name, Duration patience)
      throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    Semaphore news = new Semaphore(0);
    try (Watch _ =
        api.watch(
            OperationObjects.API_VERSION,
            KIND,
            namespace,
            "",
            news::release,
            _ -> news.release())) {
      do {
        news.drainPermits();
        ObjectNode check =
            api.get(OperationObjects.API_VERSION, KIND, namespace, name)
                .orElseThrow(() -> new Failure("UpgradeCheck " + name + " was deleted.", ""));
        if (check.path("status").has("findings")) {
          return Mapper.value(check.path("status"), UpgradeCheckStatus.class);
        }
        Progress progress = OperationObjects.progress(check);
        if (progress.isStalled()) {
          throw new Failure(progress.message() + ".", "");
        }
      } while (System.nanoTime() - deadline < 0
          && news.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
    }
    throw new Failure(
        "The pre-flight checks have not finished after %s.".formatted(Ages.of(patience)),
        "Run the command again.");
  }
}

package io.clusterapi.local.bootstrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.progress.ClusterFollower;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.topology.upgrade.MachineGroup;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes the new plane add a worker and remove it. That exercises every service, the cloud's
 * credentials and the cluster's own keys.
 */
record ScalingCheck(ClusterFollower cluster, Consumer<String> progress) {
  /**
   * Stored before the first change, so that a second try aims at the same numbers.
   *
   * @param machines the group's Machines before; they run the services, and stay
   * @param grown whether the added worker has been ready
   */
  record Intent(String group, int replicas, List<String> machines, boolean grown) {
    static Intent of(ClusterObjects objects) {
      MachineGroup workers =
          MachineGroup.of(objects).stream()
              .filter(group -> !group.isControlPlane() && group.replicas() > 0)
              .findFirst()
              .orElseThrow(
                  () -> new Failure("The cluster has no workers to scale.", "Add --skip-scaling."));
      return new Intent(
          workers.id(),
          workers.replicas(),
          workers.machines().stream().map(MachineGroup::nameOf).toList(),
          false);
    }

    Intent afterGrowing() {
      return new Intent(group, replicas, machines, true);
    }
  }

  void grow(Intent intent) {
    scale(intent, intent.replicas() + 1, "adding a worker");
  }

  void shrink(Intent intent) {
    cluster.change(objects ->
        workers(objects, intent).machines().stream()
            .filter(machine -> !intent.machines().contains(MachineGroup.nameOf(machine)))
            .forEach(this::markForDeletion));
    scale(intent, intent.replicas(), "removing it");
  }

  private void markForDeletion(ObjectNode machine) {
    ObjectNode patch = machine.objectNode();
    patch.withObject("/metadata/annotations").put("cluster.x-k8s.io/delete-machine", "yes");
    cluster
        .api()
        .patch(
            machine.path("apiVersion").asText(),
            "Machine",
            cluster.namespace(),
            MachineGroup.nameOf(machine),
            patch);
  }

  private void scale(Intent intent, int replicas, String activity) {
    cluster.change(objects -> declare(objects, workers(objects, intent), replicas));
    cluster.until(
        objects -> {
          MachineGroup workers = workers(objects, intent);
          return workers.replicas() == replicas && workers.isComplete()
              ? Optional.empty()
              : Optional.of(
                  "%s: %d of %d ready"
                      .formatted(activity, workers.ready().size(), workers.machines().size()));
        },
        progress);
  }

  private void declare(ClusterObjects objects, MachineGroup workers, int replicas) {
    ObjectNode spec = objects.cluster().withObjectProperty("spec").deepCopy().retain("topology");
    JsonNode name =
        workers.object().at("/metadata/labels").path("topology.cluster.x-k8s.io/deployment-name");
    for (JsonNode entry : spec.at("/topology/workers/machineDeployments")) {
      if (entry.path("name").equals(name) && entry.has("replicas")) {
        ((ObjectNode) entry).put("replicas", replicas);
        cluster.patchSpec(objects.cluster(), spec);
        return;
      }
    }
    cluster.patchSpec(workers.object(), spec.objectNode().put("replicas", replicas));
  }

  private static MachineGroup workers(ClusterObjects objects, Intent intent) {
    return MachineGroup.find(objects, intent.group())
        .orElseThrow(() -> new Failure(intent.group() + " no longer exists.", ""));
  }
}

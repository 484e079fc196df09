package io.clusterapi.clusterctl.qualify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.progress.ClusterFollower;
import io.clusterapi.clusterctl.progress.StatusConditions;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.model.Mapper;
import io.clusterapi.topology.upgrade.MachineGroup;
import java.util.Optional;
import java.util.function.Consumer;

/** The steps for which a user would run kubectl. Each returns when the cluster has settled. */
record TrialCluster(TrialManifest manifest, ClusterFollower follower, Consumer<String> progress) {

  void create() {
    manifest.objects().forEach(object -> manifest.create(follower.api(), object));
    awaitWorkers(manifest.workers());
  }

  void scale() {
    resize(1, manifest.workers() + 1);
    resize(-1, manifest.workers());
  }

  private void resize(int change, int workers) {
    progress.accept("Scaling the workers to " + workers);
    MachineGroup before = firstWorkers(follower.until(_ -> Optional.empty(), progress));
    follower.change(cluster -> setReplicas(cluster, before.replicas() + change));
    awaitWorkers(workers);
  }

  private void setReplicas(ClusterObjects cluster, int replicas) {
    MachineGroup group = firstWorkers(cluster);
    ObjectNode spec = Mapper.json().createObjectNode();
    if (!group.isOfTopology()) {
      follower.patchSpec(group.object(), spec.put("replicas", replicas));
      return;
    }
    spec.set("topology", cluster.cluster().at("/spec/topology").deepCopy());
    JsonNode name =
        group.object().at("/metadata/labels").path("topology.cluster.x-k8s.io/deployment-name");
    spec.at("/topology/workers/machineDeployments")
        .valueStream()
        .filter(entry -> entry.path("name").equals(name))
        .forEach(entry -> ((ObjectNode) entry).put("replicas", replicas));
    follower.patchSpec(cluster.cluster(), spec);
  }

  void repair() {
    String victim =
        MachineGroup.nameOf(firstWorkers(awaitWorkers(manifest.workers())).machines().getFirst());
    progress.accept("Marking Machine " + victim + " as unhealthy");
    follower.change(_ -> {
      manifest.create(follower.api(), manifest.healthCheck());
      follower
          .api()
          .patch(
              TrialManifest.CORE,
              "Machine",
              manifest.namespace(),
              victim,
              manifest.unhealthyPatch());
    });
    follower.until(
        cluster ->
            cluster.machines().stream()
                .map(MachineGroup::nameOf)
                .filter(victim::equals)
                .findFirst()
                .map(name -> "Waiting for the deletion of Machine " + name),
        progress);
    awaitWorkers(manifest.workers());
  }

  ClusterObjects awaitWorkers(int workers) {
    int wanted = manifest.controlPlaneMachines() + workers;
    return follower.until(
        cluster -> {
          int ready =
              MachineGroup.of(cluster).stream()
                  .filter(group -> !group.isPool())
                  .mapToInt(group -> group.ready().size())
                  .sum();
          if (ready != wanted
              || !MachineGroup.of(cluster).stream().allMatch(MachineGroup::isComplete)) {
            return Optional.of(
                "Machines: %d desired, %d present, %d ready"
                    .formatted(wanted, cluster.machines().size(), ready));
          }
          return cluster.available()
              ? findPendingAddOn()
              : Optional.of("Waiting for the Cluster to be Available");
        },
        progress);
  }

  private Optional<String> findPendingAddOn() {
    return follower.api().typeInGroup("addons.cluster.x-k8s.io", "HelmReleaseProxy").stream()
        .flatMap(type ->
            follower
                .api()
                .list(
                    type.apiVersion(),
                    type.kind(),
                    manifest.namespace(),
                    ClusterObjects.selector(manifest.name()))
                .items()
                .stream())
        .filter(release -> !StatusConditions.isTrue(release, "Ready"))
        .findFirst()
        .map(release -> "Waiting for the chart " + release.at("/spec/chartName").asText());
  }

  private static MachineGroup firstWorkers(ClusterObjects cluster) {
    return MachineGroup.of(cluster).stream()
        .filter(group -> !group.isControlPlane() && group.replicas() > 0)
        .findFirst()
        .orElseThrow(() ->
            new Failure(
                "The test cluster no longer has any workers: they were removed outside this test.",
                ""));
  }
}

package io.clusterapi.clusterctl.clusterupgrade;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.clusterupgrade.UpgradePlan.Rollout;
import io.clusterapi.clusterctl.clusterupgrade.UpgradePlan.Stage;
import io.clusterapi.clusterctl.progress.ClusterFollower;
import io.clusterapi.clusterctl.progress.MachineGroup;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.topology.plan.TopologyLabels;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Changes the specs for an {@link UndoPlan}. The services hold them until the restore runs. */
public record UndoRun(ClusterFollower cluster, Consumer<String> out) {

  /** Gives all groups the older version at once, since the restore waits for it. */
  public void declare(UndoPlan plan) {
    Stage stage = plan.stage();
    if (stage.rollouts().get(0).group().isOfTopology()) {
      cluster.change(objects -> declareTopology(objects.cluster(), stage));
    } else {
      cluster.change(
          objects ->
              objects
                  .controlPlane()
                  .ifPresent(object -> cluster.patch(object, markUndo(object, stage.version()))));
    }
    for (Rollout rollout : stage.rollouts()) {
      if (!rollout.group().isOfTopology()) {
        cluster.change(
            objects ->
                MachineGroup.find(objects, rollout.group().id())
                    .ifPresent(group -> steps().declare(objects, group, rollout, stage.version())));
      }
    }
  }

  /** Returns when every group runs the older version. */
  public void awaitGroups(UndoPlan plan) {
    for (Rollout rollout : plan.stage().rollouts()) {
      steps().await(rollout, plan.version());
    }
    cluster.change(
        objects ->
            findMarked(objects).forEach(object -> cluster.patch(object, markUndo(object, null))));
  }

  /** An unfinished undo marks the object that declares the version. */
  static Stream<ObjectNode> findMarked(ClusterObjects objects) {
    return Stream.concat(Stream.of(objects.cluster()), objects.controlPlane().stream())
        .filter(object -> object.at("/metadata/annotations").has(TopologyLabels.UNDO_UPGRADE));
  }

  private void declareTopology(ObjectNode object, Stage stage) {
    ObjectNode topology =
        (ObjectNode) TopologyImages.replace(object.at("/spec/topology"), stage.variables());
    ObjectNode patch = markUndo(object, stage.version());
    patch.putObject("spec").set("topology", topology.put("version", stage.version()));
    cluster.patch(object, patch);
  }

  /** A patch that sets the annotation, or removes it if the version is null. */
  private static ObjectNode markUndo(ObjectNode object, String version) {
    ObjectNode patch = object.objectNode();
    patch.withObject("/metadata/annotations").put(TopologyLabels.UNDO_UPGRADE, version);
    return patch;
  }

  private UpgradeRun steps() {
    return new UpgradeRun(cluster, out);
  }
}

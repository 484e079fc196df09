package io.clusterapi.clusterctl.clusterupgrade;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.progress.ClusterFollower;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.upgrade.ClusterGroups;
import io.clusterapi.topology.upgrade.MachineGroup;
import io.clusterapi.topology.upgrade.PinnedImage;
import io.clusterapi.topology.upgrade.UpgradeEdits;
import io.clusterapi.topology.upgrade.UpgradeFacts;
import io.clusterapi.topology.upgrade.UpgradePlan.Rollout;
import io.clusterapi.topology.upgrade.UpgradePlan.Stage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Changes the specs for an {@link UndoPlan}. The services hold them until the restore runs. */
public record UndoRun(ClusterFollower cluster, Consumer<String> out) {

  /** Gives all groups the older version at once, since the restore waits for it. */
  public void declare(UndoPlan plan) {
    Stage stage = plan.stage();
    if (stage.rollouts().getFirst().ofTopology()) {
      cluster.change(objects -> declareTopology(objects.cluster(), stage));
    } else {
      cluster.change(objects ->
          objects
              .controlPlane()
              .ifPresent(object -> cluster.patch(object, markUndo(object, stage.version()))));
    }
    for (Rollout rollout : stage.rollouts()) {
      if (!rollout.ofTopology()) {
        cluster.change(objects ->
            MachineGroup.find(objects, rollout.id())
                .ifPresent(group -> steps().declare(objects, group, rollout, stage.version())));
      }
    }
  }

  /**
   * Takes back {@link #declare}, after a check that needed the older spec has failed. The control
   * plane is last, since its hold covers the workers.
   *
   * @return false if an earlier command changed the specs, or if the API rejects the earlier values
   */
  public boolean revert(UndoPlan plan) {
    UpgradeFacts before = plan.facts();
    if (before.declared().equals(plan.version())) {
      return false;
    }
    List<Rollout> rollouts = new ArrayList<>(plan.stage().rollouts());
    Collections.reverse(rollouts);
    try {
      rollouts.forEach(rollout -> cluster.change(objects -> revert(objects, rollout, before)));
      return true;
    } catch (Failure failure) {
      out.accept(
          "The cluster's specs could not be reset to the Kubernetes version that they had before this command: "
              + failure.text());
      return false;
    }
  }

  private void revert(ClusterObjects objects, Rollout rollout, UpgradeFacts before) {
    MachineGroup old = MachineGroup.find(before.objects(), rollout.id()).orElseThrow();
    ObjectNode patch =
        old.isControlPlane() ? markUndo(old.object(), null) : old.object().objectNode();
    ObjectNode spec = patch.putObject("spec");
    if (old.isOfTopology()) {
      if (old.isControlPlane()) {
        spec.set("topology", before.topology());
        cluster.patch(objects.cluster(), patch);
      }
      return;
    }
    ObjectNode machine = spec.withObject(old.machineSpecPath());
    machine.set("infrastructureRef", old.templateReference());
    if (old.isControlPlane()) {
      spec.put("version", old.version());
    } else {
      machine.put("version", old.object().at("/spec/template/spec/version").textValue());
    }
    if (old.isPool() && rollout.image() != null) {
      cluster.patchSpec(
          steps().readTemplate(objects, old.id()),
          PinnedImage.of(before.templates().get(old.id())).orElseThrow().asPatch());
    }
    MachineGroup.find(objects, old.id()).ifPresent(group -> cluster.patch(group.object(), patch));
  }

  /** Returns when every group runs the older version. */
  public void awaitGroups(UndoPlan plan) {
    for (Rollout rollout : plan.stage().rollouts()) {
      steps().await(rollout, plan.version());
    }
    cluster.change(objects ->
        findMarked(objects).forEach(object -> cluster.patch(object, markUndo(object, null))));
  }

  /** An unfinished undo marks the object that declares the version. */
  static Stream<ObjectNode> findMarked(ClusterGroups objects) {
    return Stream.concat(Stream.of(objects.cluster()), objects.controlPlane().stream())
        .filter(object -> object.at("/metadata/annotations").has(TopologyLabels.UNDO_UPGRADE));
  }

  private void declareTopology(ObjectNode object, Stage stage) {
    ObjectNode patch = markUndo(object, stage.version());
    patch.set("spec", UpgradeEdits.ofTopology(object, stage).spec());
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

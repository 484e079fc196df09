package io.clusterapi.clusterctl.clusterupgrade;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.upgrade.MachineGroup;
import io.clusterapi.topology.upgrade.UpgradeFacts;
import io.clusterapi.topology.upgrade.UpgradeRequest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The earlier calls of {@code upgrade undo}. An undo lowers the version by which the next call
 * would choose its snapshot, but a repeated command must not go back further than the first.
 *
 * @param restores the EtcdRestores with the cluster's name
 */
public record EarlierUndos(UpgradeFacts facts, List<ObjectNode> restores) {
  /**
   * The restore that a repeated command follows. It runs, or no upgrade has begun since its end.
   *
   * @param snapshotName the value of {@code --snapshot}; null without it
   */
  public Optional<ObjectNode> findResumable(String snapshotName) {
    return undos()
        .filter(undo ->
            snapshotName == null || snapshotName.equals(undo.at("/spec/snapshotName").asText()))
        .filter(undo -> OperationObjects.isRunningRestore(undo) || isInForce(undo))
        .max(OperationObjects.OLDEST_FIRST);
  }

  /**
   * Checks a plan whose snapshot the user has not named.
   *
   * @throws Failure if it leads behind an earlier undo, even a refused one, or the last restore
   */
  public void refuseSecondStep(UndoPlan plan) {
    boolean behindAnUndo =
        (undos().anyMatch(this::isDeclared) || isMarked())
            && UpgradeRequest.isNewer(facts.declared(), plan.version());
    // This annotation outlives the EtcdRestore.
    String restoredTo =
        controlPlane()
            .object()
            .at("/metadata/annotations")
            .path(EtcdRestore.SNAPSHOT_TIME)
            .asText();
    boolean behindARestore =
        !restoredTo.isEmpty()
            && OperationObjects.takenAt(plan.snapshot()).isBefore(Instant.parse(restoredTo));
    if (behindAnUndo || behindARestore) {
      throw new Failure(
          ("Cluster %s has already been rolled back or restored, and this command would roll it"
                  + " back even further, to %s. Nothing has changed.")
              .formatted(MachineGroup.nameOf(facts.objects().cluster()), plan.version()),
          "To confirm this additional rollback, add --snapshot "
              + MachineGroup.nameOf(plan.snapshot()));
    }
  }

  /** The mark stays if somebody deletes the EtcdRestore before it has run. */
  private boolean isMarked() {
    return UndoRun.findMarked(facts.objects())
        .map(object -> object.at("/metadata/annotations").path(TopologyLabels.UNDO_UPGRADE))
        .anyMatch(version -> version.asText().equals(facts.declared()));
  }

  private Stream<ObjectNode> undos() {
    String uid = facts.objects().cluster().at("/metadata/uid").asText();
    return restores.stream()
        .filter(restore -> restore.path("spec").has("version"))
        .filter(restore -> restore.at("/spec/clusterUID").asText().equals(uid));
  }

  private boolean isInForce(ObjectNode undo) {
    return OperationObjects.progress(undo).isReady()
        && isDeclared(undo)
        && controlPlane().machines().stream()
            .allMatch(machine -> machine.at("/spec/version").asText().equals(facts.declared()));
  }

  private boolean isDeclared(ObjectNode undo) {
    return undo.at("/spec/version").asText().equals(facts.declared());
  }

  private MachineGroup controlPlane() {
    return facts.groups().getFirst();
  }
}

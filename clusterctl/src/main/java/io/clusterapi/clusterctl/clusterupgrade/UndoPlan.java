package io.clusterapi.clusterctl.clusterupgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.topology.upgrade.MachineGroup;
import io.clusterapi.topology.upgrade.UpgradeFacts;
import io.clusterapi.topology.upgrade.UpgradePlan.Rollout;
import io.clusterapi.topology.upgrade.UpgradePlan.Stage;
import io.clusterapi.topology.upgrade.UpgradePlanning;
import io.clusterapi.topology.upgrade.UpgradeRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The way back from an upgrade: a snapshot from before it, and the specs that take its version. */
public final class UndoPlan {
  private final UpgradeFacts facts;
  private final ObjectNode snapshot;
  private final List<ObjectNode> candidates;
  private final Stage stage;

  /**
   * @param snapshots the candidates; the newest of an older version is chosen
   * @param begun whether a restore of the only candidate has begun. The cluster may have its
   *     version
   * @param images the values of {@code --image}
   * @throws Failure when the upgrade cannot be undone
   */
  public UndoPlan(
      UpgradeFacts facts, List<ObjectNode> snapshots, boolean begun, Map<String, String> images) {
    this.facts = facts;
    this.candidates = snapshots;
    UpgradePlanning.checkUndo(facts);
    this.snapshot =
        begun && !snapshots.isEmpty() ? snapshots.getFirst() : chooseSnapshot(facts, snapshots);
    this.stage =
        UpgradePlanning.planUndo(facts, UpgradeRequest.of(versionOf(snapshot), List.of(), images));
  }

  private static ObjectNode chooseSnapshot(UpgradeFacts facts, List<ObjectNode> snapshots) {
    ObjectNode cluster = facts.objects().cluster();
    String newest =
        Stream.concat(
                Stream.of(facts.declared()),
                facts.groups().getFirst().machines().stream()
                    .map(machine -> machine.at("/spec/version").asText(facts.declared())))
            .max(Comparator.comparing(UpgradeRequest::parse))
            .orElseThrow();
    List<ObjectNode> older =
        snapshots.stream()
            .filter(one -> OperationObjects.isOf(one, cluster) && !versionOf(one).isEmpty())
            .filter(one -> UpgradeRequest.isNewer(newest, versionOf(one)))
            .toList();
    String name = MachineGroup.nameOf(cluster);
    return OperationObjects.findNewest(older)
        .orElseThrow(() ->
            new Failure(
                ("No usable snapshot of Cluster %s was found."
                        + " To undo the upgrade, you need a verified snapshot that was taken on a Kubernetes"
                        + " version older than %s.")
                    .formatted(name, newest),
                "See: clusterctl snapshot list %s -n %s"
                    .formatted(name, cluster.at("/metadata/namespace").asText())));
  }

  private static String versionOf(JsonNode snapshot) {
    return snapshot.at("/status/kubernetesVersion").asText();
  }

  public ObjectNode snapshot() {
    return snapshot;
  }

  /** The snapshot from just before the upgrade, if the chosen one is newer. */
  public Optional<ObjectNode> findEarlierSnapshot() {
    return OperationObjects.findNewest(
            candidates.stream()
                .filter(one -> OperationObjects.isOf(one, facts.objects().cluster()))
                .filter(one -> versionOf(one).equals(version()))
                .filter(one ->
                    one.at("/metadata/annotations")
                        .path(EtcdSnapshot.BEFORE_UPGRADE)
                        .asText()
                        .equals(facts.declared()))
                .toList())
        .filter(before ->
            OperationObjects.takenAt(before).isBefore(OperationObjects.takenAt(snapshot)));
  }

  public String version() {
    return stage.version();
  }

  /** The cluster as it was when the command began. */
  UpgradeFacts facts() {
    return facts;
  }

  Stage stage() {
    return stage;
  }

  /** The plan for people. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (Rollout rollout : stage.rollouts()) {
      lines.add(
          "  %s: %s"
              .formatted(
                  rollout.id(),
                  rollout.targetsControlPlane()
                      ? "delete all Machines, and restore the snapshot on " + version()
                      : "replace the Machines that are newer than " + version()));
      rollout.findImage().ifPresent(image -> lines.add("    image " + image.value()));
    }
    return lines;
  }

  /**
   * The fields that the user's manifests must follow.
   *
   * @param now the facts after the specs have changed
   */
  public List<String> editsForGit(UpgradeFacts now) {
    List<String> edits = new ArrayList<>();
    if (!facts.topology().isMissingNode()) {
      String cluster = "  Cluster " + MachineGroup.nameOf(facts.objects().cluster());
      edits.add(cluster + ": spec.topology.version: " + version());
      stage
          .variables()
          .forEach((from, to) ->
              edits.add(
                  cluster
                      + ": in the topology variables, replace the image "
                      + from
                      + " with "
                      + to));
    }
    for (Rollout rollout : stage.rollouts()) {
      Optional<MachineGroup> found = MachineGroup.find(now.objects(), rollout.id());
      found.filter(group -> !group.isOfTopology()).ifPresent(group -> add(group, rollout, edits));
    }
    return edits;
  }

  private void add(MachineGroup group, Rollout rollout, List<String> edits) {
    String field = group.isControlPlane() ? "spec.version" : "spec.template.spec.version";
    edits.add("  %s: %s: %s".formatted(group.id(), field, version()));
    JsonNode template = group.templateReference();
    rollout
        .findImage()
        .ifPresent(image ->
            edits.add(
                "  %s: uses %s %s, with the image %s"
                    .formatted(
                        group.id(),
                        template.path("kind").asText(),
                        template.path("name").asText(),
                        image.value())));
  }
}

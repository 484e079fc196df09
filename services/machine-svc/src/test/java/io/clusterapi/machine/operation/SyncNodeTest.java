package io.clusterapi.machine.operation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.machine.planning.NodeSync;
import io.clusterapi.model.Mapper;
import io.clusterapi.workload.node.NodeObservation;
import io.clusterapi.workload.node.NodeObservation.Taint;
import io.clusterapi.workload.node.Nodes;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import org.junit.jupiter.api.Test;

/** What a Node gets from its Machine, and what is removed. */
class SyncNodeTest {
  private static final String KEPT = "node.cluster.x-k8s.io/kept";
  private static final String TAKEN_OFF = "node-role.kubernetes.io/taken-off";

  private final ObjectNode request = Mapper.json().createObjectNode();

  @Test
  void aLabelTakenOffTheMachineIsTakenOffItsNode() {
    request.putObject("labels").put(KEPT, "new");
    Nodes.Change change = SyncNode.change(request, node(KEPT + "," + TAKEN_OFF));
    assertThat(change.removeLabels()).containsExactly(TAKEN_OFF);
    assertThat(change.setLabels()).containsEntry(KEPT, "new").hasSize(1);
  }

  /** Such as kubeadm's own, and those of a cloud controller. */
  @Test
  void labelsThatDidNotComeFromTheMachineStay() {
    request.putObject("labels");
    assertThat(SyncNode.change(request, node(KEPT)).removeLabels()).containsExactly(KEPT);
    assertThat(SyncNode.change(request, node("")).removeLabels()).doesNotContain(KEPT, TAKEN_OFF);
  }

  @Test
  void anAnnotationTakenOffTheMachineIsTakenOffItsNode() {
    request.putObject("annotations").put(NodeSync.ANNOTATIONS_FROM_MACHINE, KEPT).put(KEPT, "x");
    Nodes.Change change =
        SyncNode.change(
            request, annotated(NodeSync.ANNOTATIONS_FROM_MACHINE, KEPT + "," + TAKEN_OFF));
    assertThat(change.removeAnnotations()).containsExactly(TAKEN_OFF);
  }

  @Test
  void aTaintThatIsAlwaysKeptIsRemovedWithItsEntry() {
    taint("gpu", "Always");
    Nodes.Change first = SyncNode.change(request, annotated("other", ""));
    assertThat(first.setTaints()).containsExactly(new Taint("gpu", "yes", "NoSchedule"));
    assertThat(first.setAnnotations())
        .containsEntry(NodeSync.TAINTS_FROM_MACHINE, "gpu:NoSchedule");
    request.remove("taints");
    Nodes.Change next =
        SyncNode.change(request, annotated(NodeSync.TAINTS_FROM_MACHINE, "gpu:NoSchedule"));
    assertThat(next.setTaints()).isEmpty();
    assertThat(next.removeTaints()).contains(new Taint("gpu", "", "NoSchedule"));
    assertThat(next.setAnnotations()).containsEntry(NodeSync.TAINTS_FROM_MACHINE, "");
  }

  @Test
  void aTaintForTheInitializationIsSetOnceAndTheUsersAfterwards() {
    taint("gpu", "OnInitialization");
    assertThat(SyncNode.change(request, annotated("other", "")).setTaints()).hasSize(1);
    Nodes.Change next = SyncNode.change(request, annotated(NodeSync.TAINTS_FROM_MACHINE, ""));
    assertThat(next.setTaints()).isEmpty();
    assertThat(next.removeTaints()).extracting(Taint::key).doesNotContain("gpu");
    next = SyncNode.change(request, annotated(NodeSync.TAINTS_FROM_MACHINE, "gpu:NoSchedule"));
    assertThat(next.removeTaints())
        .as("it was always kept before")
        .extracting(Taint::key)
        .doesNotContain("gpu");
  }

  @Test
  void aNodeIsTaintedWhileItsMachineIsBeingReplaced() {
    Taint outdated = new Taint("node.cluster.x-k8s.io/outdated-revision", "", "PreferNoSchedule");
    request.put("outdated", true);
    assertThat(SyncNode.change(request, node("")).setTaints()).containsExactly(outdated);
    request.remove("outdated");
    assertThat(SyncNode.change(request, node("")).removeTaints()).contains(outdated);
  }

  private void taint(String key, String propagation) {
    request
        .putArray("taints")
        .addObject()
        .put("key", key)
        .put("value", "yes")
        .put("effect", "NoSchedule")
        .put("propagation", propagation);
  }

  private static NodeObservation annotated(String annotation, String value) {
    return NodeObservation.of(
        new NodeBuilder()
            .withNewMetadata()
            .withName("n1")
            .addToAnnotations(annotation, value)
            .endMetadata()
            .build());
  }

  private static NodeObservation node(String fromMachine) {
    return NodeObservation.of(
        new NodeBuilder()
            .withNewMetadata()
            .withName("n1")
            .addToLabels(KEPT, "old")
            .addToLabels(TAKEN_OFF, "")
            .addToAnnotations(NodeSync.LABELS_FROM_MACHINE, fromMachine)
            .endMetadata()
            .build());
  }
}

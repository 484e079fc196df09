package io.clusterapi.e2e.pairs;

import static io.clusterapi.e2e.pairs.Site.NAMESPACE;
import static io.clusterapi.e2e.pairs.Site.OPERATIONS;
import static io.clusterapi.e2e.stack.TestCluster.BOOTSTRAP;
import static io.clusterapi.e2e.stack.TestCluster.CONTROL_PLANE;
import static io.clusterapi.e2e.stack.TestCluster.CORE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.model.conditions.Conditions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Gives the control plane a configuration whose Machines never get a Node. Later the user takes the
 * edit back and deletes those Machines, but only after each restore has ended without that help.
 */
final class BrokenEdit implements Action.Errand {

  private static final Duration UNNOTICED = Duration.ofSeconds(15);
  private static final String TYPO = "aws:///mistyped";
  private static final String RIGHT = "aws:///{{ v1.availability_zone }}/{{ v1.instance_id }}";

  private final Site site;
  private final Instant noticedAt = Instant.now().plus(UNNOTICED);
  private final String kind;
  private final ObjectNode working;
  private boolean broken = true;
  private boolean nodesLeft = true;

  BrokenEdit(Site site) {
    this.site = site;
    this.kind = site.shape.ofClass() ? "KubeadmControlPlaneTemplate" : "KubeadmControlPlane";
    ObjectNode stored = site.api().list(CONTROL_PLANE, kind, NAMESPACE).items().getFirst();
    this.working = (ObjectNode) stored.path("spec").findValue("kubeadmConfigSpec");
    assertThat(working.toString()).contains(RIGHT);
    declare("broken", working.toString().replace(RIGHT, TYPO));
  }

  @Override
  public boolean advance() throws IOException {
    if (site.deleted) {
      return true;
    }
    if (site.changingHands || Instant.now().isBefore(noticedAt) || isRestoring()) {
      return false;
    }
    if (broken) {
      declare("mended", working.toString());
      broken = false;
    }
    if (site.api().list(CONTROL_PLANE, "KubeadmControlPlane", NAMESPACE).items().stream()
            .anyMatch(BrokenEdit::hasTypo)
        && !isMendHeld()) {
      return false;
    }
    List<ObjectNode> failed =
        site.api().list(BOOTSTRAP, "KubeadmConfig", NAMESPACE).items().stream()
            .filter(BrokenEdit::hasTypo)
            .toList();
    failed.forEach(config ->
        site.api().delete(CORE, "Machine", NAMESPACE, config.at("/metadata/name").asText()));
    nodesLeft |= !failed.isEmpty();
    if (nodesLeft && failed.isEmpty()) {
      deleteTheirNodes();
      nodesLeft = false;
    }
    return failed.isEmpty();
  }

  /** A topology takes the edit back only together with its held upgrade. */
  private boolean isMendHeld() {
    return site.cluster()
        .cluster()
        .filter(cluster ->
            Conditions.reason(Conditions.read(cluster), "TopologyReconciled").equals("RolloutHeld"))
        .isPresent();
  }

  /** No Machine knows these Nodes. A pre-flight and a rotation would ask for their deletion. */
  private void deleteTheirNodes() throws IOException {
    ApiClient workload = site.workload();
    workload.list("v1", "Node", "").items().stream()
        .filter(BrokenEdit::hasTypo)
        .forEach(node -> workload.delete("v1", "Node", "", node.at("/metadata/name").asText()));
  }

  private static boolean hasTypo(ObjectNode object) {
    return object.path("spec").toString().contains(TYPO);
  }

  private boolean isRestoring() {
    return site.api().list(OPERATIONS, "EtcdRestore", NAMESPACE).items().stream()
        .anyMatch(restore -> !restore.path("status").has("finishedAt"));
  }

  private void declare(String template, String config) {
    String spec = "spec: {kubeadmConfigSpec: %s}".formatted(config);
    if (site.shape.ofClass()) {
      site.apply(CONTROL_PLANE, kind, template, "{template: {%s}}".formatted(spec));
      site.patch(
          CORE,
          "ClusterClass",
          "spec: {controlPlane: {templateRef: {name: %s}}}".formatted(template));
    } else {
      site.patch(CONTROL_PLANE, kind, spec);
    }
  }
}

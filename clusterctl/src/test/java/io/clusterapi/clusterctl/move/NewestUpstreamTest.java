package io.clusterapi.clusterctl.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Owner;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.move.MovingObjects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves of objects with the fields, labels and conditions that Cluster API 1.15 adds. */
class NewestUpstreamTest {
  private static final List<String> TEAM = List.of("team");
  private static final String FILES = "[{path: /etc/late, content: a, defer: true}]";
  private static final String CHECKS =
      """
      unhealthyExpressions:
      - {expression: "node.has_condition('Broken', 'True')", message: The Node is broken}
      """;

  @TempDir private Path folder;
  private UpstreamCase web;
  private FakePlane plane;

  private void begin(String cloud) {
    web = new UpstreamCase(cloud);
    plane = new FakePlane("ours", () -> {});
    plane.start(Owner.provider(cloud));
    set("Cluster", "web", "/metadata", "labels", "{cluster.x-k8s.io/cluster-name: web}");
    set("KubeadmControlPlane", "web-cp", "/spec/kubeadmConfigSpec", "files", FILES);
    set("KubeadmConfig", "web-cp-q8z4n", "/spec", "files", FILES);
    // The topology's finalizer is no longer set.
    set(
        "MachineDeployment",
        "web-md",
        "/metadata",
        "finalizers",
        "[cluster.x-k8s.io/machinedeployment]");
    set("Machine", "web-md-7xk2p", "/status", "version", "v1.35.3");
    set(
        "Machine",
        "web-md-7xk2p",
        "/status",
        "conditions",
        "[{type: Updating, status: 'False', reason: NotUpdating, message: '', lastTransitionTime: '2026-01-01T00:00:00Z'}]");
    ObjectNode check = web.get("MachineDeployment", "web-md").deepCopy();
    check.put("kind", "MachineHealthCheck").remove("status");
    check.withObject("/metadata").put("uid", "uid-of-the-check").remove("finalizers");
    check.withObject("/spec").retain("clusterName", "selector").set("checks", yaml(CHECKS));
    web.objects.add(check);
  }

  @ParameterizedTest
  @ValueSource(strings = {"aws", "vsphere", "maas", "azure"})
  void theNewFieldsArriveAndGoBack(String cloud) throws IOException {
    begin(cloud);

    takeOver();
    Upstream out = Upstream.in(Files.createDirectory(folder.resolve("out")));
    mover(out).handOver(TEAM, List.of());

    MovingObjects back = new MovingObjects(out.read(TEAM));
    assertThat(back.ofKind("KubeadmControlPlane").getFirst().at("/spec/kubeadmConfigSpec/files"))
        .isEqualTo(yaml(FILES));
    assertThat(back.ofKind("KubeadmConfig").getFirst().at("/spec/files")).isEqualTo(yaml(FILES));
    assertThat(back.ofKind("MachineHealthCheck").getFirst().at("/spec/checks/unhealthyExpressions"))
        .isEqualTo(yaml(CHECKS).path("unhealthyExpressions"));
    assertThat(back.ofKind("Cluster").getFirst().at("/metadata/labels"))
        .isEqualTo(yaml("{cluster.x-k8s.io/cluster-name: web}"));
  }

  @Test
  void aStatusFieldOfANewerProviderIsDropped() throws IOException {
    begin("aws");
    set("AWSCluster", "web", "/status", "v1beta2", "{conditions: []}");
    set("AWSCluster", "web", "/status", "addedLater", "{a: b}");

    takeOver();

    assertThat(plane.keys()).contains("AWSCluster team/web");
  }

  @Test
  void aPrivateLinkStopsTheMoveByName() {
    begin("azure");
    set("AzureCluster", "web", "/spec/networkSpec/apiServerLB", "privateLinks", "[{name: link}]");

    assertThatThrownBy(this::takeOver)
        .hasMessageContainingAll("spec.networkSpec.apiServerLB.privateLinks", "not supported");
    assertThat(plane.keys()).doesNotContain("Cluster team/web");
  }

  private void set(String kind, String name, String parent, String field, String value) {
    web.get(kind, name).withObject(parent).set(field, yaml(value));
  }

  private static JsonNode yaml(String text) {
    return Manifests.value(text, Limits.DEFAULT);
  }

  private void takeOver() throws IOException {
    mover(web.writeTo(folder.resolve("in"))).takeOver(TEAM, List.of());
  }

  private UpstreamMover mover(Upstream other) {
    return new UpstreamMover(_ -> {}, false, other, plane.plane());
  }
}

package io.clusterapi.local.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.local.cluster.Bundle;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ContainerNodesTest {
  private static final Path IMAGES = Path.of("/state/images");
  private static final String ENGINE = "unix:///run/engine.sock";

  private final ContainerNodes nodes =
      new ContainerNodes(
          Map.of("capi.docker.allowed-mounts", "/data"),
          Map.of("DOCKER_HOST", ENGINE, "CAPI_DOCKER_PULL", "false", "CAPI_DOCKER_NODE_IMAGE", "n"),
          IMAGES);

  @Test
  void bothPlanesGetTheSameSettingsAndEachItsOwnPathOfTheSocket() {
    assertThat(nodes.accessFromThisMachine().ofTemporaryPlane(Set.of("docker")))
        .containsEntry("capi.docker.host", ENGINE)
        .containsEntry("capi.docker.allowed-mounts", "/data,/run/engine.sock,/state/images");
    assertThat(nodes.accessFromPods().credentials("docker"))
        .containsExactly(Map.entry("capi.docker.host", "unix:///var/run/docker.sock"));
    assertThat(nodes.accessFromPods().initOptions())
        .containsExactly(
            "--set=capi.docker.allowed-mounts=/data,/run/engine.sock,/state/images",
            "--set=capi.docker.node-image=n",
            "--set=capi.docker.pull=false");
  }

  @Test
  void standInsServeOnlyWithoutPullsAndWithoutTheUsersMirror() {
    assertThat(nodes.initOptions(List.of()))
        .containsExactly("--server-image-repository=localhost/capi");
    assertThat(nodes.initOptions(List.of("--server-image-repository", "mirror")))
        .containsExactly("--server-image-repository", "mirror");
    assertThat(
            new ContainerNodes(Map.of(), Map.of("DOCKER_HOST", ENGINE), IMAGES)
                .initOptions(List.of()))
        .isEmpty();
  }

  @Test
  void onlyImagesWithoutARegistryAreMade() {
    List<String> installed =
        List.of(
            "clusterapi/capi-gateway:1.2.3",
            "registry.example.org/clusterapi/capi-machine-svc:1.2.3",
            "localhost/capi/apache/kafka:4",
            "postgres:18");
    assertThat(ContainerNodes.chooseImages(installed, "1.2.3")).containsExactly("gateway", "kafka");
  }

  @Test
  void theUsersMountsAndCommandsStay() {
    Bundle bundle =
        Bundle.read(
            """
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DevMachineTemplate
            metadata: {name: a}
            spec: {template: {spec: {backend: {docker: {extraMounts: [{hostPath: /own.sock, containerPath: /var/run/docker.sock}]}}}}}
            ---
            apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
            kind: KubeadmConfigTemplate
            metadata: {name: a}
            spec: {template: {spec: {preKubeadmCommands: [first]}}}
            """,
            _ -> Optional.empty());

    Bundle equipped = nodes.equip(bundle);

    assertThat(equipped.objects().get(0).findValuesAsText("hostPath"))
        .containsExactly("/own.sock", "/state/images");
    assertThat(equipped.objects().get(1).at("/spec/template/spec/preKubeadmCommands").toString())
        .startsWith("[\"first\",")
        .contains("images import");
    assertThat(nodes.equip(bundle)).isEqualTo(equipped);
  }

  @Test
  void anEngineOnAnotherMachineIsRefused() {
    assertThatThrownBy(
            () -> new ContainerNodes(Map.of(), Map.of("DOCKER_HOST", "tcp://far:2375"), IMAGES))
        .hasMessageContaining("tcp://far:2375");
  }
}

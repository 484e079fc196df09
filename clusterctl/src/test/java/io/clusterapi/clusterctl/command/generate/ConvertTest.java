package io.clusterapi.clusterctl.command.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.command.CommandTest;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConvertTest extends CommandTest {
  private static final String OLD =
      """
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineDeployment
      metadata: {name: md}
      spec:
        revisionHistoryLimit: 3
        template:
          spec:
            nodeDrainTimeout: 10m
            infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: a}
      ---
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
      kind: KubeadmConfig
      metadata: {name: config}
      spec: {joinConfiguration: {nodeRegistration: {kubeletExtraArgs: {v: "2"}}}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {a: "010"}}
      ---
      {apiVersion: example.com/v1beta1, kind: Cluster, metadata: {name: foreign}}
      """;

  @BeforeEach
  void writeManifest() throws IOException {
    environment.remove("KUBECONFIG");
    Files.writeString(folder.resolve("old.yaml"), OLD);
  }

  @Test
  void coreKindsAreConvertedAndDroppedValuesAreNamed() {
    assertThat(run("convert", "old.yaml")).isZero();

    List<ObjectNode> objects = read(out.toString());
    assertThat(objects.subList(0, 1))
        .isEqualTo(
            read(
                """
                apiVersion: cluster.x-k8s.io/v1beta2
                kind: MachineDeployment
                metadata: {name: md}
                spec:
                  template:
                    spec:
                      deletion: {nodeDrainTimeoutSeconds: 600}
                      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: a}
                """));
    assertThat(objects.subList(1, 4)).isEqualTo(read(OLD).subList(1, 4));
    assertThat(err.toString().lines())
        .containsExactly(
            "warning: MachineDeployment md: dropped spec.revisionHistoryLimit, which v1beta2 lacks.",
            "Converted 1 of 4 objects to v1beta2.");
  }

  @Test
  void allGroupsGoToAFileThatASecondRunLeavesAlone() {
    assertThat(run("convert", "old.yaml", "--all-groups", "-o", "new.yaml")).isZero();
    assertThat(out.toString()).isEmpty();
    assertThat(run("convert", "new.yaml", "--all-groups")).isZero();

    assertThat(folder.resolve("new.yaml")).hasContent(out.toString());
    List<ObjectNode> objects = read(out.toString());
    assertThat(objects.get(1).findValue("kubeletExtraArgs"))
        .hasToString("[{\"name\":\"v\",\"value\":\"2\"}]");
    assertThat(objects.subList(2, 4)).isEqualTo(read(OLD).subList(2, 4));
  }

  @Test
  void theItemsOfAListAreConvertedAndAKindThatOnlyEndsInListStays() throws IOException {
    Files.writeString(
        folder.resolve("list.yaml"),
        """
        apiVersion: v1
        kind: List
        items:
        - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, metadata: {name: a}}
        - {apiVersion: example.com/v1, kind: AllowList, metadata: {name: b}, spec: {}}
        """);

    assertThat(run("convert", "list.yaml")).isZero();

    assertThat(read(out.toString()))
        .map(object -> object.path("apiVersion").asText())
        .containsExactly("cluster.x-k8s.io/v1beta2", "example.com/v1");
  }

  @Test
  void standardInputIsTheDefault() {
    assertThat(run("convert")).isZero();
    assertThat(out.toString()).contains("name: ${CLUSTER_NAME}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10m | soon | v1beta2 | MachineDeployment md cannot be converted: spec.template.spec.nodeDrainTimeout
          v1beta1 | v1alpha4 | v1beta2 | is not served as cluster.x-k8s.io/v1alpha4
          10m | [ | v1beta2 | The manifest cannot be read
          10m | 10m | v1beta1 | Use --to-version v1beta2
          """)
  void aFailureWritesNothing(String good, String bad, String version, String message)
      throws IOException {
    Path file = Files.writeString(folder.resolve("old.yaml"), OLD.replace(good, bad));

    assertThat(run("convert", "old.yaml", "-o", "old.yaml", "--to-version", version)).isEqualTo(1);
    assertThat(err.toString()).contains(message);
    assertThat(file).hasContent(OLD.replace(good, bad));
  }

  private static List<ObjectNode> read(String text) {
    return Manifests.read(text, Limits.DEFAULT).stream().map(ManifestObject::tree).toList();
  }
}

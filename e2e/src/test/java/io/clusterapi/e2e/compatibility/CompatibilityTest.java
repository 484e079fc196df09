package io.clusterapi.e2e.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.documents.Manual;
import io.clusterapi.local.cluster.Bundle;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.avro.Schema;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build offers all that the last release offered, and requires nothing more. */
class CompatibilityTest {
  /** By a pattern of kinds, the fields whose change replaces Machines. */
  private static final Map<String, List<String>> MACHINE_INPUTS =
      Map.of(
          ".+Machine(Pool)?Template|.+MachinePool|KubeadmConfig(Template)?", List.of("/spec"),
          "MachineDeployment|MachinePool", List.of("/spec/template/spec"),
          "KubeadmControlPlane",
              List.of(
                  "/spec/version",
                  "/spec/kubeadmConfigSpec",
                  "/spec/machineTemplate/spec/infrastructureRef"),
          "KubeadmControlPlaneTemplate", List.of("/spec/template/spec/kubeadmConfigSpec"),
          "Cluster", List.of("/spec/topology/version", "/spec/topology/classRef"));

  /** A release is recorded only if it is compatible with the one before it. */
  @BeforeAll
  static void recordOnRequest() throws Exception {
    String revision = System.getProperty("release.record");
    if (revision == null) {
      return;
    }
    if (Files.exists(LastRelease.DIRECTORY)) {
      CompatibilityTest test = new CompatibilityTest();
      test.nothingIsRemovedOrNewlyRequired();
      test.aReaderWithTheReleasedAvroSchemasIsNotMisled();
      LastRelease.manifestNames().forEach(test::aRegeneratedManifestDeclaresTheSameMachines);
    }
    ReleaseRecorder.record(revision);
  }

  @Test
  void nothingIsRemovedOrNewlyRequired() throws Exception {
    ObjectNode released = LastRelease.surface();
    ObjectNode current = PublicSurface.read(released.path("fields"));

    assertThat(released).as("the files in e2e/last-release/surface").hasSameSizeAs(current);
    assertNone(SurfaceComparison.findBreaks("", released, current));
  }

  @Test
  void aReaderWithTheReleasedAvroSchemasIsNotMisled() {
    Map<String, Schema> current = AvroLayout.current();

    assertThat(LastRelease.schemaFiles()).isNotEmpty();
    assertNone(
        LastRelease.schemaFiles().stream()
            .map(file -> new Schema.Parser().parse(Manual.text(file)))
            .flatMap(old -> AvroLayout.findBreak(old, current.get(old.getFullName())).stream())
            .toList());
  }

  /** {@link ReleasedManifestsTest} applies both, and so also covers a ClusterClass's patches. */
  @ParameterizedTest
  @MethodSource("io.clusterapi.e2e.compatibility.LastRelease#manifestNames")
  void aRegeneratedManifestDeclaresTheSameMachines(String name) {
    assertThat(machineInputs(LastRelease.regenerate(name)))
        .as("%s: put a change that replaces Machines behind a new variable or flavor", name)
        .containsAllEntriesOf(machineInputs(LastRelease.manifest(name)));
  }

  @Test
  void everyMetricOfTheAlertsAndTheDashboardIsFound() {
    String queries =
        Manual.text(PublicSurface.ALERTS)
            + Manual.text(PublicSurface.ALERTS.resolveSibling("dashboard.json"));
    ObjectNode found = MetricSurface.read(PublicSurface.METERS);

    assertThat(
            Pattern.compile("\\b(capi_\\w+?)(_bucket|_count|_sum)?\\b")
                .matcher(queries)
                .results()
                .map(name -> name.group(1))
                // The label of a scrape target.
                .filter(name -> !name.equals("capi_service")))
        .as("metrics; MetricSurface must know the call that registers each")
        .isNotEmpty()
        .filteredOn(name -> found.findValue(name) == null)
        .isEmpty();
  }

  private static Map<String, JsonNode> machineInputs(Bundle manifest) {
    Map<String, JsonNode> inputs = new TreeMap<>();
    for (ObjectNode object : manifest.objects()) {
      String kind = object.path("kind").asText();
      String name = kind + " " + object.at("/metadata/name").asText();
      MACHINE_INPUTS.forEach(
          (kinds, fields) -> {
            if (kind.matches(kinds)) {
              fields.forEach(field -> inputs.put(name + field, object.at(field)));
            }
          });
    }
    return inputs;
  }

  private static void assertNone(List<String> breaks) {
    assertThat(breaks)
        .withFailMessage(
            "This build breaks users of the last release:%n  %s%n"
                + "Keep the released behavior, and make the new one opt-in. See docs/compatibility.md.",
            String.join("\n  ", breaks))
        .isEmpty();
  }
}

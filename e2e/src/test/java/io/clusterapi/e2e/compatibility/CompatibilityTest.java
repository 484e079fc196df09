package io.clusterapi.e2e.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.documents.Manual;
import io.clusterapi.schemas.ReleasedSchemas;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.avro.Schema;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build breaks users of the last release only as the release notes say. */
class CompatibilityTest {
  /** A release is recorded only if it has no unlisted break. */
  @BeforeAll
  static void recordOnRequest() throws Exception {
    String revision = System.getProperty("release.record");
    if (revision == null) {
      return;
    }
    if (Files.exists(LastRelease.DIRECTORY)) {
      CompatibilityTest test = new CompatibilityTest();
      test.nothingIsRemovedOrNewlyRequired();
      test.theReleasedAvroSchemasAreKept();
      LastRelease.manifestNames().forEach(test::aRegeneratedManifestDeclaresTheSameMachines);
    }
    ReleaseRecorder.record(revision);
  }

  @Test
  void nothingIsRemovedOrNewlyRequired() throws Exception {
    ObjectNode released = LastRelease.surface();
    ObjectNode current = PublicSurface.read(released.path("fields"));

    assertThat(released).as("the files in e2e/last-release/surface").hasSameSizeAs(current);
    assertListed(
        released
            .propertyStream()
            .flatMap(area ->
                SurfaceComparison.findBreaks(
                    area.getKey(), area.getValue(), current.path(area.getKey()))
                    .stream())
            .toList());
  }

  /** {@code FullTransitiveTest} compares the current schemas with all that are kept. */
  @Test
  void theReleasedAvroSchemasAreKept() {
    assertThat(LastRelease.schemaFiles())
        .isNotEmpty()
        .map(file -> new Schema.Parser().parse(Manual.text(file)))
        .isSubsetOf(ReleasedSchemas.released());
  }

  @ParameterizedTest
  @MethodSource("io.clusterapi.e2e.compatibility.LastRelease#manifestNames")
  void aRegeneratedManifestDeclaresTheSameMachines(String name) {
    assertListed(TemplateComparison.findBreaks(name));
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

  private static void assertListed(List<Break> breaks) {
    List<String> omissions = ReleaseNotes.read().findOmissions(breaks);
    assertThat(omissions)
        .withFailMessage(
            "This build breaks users of the last release, and docs/releases.md does not tell them:%n  %s%n"
                + "If users gain nothing, undo the change instead. See docs/compatibility.md.",
            String.join("\n  ", omissions))
        .isEmpty();
  }
}

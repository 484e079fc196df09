package io.clusterapi.safety;

import static io.clusterapi.safety.TestFleet.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.safety.OutdatedReport.Check;
import io.clusterapi.safety.OutdatedReport.Finding;
import io.clusterapi.safety.OutdatedReport.Row;
import io.clusterapi.safety.OutdatedReport.Urgency;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutdatedJudgeTest {
  private final TestFleet fleet = new TestFleet();

  @Test
  void aClusterIsCurrentIfEverythingIsKnownAndRecent() {
    putCurrent("shop");

    assertThat(row().urgency()).isEqualTo(Urgency.Current);
    assertThat(row().checks().values())
        .extracting(OutdatedReport.Cell::text)
        .containsExactly("in 200d", "10d", "20d", "exists");
    assertThat(findings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"version", "endOfLife", "oldestMachine", "oldestImage", "imagesExist"})
  void anUnknownValueNeverReassures(String field) {
    putCurrent("shop");
    fleet.get("Cluster/shop").withObject("/status/freshness").remove(field);

    assertThat(row().urgency()).isEqualTo(Urgency.Unknown);
    assertThat(fleet.report().verdict()).isEqualTo(Verdict.Safe);
  }

  @Test
  void anOlderManagementPlaneReportsNothing() {
    assertThat(row().checks().values()).allMatch(cell -> cell.urgency() == Urgency.Unknown);
    assertThat(findings()).extracting(Finding::reason).containsExactly("NotReported");
  }

  @ParameterizedTest
  @CsvSource({"60,Current,in 60d", "59,Due,in 59d", "-3,Urgent,3d ago"})
  void theEndOfLifeIsAnnouncedSixtyDaysAhead(int days, Urgency urgency, String text) {
    putCurrent("shop");
    set("shop", "endOfLife: '%s'".formatted(inDays(days)));

    assertThat(row().urgency()).isEqualTo(urgency);
    assertThat(row().checks().get(Check.endOfLife).text()).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({"oldestMachine,MachineOld", "oldestImage,ImageOld"})
  void machinesAndImagesAreOldAfterNinetyDays(String field, String reason) {
    putCurrent("shop");
    set("shop", "%s: {createdAt: '%s'}".formatted(field, inDays(-90)));
    assertThat(findings()).isEmpty();

    set("shop", "%s: {createdAt: '%s'}".formatted(field, inDays(-91)));
    assertThat(row().urgency()).isEqualTo(Urgency.Due);
    assertThat(findings()).extracting(Finding::reason).containsExactly(reason);
  }

  @Test
  void aVersionWithoutADateNamesTheEntryToAdd() {
    set("shop", "version: v1.35.2, service: EKS");

    assertThat(findings().getFirst().message())
        .contains("EKS v1.35", "eks/1.35=DATE", "capi.kubernetes.end-of-life");
  }

  @Test
  void nothingThatIsOutdatedChangesTheVerdict() {
    putCurrent("shop");
    set("shop", "endOfLife: '%s', imagesExist: false, imageMessage: Gone.".formatted(inDays(-1)));

    assertThat(fleet.report().verdict()).isEqualTo(Verdict.Safe);
    assertThat(fleet.report().summary()).endsWith("An image is missing for 1 cluster.");
    assertThat(findings())
        .extracting(Finding::reason)
        .containsExactly("ImageMissing", "EndOfLifePassed");
  }

  @Test
  void aMissingImageComesFirstAndClustersShareAFinding() {
    for (String name : List.of("a", "b", "shop", "z")) {
      putCurrent(name);
    }
    set("b", "endOfLife: '%s'".formatted(inDays(-1)));
    set("shop", "endOfLife: '%s'".formatted(inDays(-1)));
    set("z", "imagesExist: false, imageMessage: Gone.");

    assertThat(fleet.report().outdated().clusters())
        .extracting(Row::name)
        .containsExactly("z", "b", "shop", "a");
    assertThat(findings())
        .extracting(Finding::clusters)
        .containsExactly(List.of("retail/z"), List.of("retail/b", "retail/shop"));
  }

  private void putCurrent(String cluster) {
    set(
        cluster,
        """
        version: v1.36.3, endOfLife: '%s', imagesExist: true,
         oldestMachine: {name: m1, createdAt: '%s'}, oldestImage: {name: node, createdAt: '%s'}\
        """
            .formatted(inDays(200), inDays(-10), inDays(-20)));
  }

  private void set(String cluster, String fields) {
    fleet.put("Cluster/" + cluster, "{status: {freshness: {" + fields + "}}}");
  }

  private static Instant inDays(int days) {
    return NOW.plus(Duration.ofDays(days));
  }

  private Row row() {
    return fleet.report().outdated().clusters().getFirst();
  }

  private List<Finding> findings() {
    return fleet.report().outdated().findings();
  }
}

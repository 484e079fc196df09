package io.clusterapi.clusterctl.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.safety.OutdatedReport;
import io.clusterapi.safety.OutdatedReport.Urgency;
import io.clusterapi.safety.SafetyReport;
import io.clusterapi.safety.SafetyReport.Cell;
import io.clusterapi.safety.SafetyReport.Check;
import io.clusterapi.safety.SafetyReport.Finding;
import io.clusterapi.safety.SafetyReport.Row;
import io.clusterapi.safety.Verdict;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SafetyTextTest {
  private static final String LONG_NAME = "n".repeat(63);
  private static final String COMMAND =
      "clusterctl rotate cluster " + LONG_NAME + " -n retail --targets FrontProxyCA";

  @Test
  void longNamesMessagesAndCommandsFitAHundredColumnsAndStayWhole() {
    List<String> lines = SafetyText.of(report(List.of(row(LONG_NAME), row("shop"))), true, false);

    assertThat(lines).allMatch(line -> line.length() <= 100).contains("retail/" + LONG_NAME);
    assertThat(lines.get(2).indexOf("Unsafe"))
        .isEqualTo(lines.get(3).indexOf("Unsafe"))
        .isEqualTo(lines.get(0).indexOf("VERDICT"));
    assertThat(String.join("\n", lines).replaceAll("\\\\\n +", "")).contains("$ " + COMMAND);
  }

  @Test
  void everyClusterHasARowAndOnlyTheWorstAreExplained() {
    SafetyReport report = report(IntStream.range(0, 23).mapToObj(i -> row("c" + i)).toList());

    assertThat(SafetyText.of(report, false, false))
        .anyMatch(line -> line.startsWith("c22 "))
        .contains(
            "Cluster c19", "Add --all to see the findings of the remaining clusters (3 more).")
        .doesNotContain("Cluster c20");
    assertThat(SafetyText.of(report, false, true)).contains("Cluster c22");
  }

  @Test
  void theMostOutdatedClustersHaveARowAndShareTheirFinding() {
    List<String> names = IntStream.range(0, 23).mapToObj(i -> "c" + i).toList();
    OutdatedReport.Finding finding =
        new OutdatedReport.Finding(
            Urgency.Due,
            "Reason",
            "Many words. ".repeat(20),
            COMMAND,
            names.stream().map(name -> "retail/" + name).toList());
    SafetyReport report =
        report(
            List.of(),
            new OutdatedReport(
                names.stream().map(SafetyTextTest::outdatedRow).toList(), List.of(finding)));

    assertThat(SafetyText.of(report, false, false))
        .allMatch(line -> line.length() <= 100)
        .anyMatch(line -> line.matches("c19 +Due +unknown +endOfLife +machineAge +imageAge +image"))
        .noneMatch(line -> line.startsWith("c20 "))
        .anyMatch(line -> line.startsWith("  Due      c0, c1, c2 and 20 more: Many words."))
        .contains("Add --all to see the versions and images of all clusters.");
    assertThat(SafetyText.of(report, true, true)).anyMatch(line -> line.startsWith("retail/c22 "));
  }

  private static SafetyReport report(List<Row> rows) {
    return report(rows, new OutdatedReport(List.of(), List.of()));
  }

  private static SafetyReport report(List<Row> rows, OutdatedReport outdated) {
    return new SafetyReport(
        Verdict.Unsafe, "Summary.", Instant.EPOCH, rows, List.of(), List.of(), outdated);
  }

  private static OutdatedReport.Row outdatedRow(String name) {
    Map<OutdatedReport.Check, OutdatedReport.Cell> cells =
        new EnumMap<>(OutdatedReport.Check.class);
    for (OutdatedReport.Check check : OutdatedReport.Check.values()) {
      cells.put(check, new OutdatedReport.Cell(Urgency.Due, check.name(), null, null));
    }
    return new OutdatedReport.Row("retail", name, Urgency.Due, null, cells);
  }

  private static Row row(String name) {
    Map<Check, Cell> cells = new EnumMap<>(Check.class);
    for (Check check : Check.values()) {
      cells.put(check, new Cell(Verdict.Unknown, "unknown", null, null));
    }
    Finding finding = new Finding(Verdict.Unsafe, "Reason", "Many words. ".repeat(20), COMMAND);
    return new Row("retail", name, null, Verdict.Unsafe, cells, List.of(finding));
  }
}

package io.clusterapi.clusterctl.safety;

import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.safety.BackupSafety;
import io.clusterapi.safety.OutdatedReport;
import io.clusterapi.safety.SafetyReport;
import io.clusterapi.safety.SafetyReport.Check;
import io.clusterapi.safety.SafetyReport.Finding;
import io.clusterapi.safety.SafetyReport.Row;
import io.clusterapi.safety.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A report as text of at most 100 columns. Only names and commands are never broken. Pure. */
public final class SafetyText {
  private static final int WIDTH = 100;
  private static final int MOST_EXPLAINED = 20;
  private static final int MOST_NAMED = 3;
  private static final String INDENT = " ".repeat(11);

  private final SafetyReport report;
  private final boolean withNamespaces;
  private final List<String> lines = new ArrayList<>();

  private SafetyText(SafetyReport report, boolean withNamespaces) {
    this.report = report;
    this.withNamespaces = withNamespaces;
  }

  /**
   * @param all whether every cluster's findings are printed, and not only those of the worst
   */
  public static List<String> of(SafetyReport report, boolean withNamespaces, boolean all) {
    SafetyText text = new SafetyText(report, withNamespaces);
    text.addTable();
    text.addFindings(all ? Integer.MAX_VALUE : MOST_EXPLAINED);
    text.addOutdated(all ? Integer.MAX_VALUE : MOST_EXPLAINED);
    text.addSafeguards();
    text.addPlaneBackup();
    text.addUnread();
    text.addWrapped(report.verdict() + ". ", report.summary(), "");
    return text.lines;
  }

  private void addTable() {
    if (report.clusters().isEmpty()) {
      return;
    }
    TextTable table =
        new TextTable(
            "VERDICT", "SNAPSHOT", "SCHEDULE", "PROTECTED", "DELETION", "ROTATION", "CERT", "HOLD");
    for (Row row : report.clusters()) {
      table.add(
          Stream.concat(
                  Stream.of(row.verdict().name()),
                  Stream.of(Check.values()).map(check -> row.checks().get(check).text()))
              .toArray());
    }
    addRows(table, report.clusters().stream().map(row -> name(row.namespace(), row.name())));
  }

  /** A name that leaves no room for its row stands on a line of its own. */
  private void addRows(TextTable table, Stream<String> clusters) {
    List<String> cells = table.lines();
    List<String> names = Stream.concat(Stream.of("CLUSTER"), clusters).toList();
    int room = WIDTH - 2 - cells.stream().mapToInt(String::length).max().orElseThrow();
    int width =
        names.stream().mapToInt(String::length).filter(length -> length <= room).max().orElse(1);
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      if (name.length() > width) {
        lines.add(name);
        name = "";
      }
      lines.add(name + " ".repeat(width + 2 - name.length()) + cells.get(i));
    }
    lines.add("");
  }

  private void addFindings(int most) {
    List<Row> notable =
        report.clusters().stream().filter(row -> !row.findings().isEmpty()).toList();
    for (Row row : notable.subList(0, Math.min(most, notable.size()))) {
      lines.add("Cluster " + name(row.namespace(), row.name()));
      row.findings().forEach(this::addFinding);
      lines.add("");
    }
    if (notable.size() > most) {
      lines.add(
          "Add --all to see the findings of the remaining clusters ("
              + (notable.size() - most)
              + " more).");
      lines.add("");
    }
  }

  private void addOutdated(int most) {
    OutdatedReport outdated = report.outdated();
    if (outdated.clusters().isEmpty()) {
      return;
    }
    lines.add("Versions and images (they do not affect whether a cluster is safe)");
    List<OutdatedReport.Row> rows = outdated.clusters().stream().limit(most).toList();
    TextTable table =
        new TextTable("STATE", "VERSION", "END OF LIFE", "OLDEST MACHINE", "IMAGE AGE", "IMAGE");
    for (OutdatedReport.Row row : rows) {
      table.add(
          Stream.concat(
                  Stream.of(row.urgency().name(), Objects.toString(row.version(), "unknown")),
                  Stream.of(OutdatedReport.Check.values())
                      .map(check -> row.checks().get(check).text()))
              .toArray());
    }
    addRows(table, rows.stream().map(row -> name(row.namespace(), row.name())));
    for (OutdatedReport.Finding finding : outdated.findings().stream().limit(most).toList()) {
      addWrapped(
          "  %-9s".formatted(finding.urgency()),
          listClusters(finding.clusters()) + ": " + finding.message(),
          INDENT);
      if (finding.next() != null) {
        addCommand(finding.next());
      }
    }
    if (!outdated.findings().isEmpty()) {
      lines.add("");
    }
    if (outdated.clusters().size() > most || outdated.findings().size() > most) {
      lines.add("Add --all to see the versions and images of all clusters.");
      lines.add("");
    }
  }

  private String listClusters(List<String> clusters) {
    String first =
        clusters.stream()
            .limit(MOST_NAMED)
            .map(cluster -> withNamespaces ? cluster : cluster.substring(cluster.indexOf('/') + 1))
            .collect(Collectors.joining(", "));
    int others = clusters.size() - MOST_NAMED;
    return others > 0 ? first + " and " + others + " more" : first;
  }

  private void addSafeguards() {
    for (SafetyReport.Idle idle : report.safeguards()) {
      lines.add(idle.kind() + " " + name(idle.namespace(), idle.name()));
      addFinding(idle.finding());
      lines.add("");
    }
  }

  private void addPlaneBackup() {
    BackupSafety backup = report.planeBackup();
    if (backup != null) {
      lines.add("Management plane");
      addWrapped(lead(backup.verdict()), backup.message(), INDENT);
      if (backup.location() != null) {
        lines.add(INDENT + backup.location());
      }
      backup.warnings().forEach(warning -> addWrapped(lead(Verdict.Warning), warning, INDENT));
      lines.add("");
    }
  }

  private void addUnread() {
    if (!report.unread().isEmpty()) {
      lines.add("Could not be read");
      report.unread().forEach(list -> addWrapped(lead(Verdict.Unknown), list.message(), INDENT));
      lines.add("");
    }
  }

  private void addFinding(Finding finding) {
    addWrapped(lead(finding.verdict()), finding.message(), INDENT);
    addCommand(finding.next());
  }

  /** A long command goes on after a backslash, so it can still be pasted. */
  private void addCommand(String command) {
    wrap(INDENT + "$ ", command, INDENT + "    ", " \\");
  }

  private static String lead(Verdict verdict) {
    return "  %-9s".formatted(verdict == Verdict.Safe ? "Note" : verdict);
  }

  private void addWrapped(String lead, String text, String indent) {
    wrap(lead, text, indent, "");
  }

  private void wrap(String lead, String text, String indent, String continuation) {
    StringBuilder line = new StringBuilder(lead);
    String gap = "";
    for (String word : text.split(" ", -1)) {
      if (!gap.isEmpty() && line.length() + 1 + word.length() + continuation.length() > WIDTH) {
        lines.add(line + continuation);
        line = new StringBuilder(indent);
        gap = "";
      }
      line.append(gap).append(word);
      gap = " ";
    }
    lines.add(line.toString());
  }

  private String name(String namespace, String name) {
    return withNamespaces ? namespace + "/" + name : name;
  }
}

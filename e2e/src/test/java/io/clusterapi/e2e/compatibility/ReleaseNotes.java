package io.clusterapi.e2e.compatibility;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.e2e.documents.Manual;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The table of breaking changes in {@code docs/releases.md}. Its heading has the version, so the
 * rows of one release accept nothing in the next.
 */
final class ReleaseNotes {
  private static final Pattern NAME = Pattern.compile("`(?:\\./)?([^`]+)`");
  private static final Pattern CELL_BORDER = Pattern.compile("(?<!\\\\)\\|");

  /** Several words, and so no placeholder such as "None" or "-". */
  private static final Pattern SENTENCE = Pattern.compile("\\w\\S*\\s+\\S*\\w");

  private record Row(List<String> names, boolean hasStep, boolean hasGain) {}

  private final String heading;
  private final List<Row> rows;

  ReleaseNotes(String page, String version) {
    heading = "## Breaking changes in " + version.replaceFirst("\\.0$", "");
    rows =
        page.lines()
            .dropWhile(line -> !line.equals(heading))
            .skip(1)
            .takeWhile(line -> !line.startsWith("## "))
            .filter(line -> line.startsWith("|"))
            .map(ReleaseNotes::parseRow)
            .toList();
  }

  static ReleaseNotes read() {
    return new ReleaseNotes(
        Manual.text(Manual.ROOT.resolve("docs/releases.md")), Clusterctl.version());
  }

  private static Row parseRow(String line) {
    String[] cells = CELL_BORDER.split(line + "|||", -1);
    return new Row(
        NAME.matcher(cells[1]).results().map(name -> name.group(1)).toList(),
        SENTENCE.matcher(cells[2]).find(),
        SENTENCE.matcher(cells[3]).find());
  }

  /** Whether one row has all these names, a step and a gain. */
  boolean accepts(List<String> names) {
    return findRows(names).stream().anyMatch(row -> row.hasStep() && row.hasGain());
  }

  /** For each break that is not accepted, what to add to the release notes. */
  List<String> findOmissions(List<Break> breaks) {
    return breaks.stream()
        .filter(found -> !accepts(found.names()))
        .map(found -> found.description() + ". " + describeOmission(found.names()))
        .toList();
  }

  private String describeOmission(List<String> names) {
    String cell = names.stream().collect(Collectors.joining("`, `", "`", "`"));
    Optional<Row> row = findRows(names).stream().findFirst();
    if (row.isEmpty()) {
      return "Under \"%s\", add a row with %s in its first column, the step and the gain"
          .formatted(heading, cell);
    }
    return "In the row with %s, add %s"
        .formatted(cell, row.get().hasStep() ? "what users gain" : "the step that users take");
  }

  private List<Row> findRows(List<String> names) {
    return rows.stream().filter(row -> row.names().containsAll(names)).toList();
  }
}

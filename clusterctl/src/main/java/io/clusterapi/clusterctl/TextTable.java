package io.clusterapi.clusterctl;

import io.clusterapi.text.TerminalText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Aligns rows of text in columns. */
public final class TextTable {
  private final List<List<String>> rows = new ArrayList<>();

  public TextTable(String... titles) {
    rows.add(List.of(titles));
  }

  /** Adds a row with one cell for each title. */
  public void add(Object... cells) {
    rows.add(
        Stream.of(cells)
            .map(cell -> cell.toString().replaceAll("\\s*\n\\s*", " "))
            .map(TerminalText::escapeCell)
            .toList());
  }

  public List<String> lines() {
    int[] widths = new int[rows.getFirst().size()];
    rows.forEach(row -> Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).length() + 2)));
    return rows.stream().map(row -> align(row, widths)).toList();
  }

  private static String align(List<String> row, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < widths.length; i++) {
      line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length()));
    }
    return line.toString().stripTrailing();
  }
}

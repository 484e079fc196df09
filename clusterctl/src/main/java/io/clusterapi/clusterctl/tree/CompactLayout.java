package io.clusterapi.clusterctl.tree;

import io.clusterapi.text.TerminalText;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The tree for a narrow terminal. The line of an object has its name, counters and state, and the
 * message follows below.
 */
final class CompactLayout {
  private static final List<String> HEADING = List.of("READY", "STATUS", "SINCE");
  private static final String GAP = "  ";
  private static final int SHORTEST_TEXT = 24;

  private record Row(String name, List<String> cells) {
    Row {
      name = TerminalText.escapeCell(name);
      cells = cells.stream().map(TerminalText::escapeCell).toList();
    }
  }

  private final int columns;
  private final boolean color;
  private final ConditionText text;
  private final List<Row> rows = new ArrayList<>();

  private CompactLayout(int columns, boolean color, Instant now) {
    this.columns = columns;
    this.color = color;
    this.text = new ConditionText(color, now);
  }

  static List<String> lines(TreeNode root, int columns, boolean color, Instant now) {
    CompactLayout layout = new CompactLayout(columns, color, now);
    layout.rows.add(new Row("NAME", HEADING));
    layout.add(root, "", "");
    return layout.align();
  }

  private void add(TreeNode node, String prefix, String below) {
    String label =
        node.deleting()
            ? Ansi.RED.paint("!! DELETED !!", color) + " " + node.label()
            : node.label();
    String under = below + (node.children().isEmpty() ? "  " : TreeLayout.PIPE);
    if (node.conditions().isEmpty()) {
      row(prefix, label, ready(node.counters()), node.condition(), false);
      say(under, node.condition(), node.message(), false);
    } else {
      row(prefix, label, ready(node.counters()), Optional.empty(), false);
      for (Condition condition : node.conditions()) {
        boolean negative = ConditionFilter.NEGATIVE.contains(condition.getType());
        row(
            under + "  ",
            Ansi.CYAN.paint(condition.getType(), color),
            "",
            Optional.of(condition),
            negative);
        say(under + "    ", Optional.of(condition), condition.getMessage(), negative);
      }
    }
    for (int i = 0; i < node.children().size(); i++) {
      boolean last = i == node.children().size() - 1;
      add(
          node.children().get(i),
          below + (last ? TreeLayout.LAST_BRANCH : TreeLayout.BRANCH),
          below + (last ? TreeLayout.SPACE : TreeLayout.PIPE));
    }
  }

  private void row(
      String prefix, String label, String ready, Optional<Condition> condition, boolean negative) {
    rows.add(
        new Row(
            Ansi.GRAY.paint(prefix, color) + label,
            List.of(
                ready,
                condition.map(found -> text.status(found, negative)).orElse(""),
                condition.map(text::since).orElse(""))));
  }

  /** Adds the message below a line, with the reason if there is a problem. */
  private void say(String indent, Optional<Condition> condition, String message, boolean negative) {
    String reason =
        condition
            .filter(found -> !ConditionText.isGood(found, negative))
            .map(found -> ConditionText.reason(found, negative))
            .orElse("");
    String told = message == null ? "" : message;
    String all =
        reason.isEmpty() || told.isEmpty()
            ? reason + told
            : reason + ":" + (told.startsWith("* ") ? "\n" : " ") + told;
    if (all.isEmpty()) {
      return;
    }
    int room = Math.max(SHORTEST_TEXT, columns - indent.length());
    for (String line : ConditionText.paragraph(all, room)) {
      rows.add(new Row(Ansi.GRAY.paint(indent, color) + line, List.of()));
    }
  }

  /** The number of ready objects and the desired number. */
  private static String ready(TreeNode.Counters counters) {
    int slash = counters.replicas().indexOf('/');
    return slash < 0 || counters.ready().isEmpty()
        ? counters.ready()
        : counters.ready() + counters.replicas().substring(slash);
  }

  private List<String> align() {
    int[] widths = new int[HEADING.size()];
    int names = 0;
    for (Row row : rows) {
      for (int i = 0; i < row.cells().size(); i++) {
        widths[i] = Math.max(widths[i], Ansi.width(row.cells().get(i)));
      }
    }
    int room = columns;
    for (int width : widths) {
      room -= width + GAP.length();
    }
    for (Row row : rows) {
      int width = Ansi.width(row.name());
      if (!row.cells().isEmpty() && width <= room) {
        names = Math.max(names, width);
      }
    }
    List<String> lines = new ArrayList<>();
    for (Row row : rows) {
      String name = row.name();
      if (!row.cells().isEmpty() && Ansi.width(name) > names) {
        // The values follow on the next line, in their columns.
        lines.add(name);
        name = "";
      }
      StringBuilder line = new StringBuilder(name);
      if (!row.cells().isEmpty()) {
        line.append(" ".repeat(names - Ansi.width(name)));
      }
      for (int i = 0; i < row.cells().size(); i++) {
        String cell = row.cells().get(i);
        line.append(GAP).append(cell).append(" ".repeat(widths[i] - Ansi.width(cell)));
      }
      lines.add(line.toString().stripTrailing());
    }
    return lines;
  }
}

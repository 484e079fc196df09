package io.clusterapi.clusterctl.tree;

import io.clusterapi.text.TerminalText;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Turns tree nodes into aligned lines. */
final class TreeLayout {
  private static final List<String> HEADING =
      List.of(
          "NAME",
          "REPLICAS",
          "AVAILABLE",
          "READY",
          "UP TO DATE",
          "STATUS",
          "REASON",
          "SINCE",
          "MESSAGE");
  static final String BRANCH = "├─";
  static final String LAST_BRANCH = "└─";
  static final String PIPE = "│ ";
  static final String SPACE = "  ";
  // Conditions are indented further than children, so that they do not look like objects.
  private static final String CONDITION_INDENT = " ".repeat(10);
  private static final int MESSAGE_WIDTH = 100;

  private final boolean color;
  private final ConditionText text;
  private final List<List<String>> rows = new ArrayList<>();

  private TreeLayout(boolean color, Instant now) {
    this.color = color;
    this.text = new ConditionText(color, now);
  }

  static List<String> lines(TreeNode root, boolean color, Instant now) {
    TreeLayout layout = new TreeLayout(color, now);
    layout.rows.add(HEADING);
    layout.add(root, "", "");
    return align(layout.rows);
  }

  /**
   * Aligns cells to lines: columns are as wide as their widest cell, with two spaces between them.
   */
  static List<String> align(List<List<String>> cells) {
    List<List<String>> rows =
        cells.stream().map(row -> row.stream().map(TerminalText::escapeCell).toList()).toList();
    int[] widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
    for (List<String> row : rows) {
      for (int i = 0; i < row.size(); i++) {
        widths[i] = Math.max(widths[i], Ansi.width(row.get(i)));
      }
    }
    List<String> lines = new ArrayList<>();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < row.size(); i++) {
        line.append(row.get(i)).append(" ".repeat(widths[i] - Ansi.width(row.get(i)) + 2));
      }
      lines.add(line.toString().stripTrailing());
    }
    return lines;
  }

  private void add(TreeNode node, String prefix, String below) {
    boolean conditionsBelow = !node.conditions().isEmpty();
    String label =
        node.deleting()
            ? Ansi.RED.paint("!! DELETED !!", color) + " " + node.label()
            : node.label();
    String pipe = node.children().isEmpty() ? SPACE : PIPE;
    // The lines below already show the object's own condition.
    List<String> texts = conditionsBelow ? List.of("", "", "") : state(node);
    List<String> message = conditionsBelow ? List.of("") : paragraph(node.message());
    row(
        prefix,
        label,
        node.counters(),
        texts,
        message,
        below + (node.children().isEmpty() ? "" : PIPE));
    for (int i = 0; i < node.conditions().size(); i++) {
      boolean last = i == node.conditions().size() - 1;
      Condition condition = node.conditions().get(i);
      String indent = below + pipe + CONDITION_INDENT;
      row(
          indent + (last ? LAST_BRANCH : BRANCH),
          Ansi.CYAN.paint(condition.getType(), color),
          TreeNode.Counters.NONE,
          state(condition, ConditionFilter.NEGATIVE.contains(condition.getType())),
          paragraph(condition.getMessage()),
          indent + (last ? "" : PIPE));
    }
    for (int i = 0; i < node.children().size(); i++) {
      boolean last = i == node.children().size() - 1;
      add(
          node.children().get(i),
          below + (last ? LAST_BRANCH : BRANCH),
          below + (last ? SPACE : PIPE));
    }
  }

  private void row(
      String prefix,
      String label,
      TreeNode.Counters counters,
      List<String> state,
      List<String> message,
      String continuation) {
    rows.add(
        List.of(
            Ansi.GRAY.paint(prefix, color) + label,
            counters.replicas(),
            counters.available(),
            counters.ready(),
            counters.upToDate(),
            state.get(0),
            state.get(1),
            state.get(2),
            message.getFirst()));
    for (String line : message.subList(1, message.size())) {
      rows.add(
          List.of(
              Ansi.GRAY.paint(continuation.stripTrailing(), color),
              "",
              "",
              "",
              "",
              "",
              "",
              "",
              line));
    }
  }

  private List<String> state(TreeNode node) {
    return node.condition().map(condition -> state(condition, false)).orElse(List.of("", "", ""));
  }

  private List<String> state(Condition condition, boolean negative) {
    return List.of(
        text.status(condition, negative),
        ConditionText.reason(condition, negative),
        text.since(condition));
  }

  private static List<String> paragraph(String message) {
    return ConditionText.paragraph(message, MESSAGE_WIDTH);
  }
}

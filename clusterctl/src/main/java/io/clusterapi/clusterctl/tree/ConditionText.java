package io.clusterapi.clusterctl.tree;

import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.text.ControlCharacters;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The texts of a condition in the tree.
 *
 * @param color whether the status is coloured
 * @param now the time from which ages are computed
 */
record ConditionText(boolean color, Instant now) {

  /** Whether the status is the wanted one: True, or False for a negative condition. */
  static boolean isGood(Condition condition, boolean negative) {
    return (negative ? Conditions.FALSE : Conditions.TRUE).equals(condition.getStatus());
  }

  String status(Condition condition, boolean negative) {
    Ansi paint =
        Conditions.UNKNOWN.equals(condition.getStatus())
            ? Ansi.YELLOW
            : isGood(condition, negative) ? Ansi.GREEN : Ansi.RED;
    return paint.paint(condition.getStatus(), color);
  }

  // Conditions with a severity, as in the v1beta1 contract, have no reason while everything is
  // fine.
  static String reason(Condition condition, boolean negative) {
    boolean none = Conditions.NO_REASON_REPORTED.equals(condition.getReason());
    return condition.getReason() == null || (none && isGood(condition, negative))
        ? ""
        : condition.getReason();
  }

  String since(Condition condition) {
    String time = condition.getLastTransitionTime();
    if (time == null || time.isBlank()) {
      return "";
    }
    try {
      return Ages.of(Duration.between(Instant.parse(time), now));
    } catch (DateTimeException _) {
      return "";
    }
  }

  /** Wraps text between words at the given width. A wrapped bullet is indented. */
  static List<String> paragraph(String text, int columns) {
    List<String> lines = new ArrayList<>();
    for (String source : ControlCharacters.escapeInLines(text).split("\n", -1)) {
      String stripped = source.stripLeading();
      String margin = source.substring(0, source.length() - stripped.length());
      String hanging = stripped.startsWith("* ") ? margin + "  " : margin;
      StringBuilder line = new StringBuilder(margin);
      boolean empty = true;
      for (String word : stripped.split("\\s+")) {
        if (!empty && line.length() + 1 + word.length() > columns) {
          lines.add(line.toString());
          line = new StringBuilder(hanging);
          empty = true;
        }
        line.append(empty ? "" : " ").append(word);
        empty = false;
      }
      lines.add(line.toString().stripTrailing());
    }
    return lines;
  }
}

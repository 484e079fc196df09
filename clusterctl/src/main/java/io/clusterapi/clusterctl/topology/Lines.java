package io.clusterapi.clusterctl.topology;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Indented lines of 80 columns. */
public final class Lines {
  private static final int WIDTH = 80;
  private static final int LONGEST_VALUE = 64;
  private static final int CONTEXT = 20;

  private final List<String> lines = new ArrayList<>();

  /** Adds a text. It is broken at spaces, and goes on further to the right. */
  public void add(int indent, String text) {
    String rest = " ".repeat(indent) + text;
    while (rest.length() > WIDTH) {
      int space = rest.lastIndexOf(' ', WIDTH);
      int end = space > indent + 2 ? space : WIDTH;
      lines.add(rest.substring(0, end).stripTrailing());
      rest = " ".repeat(indent + 2) + rest.substring(end).stripLeading();
    }
    lines.add(rest);
  }

  /** Adds lines that must not be broken, such as a table or a command. */
  public void addWhole(int indent, List<String> whole) {
    whole.forEach(line -> lines.add(" ".repeat(indent) + line));
  }

  public List<String> all() {
    return List.copyOf(lines);
  }

  /** A value on one line. Of a long one, the part in which it begins to differ from another. */
  static String value(JsonNode value, JsonNode other) {
    String text = value.isMissingNode() ? "(none)" : value.toString();
    if (text.length() <= LONGEST_VALUE) {
      return text;
    }
    int from =
        Math.max(0, Arrays.mismatch(text.toCharArray(), other.toString().toCharArray()) - CONTEXT);
    int to = Math.min(text.length(), from + LONGEST_VALUE);
    return (from > 0 ? "..." : "") + text.substring(from, to) + (to < text.length() ? "..." : "");
  }
}

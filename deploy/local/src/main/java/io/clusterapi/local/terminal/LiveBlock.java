package io.clusterapi.local.terminal;

import io.clusterapi.text.TerminalText;
import java.util.ArrayList;
import java.util.List;

/** A block of lines that is redrawn in place, for terminals that support it. */
public final class LiveBlock {
  private static final String ESCAPE = "\u001b[";

  private final Terminal terminal;
  private int drawn;

  public LiveBlock(Terminal terminal) {
    this.terminal = terminal;
  }

  /**
   * Replaces the lines drawn before, and cuts them to the terminal's width. If there are more lines
   * than rows, it shows the last line and the number of omitted ones, since lines that left the
   * screen could not be replaced.
   */
  public synchronized void draw(List<String> lines) {
    List<String> shown = fitting(lines, Math.max(3, terminal.rows() - 1));
    StringBuilder text = new StringBuilder();
    toTop(text);
    for (String line : shown) {
      text.append(ESCAPE).append("2K").append(render(line)).append('\n');
    }
    for (int left = shown.size(); left < drawn; left++) {
      text.append(ESCAPE).append("2K\n");
    }
    if (shown.size() < drawn) {
      text.append(ESCAPE).append(drawn - shown.size()).append('A');
    }
    drawn = shown.size();
    print(text);
  }

  /** Draws all lines for the last time, cut to the terminal's width. */
  public synchronized void finish(List<String> lines) {
    StringBuilder text = new StringBuilder();
    toTop(text);
    text.append(ESCAPE).append('J');
    lines.forEach(line -> text.append(render(line)).append('\n'));
    drawn = 0;
    print(text);
  }

  private String render(String line) {
    return fit(TerminalText.renderLine(line), terminal.columns());
  }

  private void toTop(StringBuilder text) {
    if (drawn > 0) {
      text.append(ESCAPE).append(drawn).append('A');
    }
  }

  private void print(StringBuilder text) {
    terminal.out().print(text);
    terminal.out().flush();
  }

  private static List<String> fitting(List<String> lines, int rows) {
    if (lines.size() <= rows) {
      return lines;
    }
    List<String> kept = new ArrayList<>(lines.subList(0, rows - 2));
    kept.add("  (%d more lines)".formatted(lines.size() - rows + 1));
    kept.add(lines.getLast());
    return kept;
  }

  /** The line cut to this number of visible characters; colour codes do not count. */
  static String fit(String line, int columns) {
    StringBuilder kept = new StringBuilder();
    int visible = 0;
    for (int at = 0; at < line.length(); at++) {
      char character = line.charAt(at);
      if (character == '\u001b') {
        int end = line.indexOf('m', at);
        kept.append(line, at, end + 1);
        at = end;
      } else if (visible < columns) {
        kept.append(character);
        visible++;
      }
    }
    return kept.toString();
  }
}

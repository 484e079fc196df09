package io.clusterapi.local.terminal;

import io.clusterapi.text.TerminalText;
import java.io.PrintStream;
import java.util.Map;

/**
 * The output of a command.
 *
 * @param out the stream
 * @param live whether lines can be redrawn: true for a terminal, false for a file or pipe
 * @param color whether colours may be used
 * @param columns width of a line
 * @param rows height of the screen
 */
public record Terminal(PrintStream out, boolean live, boolean color, int columns, int rows) {
  /** System property with which the start script tells that the output is a terminal. */
  public static final String LIVE = "capi.terminal";

  /** Standard output of this process; {@code NO_COLOR} and {@code TERM=dumb} are respected. */
  public static Terminal ofProcess(Map<String, String> environment) {
    boolean dumb = "dumb".equals(environment.getOrDefault("TERM", "dumb"));
    boolean live = Boolean.getBoolean(LIVE) && !dumb;
    boolean color = live && environment.getOrDefault("NO_COLOR", "").isEmpty();
    return new Terminal(
        System.out,
        live,
        color,
        Integer.getInteger("capi.columns", 80),
        Integer.getInteger("capi.rows", 24));
  }

  /** Prints a line for people, with its control characters escaped. */
  public void line(String text) {
    out.println(TerminalText.render(text));
  }

  /** Prints JSON, YAML, a script or a path exactly. */
  public void data(String text) {
    out.println(text);
  }

  /** As {@link #line}, on the standard error. */
  public static void error(String text) {
    System.err.println(TerminalText.render(text));
  }

  /** Prints a text in lines of the terminal's width, broken between words and indented. */
  public void paragraph(String text, int indent) {
    String margin = " ".repeat(indent);
    StringBuilder line = new StringBuilder(margin);
    for (String word : text.split("\\s+")) {
      if (line.length() > indent && line.length() + 1 + word.length() > columns) {
        line(line.toString());
        line = new StringBuilder(margin);
      }
      line.append(line.length() > indent ? " " : "").append(word);
    }
    line(line.toString());
  }

  /** The text in green, where colours are used. */
  public String good(String text) {
    return paint("32", text);
  }

  /** The text in red, where colours are used. */
  public String bad(String text) {
    return paint("31", text);
  }

  /** The text in a lighter shade, where colours are used. */
  public String faint(String text) {
    return paint("2", text);
  }

  private String paint(String code, String text) {
    return color ? TerminalText.paint(code, text) : text;
  }
}

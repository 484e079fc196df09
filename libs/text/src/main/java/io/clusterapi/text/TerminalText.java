package io.clusterapi.text;

import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Text for a terminal, in which only our own colors act. A value may contain the same color codes,
 * so ours carry a random number until they are printed.
 */
public final class TerminalText {
  private static final String START = "\u001b[";
  private static final String OWN_START =
      START + Long.toUnsignedString(ThreadLocalRandom.current().nextLong()) + ";";
  private static final Pattern OWN_CODE = Pattern.compile(Pattern.quote(OWN_START) + "(\\d+m)");

  private TerminalText() {}

  /**
   * The text in a color, which {@link #render} makes visible.
   *
   * @param code an SGR parameter, such as 31 for red
   */
  public static String paint(String code, String text) {
    return OWN_START + code + "m" + text + OWN_START + "0m";
  }

  /** Escapes a table cell before its width is measured. Its colors stay. */
  public static String escapeCell(String text) {
    return convert(text, ControlCharacters::escape, OWN_START);
  }

  /** The characters to print. Line feeds and tabs stay. */
  public static String render(String text) {
    return convert(
        text.replace(System.lineSeparator(), "\n"), ControlCharacters::escapeInLines, START);
  }

  /** The characters to print as exactly one line. */
  public static String renderLine(String text) {
    return convert(text, ControlCharacters::escape, START);
  }

  private static String convert(String text, UnaryOperator<String> escape, String codeStart) {
    StringBuilder converted = new StringBuilder();
    Matcher code = OWN_CODE.matcher(text);
    int done = 0;
    while (code.find()) {
      converted.append(escape.apply(text.substring(done, code.start())));
      converted.append(codeStart).append(code.group(1));
      done = code.end();
    }
    return converted.append(escape.apply(text.substring(done))).toString();
  }
}

package io.clusterapi.text;

/**
 * Replaces control characters with their JSON escapes. This includes the Unicode characters that
 * break lines or reorder text. Escaping twice changes nothing more.
 */
public final class ControlCharacters {
  private ControlCharacters() {}

  /** For a table cell, a header or a log entry: the result is one line. */
  public static String escape(String text) {
    return replace(text, false);
  }

  /** For a message, which keeps its line feeds and tabs. */
  public static String escapeInLines(String text) {
    return replace(text, true);
  }

  private static String replace(String text, boolean keepsLayout) {
    StringBuilder escaped = new StringBuilder(0);
    int copied = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (isControl(c) && !(keepsLayout && (c == '\n' || c == '\t'))) {
        escaped.append(text, copied, i).append(spell(c));
        copied = i + 1;
      }
    }
    return copied == 0 ? text : escaped.append(text, copied, text.length()).toString();
  }

  private static boolean isControl(char c) {
    return Character.isISOControl(c)
        || (c >= 0x2028 && c <= 0x202e)
        || (c >= 0x2066 && c <= 0x2069);
  }

  private static String spell(char c) {
    return switch (c) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> "\\u%04x".formatted((int) c);
    };
  }
}

package io.clusterapi.model.redaction;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the values in refusals of Kubernetes' form: {@code spec.a: Invalid value: "b": must be c}.
 * Such text comes from other services, from API servers, and from conditions of older releases.
 */
final class QuotedValues {
  /** The words before a value, if JSON or a value of Go follows them. A rule in words stays. */
  private static final Pattern BEFORE_VALUE =
      Pattern.compile(
          "(?:(?:Invalid|Unsupported|Duplicate) value: |stored is )"
              + "(?=[\"{\\[]|[\\w.*\\[\\]]{1,80}+[{(]|-?\\d[\\w.+-]{0,80}+(?:[:,;\\]\\n]|$))");

  /** A refusal cuts a longer value after this many characters, and adds three dots. */
  private static final int CUT_AT = 120;

  private static final String DOTS = "...";

  private QuotedValues() {}

  static String hide(String text) {
    return hide(text, "");
  }

  /**
   * @param known a value stays if it is part of this text
   */
  static String hide(String text, String known) {
    if (!text.contains(" value: ") && !text.contains("stored is ")) {
      return text;
    }
    StringBuilder shown = new StringBuilder();
    Matcher words = BEFORE_VALUE.matcher(text);
    int end = 0;
    while (words.find(end)) {
      shown.append(text, end, words.end());
      end = findEnd(text, words.end());
      String value = text.substring(words.end(), end);
      boolean isKnown = known.contains(value.substring(0, Math.min(value.length(), CUT_AT)));
      shown.append(isKnown ? value : TextRedaction.HIDDEN);
    }
    return shown.append(text, end, text.length()).toString();
  }

  /** The end of the value that begins here; the end of the text if the value is never closed. */
  private static int findEnd(String text, int start) {
    int depth = 0;
    boolean quoted = false;
    boolean escaped = false;
    for (int i = start; i < text.length(); i++) {
      char next = text.charAt(i);
      if (i == start + CUT_AT && text.startsWith(DOTS, i)) {
        return i + DOTS.length();
      } else if (escaped) {
        escaped = false;
      } else if (quoted) {
        escaped = next == '\\';
        quoted = next != '"';
      } else if (next == '"') {
        quoted = true;
      } else if ("{[(".indexOf(next) >= 0) {
        depth++;
      } else if (depth > 0 && "}])".indexOf(next) >= 0) {
        depth--;
      } else if (depth == 0 && ":,;]) \n".indexOf(next) >= 0) {
        return i;
      }
    }
    return text.length();
  }
}

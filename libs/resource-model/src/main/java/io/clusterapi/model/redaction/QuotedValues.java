package io.clusterapi.model.redaction;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the values in refusals of Kubernetes' form: {@code spec.a: Invalid value: "b": must be c}.
 * Such text comes from other services, from API servers, and from conditions of older releases.
 */
public final class QuotedValues {
  /**
   * Marks a stored value in a response. This is a wire format, so do not reword it: released builds
   * have stored and sent it, and their gateways redact by it during a rolling upgrade.
   */
  private static final String STORED = "stored is ";

  /** The words before a value, if JSON or a value of Go follows them. A rule in words stays. */
  private static final Pattern BEFORE_VALUE =
      Pattern.compile(
          "(?:(?:Invalid|Unsupported|Duplicate) value: |(?<stored>"
              + STORED
              + "))"
              + "(?=[\"{\\[]|[\\w.*\\[\\]]{1,80}+[{(]|-?\\d[\\w.+-]{0,80}+(?:[:,;\\]\\n]|$))");

  /** A longer submitted value is cut here, and gets three dots. A stored value is never cut. */
  private static final int CUT_AT = 120;

  private static final String DOTS = "...";

  private QuotedValues() {}

  /** Quotes a stored value so that redaction finds it, whatever the rest of the message says. */
  public static String markStored(JsonNode value) {
    return STORED + (value.isMissingNode() ? "nothing" : value);
  }

  static String hide(String text) {
    return hide(text, "");
  }

  /**
   * @param known a value stays if it is part of this text
   */
  static String hide(String text, String known) {
    if (!text.contains(" value: ") && !text.contains(STORED)) {
      return text;
    }
    StringBuilder shown = new StringBuilder();
    Matcher words = BEFORE_VALUE.matcher(text);
    int end = 0;
    while (words.find(end)) {
      shown.append(text, end, words.end());
      boolean mayBeCut = words.group("stored") == null;
      end = findEnd(text, words.end(), mayBeCut);
      String value = text.substring(words.end(), end);
      boolean isCut = mayBeCut && value.startsWith(DOTS, CUT_AT);
      boolean isKnown = known.contains(isCut ? value.substring(0, CUT_AT) : value);
      shown.append(isKnown ? value : TextRedaction.HIDDEN);
    }
    return shown.append(text, end, text.length()).toString();
  }

  /** The end of the value that begins here; the end of the text if the value is never closed. */
  private static int findEnd(String text, int start, boolean mayBeCut) {
    int depth = 0;
    boolean quoted = false;
    boolean escaped = false;
    for (int i = start; i < text.length(); i++) {
      char next = text.charAt(i);
      if (mayBeCut && i == start + CUT_AT && text.startsWith(DOTS, i)) {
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

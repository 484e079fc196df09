package io.clusterapi.topology.limit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rejects the regular expressions that RE2/J would compile forever. It does so if it has to ignore
 * the case of a character from U+1C80 to U+1C88, which its Unicode tables lack
 * (https://github.com/google/re2j/issues/168).
 */
final class CaseFolding {
  private static final int FIRST_UNKNOWN = 0x1C80;
  private static final int LAST_UNKNOWN = 0x1C88;

  /** The library does not fold a range that includes both of these characters. */
  private static final int FIRST_FOLDED = 'A';

  private static final int LAST_FOLDED = 0x1044F;

  private static final Pattern FLAGS = Pattern.compile("\\(\\?([imsU]*)(?:-([imsU]*))?([:)])");
  private static final String CHARACTER =
      "\\\\x\\{\\p{XDigit}+}|\\\\x\\p{XDigit}{2}|\\\\[0-7]{1,3}|\\\\.|.";

  /** A named class, or a character with the optional end of its range. */
  private static final Pattern ITEM =
      Pattern.compile(
          "(?s)\\\\[pP](?:\\{[^}]*}|.)|\\\\[dDsSwW]|\\[:\\^?[a-z]+:]|(%s)(?:-(%s))?"
              .formatted(CHARACTER, CHARACTER));

  private final String expression;
  private final Deque<Boolean> afterGroups = new ArrayDeque<>();
  private boolean ignoresCase;

  CaseFolding(String expression) {
    this.expression = expression;
  }

  /** Reads the next token of the expression, which starts at the given index. */
  void read(String token, int start) {
    if (token.equals("(")) {
      openGroup(start);
    } else if (token.equals(")")) {
      ignoresCase = afterGroups.isEmpty() ? ignoresCase : afterGroups.pop();
    } else if (ignoresCase && token.startsWith("\\Q")) {
      token.codePoints().forEach(character -> requireFoldable(character, character));
    } else if (ignoresCase && token.length() > 2 && token.startsWith("[")) {
      checkItems(token.substring(token.startsWith("[^") ? 2 : 1, token.length() - 1));
    } else if (ignoresCase) {
      checkItems(token);
    }
  }

  private void openGroup(int start) {
    boolean before = ignoresCase;
    Matcher flags = FLAGS.matcher(expression).region(start, expression.length());
    if (!flags.lookingAt()) {
      afterGroups.push(before);
      return;
    }
    boolean cleared = flags.group(2) != null && flags.group(2).contains("i");
    ignoresCase = !cleared && (before || flags.group(1).contains("i"));
    // (?i) applies to the rest of the enclosing group, and (?i:...) only to its own content.
    afterGroups.push(flags.group(3).equals(")") ? ignoresCase : before);
  }

  private static void checkItems(String items) {
    for (Matcher item = ITEM.matcher(items); item.find(); ) {
      if (item.group(1) != null) {
        int first = codePoint(item.group(1));
        requireFoldable(first, item.group(2) == null ? first : codePoint(item.group(2)));
      }
    }
  }

  private static int codePoint(String character) {
    if (character.matches("\\\\x(\\{0*\\p{XDigit}{1,6}}|\\p{XDigit}{2})")) {
      return Integer.parseInt(character.replaceAll("[\\\\x{}]", ""), 16);
    }
    if (character.matches("\\\\[0-7]+")) {
      return Integer.parseInt(character.substring(1), 8);
    }
    // The exact value of a control character does not matter here.
    return character.matches("\\\\[afnrtv]") ? 0 : character.codePointBefore(character.length());
  }

  private static void requireFoldable(int first, int last) {
    if (first <= LAST_UNKNOWN
        && last >= FIRST_UNKNOWN
        && (first > FIRST_FOLDED || last < LAST_FOLDED)) {
      throw new LimitExceeded(
          "a regular expression cannot ignore the case of the characters U+1C80 to U+1C88; leave"
              + " them out, or match them inside (?-i:...)");
    }
  }
}

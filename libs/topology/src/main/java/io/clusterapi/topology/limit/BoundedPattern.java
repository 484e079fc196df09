package io.clusterapi.topology.limit;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A regular expression in Go's syntax whose compilation and matching count against a {@link
 * Budget}. The library copies a group for each repetition and has no limit for nested repetitions.
 */
public final class BoundedPattern {
  private static final int MAX_SIZE = 20_000;
  private static final int MAX_DEPTH = 100;

  /** One token: quoted text, an escape, a class, a counted repetition or a single character. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)\\\\Q.*?(?:\\\\E|$)|\\\\[pPx]\\{\\^?\\w*}|\\\\.|\\[\\^?]?(?:\\[:\\^?[a-z]+:]|\\\\.|[^]\\\\])*]|\\{(?:[0-9]{1,4},)?([0-9]{1,4}),?}|.");

  private final Pattern pattern;
  private final long size;
  private final Budget budget;

  private BoundedPattern(Pattern pattern, long size, Budget budget) {
    this.pattern = pattern;
    this.size = size;
    this.budget = budget;
  }

  /**
   * @throws com.google.re2j.PatternSyntaxException if the text is no regular expression
   */
  public static BoundedPattern compile(String expression, Budget budget) {
    long size = spendOnCompilation(expression, budget);
    return new BoundedPattern(Pattern.compile(expression), size, budget);
  }

  /** Counts the compilation of an expression. Returns its size with all repetitions written out. */
  public static long spendOnCompilation(String expression, Budget budget) {
    requireSmall(expression.length(), 0);
    budget.spend(2L * Budget.STEP * expression.length());
    Deque<Long> groupStarts = new ArrayDeque<>();
    long size = 0;
    long lastAtom = 0;
    for (Matcher token = TOKEN.matcher(expression); token.find(); ) {
      if (token.group(1) != null) {
        long copies = Math.max(1, Long.parseLong(token.group(1)));
        size += lastAtom * (copies - 1);
        lastAtom *= copies;
      } else if (token.group().equals("(")) {
        groupStarts.push(size++);
      } else if (token.group().equals(")") && !groupStarts.isEmpty()) {
        lastAtom = size - groupStarts.pop();
      } else {
        lastAtom = token.group().startsWith("\\Q") ? token.group().length() : 1;
        size += lastAtom;
      }
      requireSmall(size, groupStarts.size());
    }
    budget.spend(Budget.STEP * size);
    return size;
  }

  private static void requireSmall(long size, int depth) {
    if (size > MAX_SIZE || depth > MAX_DEPTH) {
      throw new LimitExceeded(
          ("a regular expression is too large: the limits are %d characters (after expanding"
                  + " repetitions) and %d nested groups")
              .formatted(MAX_SIZE, MAX_DEPTH));
    }
  }

  /** A matcher that counts each character that it reads. */
  public Matcher matcher(String text) {
    return pattern.matcher(new CountedText(text));
  }

  private final class CountedText implements CharSequence {
    private final String text;

    CountedText(String text) {
      this.text = text;
    }

    @Override
    public char charAt(int index) {
      budget.spend(Budget.NODE + 2 * size);
      return text.charAt(index);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.substring(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}

package io.clusterapi.model.manifest;

import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A no-break space where YAML needs a space. Line and column count from 1. */
record NoBreakSpace(int line, int column) {
  private static final Pattern MISPLACED = Pattern.compile("(?:^[ -]*+|[:\"'|>\\]}] *+)\u00A0");

  /**
   * Looks in the line of a syntax error, and in the line with content before it. The parser takes
   * the character for text, so it often fails one line late.
   */
  static Optional<NoBreakSpace> findNear(String text, int errorLine) {
    Optional<NoBreakSpace> before = Optional.empty();
    Iterator<String> lines = text.lines().iterator();
    for (int number = 1; number <= errorLine && lines.hasNext(); number++) {
      String line = lines.next();
      if (line.isBlank()
          || line.strip().startsWith("#")
          || (number == errorLine && before.isPresent())) {
        continue;
      }
      Matcher found = MISPLACED.matcher(line);
      before = found.find() ? Optional.of(new NoBreakSpace(number, found.end())) : Optional.empty();
    }
    return before;
  }
}

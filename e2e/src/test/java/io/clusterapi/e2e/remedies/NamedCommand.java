package io.clusterapi.e2e.remedies;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command in a message.
 *
 * @param words what follows the program, up to the end of the clause
 * @param announced whether the words before it say that a command follows
 */
record NamedCommand(String program, List<String> words, boolean announced) {
  private static final Pattern START =
      Pattern.compile("(?<![\\w/.'-]|complete -c )(clusterctl|kubectl|\\./capi) (?=[a-z-])");
  private static final Pattern END =
      Pattern.compile("[.,;:](\\s|$)|[\n\"`)|>]|</| {2}| &&| (clusterctl|kubectl|\\./capi) ");
  private static final Pattern ANNOUNCEMENT =
      Pattern.compile("(?is).*(\\b(run|see|use|with):? |<code>)");

  static List<NamedCommand> in(String text) {
    List<NamedCommand> found = new ArrayList<>();
    for (Matcher start = START.matcher(text); start.find(); ) {
      String rest = text.substring(start.end());
      Matcher end = END.matcher(rest);
      String clause = end.find() ? rest.substring(0, end.start()) : rest;
      found.add(
          new NamedCommand(
              start.group(1),
              List.of(clause.strip().split(" ")),
              ANNOUNCEMENT.matcher(text.substring(0, start.start())).matches()));
    }
    return found;
  }

  /** The options without their values, as far as the command goes. */
  List<String> options() {
    return words.stream()
        .takeWhile(word -> !word.matches("--|and|or|as|if|to|in|then|but|instead"))
        .filter(word -> word.matches("--?[a-zA-Z].*"))
        .map(word -> word.replaceFirst("(=|%).*", ""))
        .toList();
  }

  @Override
  public String toString() {
    return program + " " + String.join(" ", words);
  }
}

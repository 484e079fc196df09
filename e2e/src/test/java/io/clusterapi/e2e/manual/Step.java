package io.clusterapi.e2e.manual;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One step of a procedure in the manual.
 *
 * @param place its page and line
 * @param number 0 for a command outside a numbered list
 * @param commands the lines of its {@code sh} blocks
 * @param shown the lines of its {@code text} blocks; three dots stand for any text
 * @param exitCode 0, unless the step says that its command ends with another
 */
public record Step(
    String place, int number, List<String> commands, List<String> shown, int exitCode) {
  private static final String QUESTION = "Type the cluster's name to begin: ";

  /** The step in a case that the page describes elsewhere. */
  public Step endingWith(int code) {
    return new Step(place, number, commands, shown, code);
  }

  Step edited(UnaryOperator<String> edit) {
    return new Step(
        place,
        number,
        commands.stream().map(edit).toList(),
        shown.stream().map(edit).toList(),
        exitCode);
  }

  /** What the page tells the user to answer to the command's question. */
  String answer() {
    return shown.stream()
        .filter(line -> line.startsWith(QUESTION))
        .map(line -> line.substring(QUESTION.length()) + "\n")
        .collect(joining());
  }

  /** The first shown line that the output lacks, or has in another order. */
  public Optional<String> findMissing(String output) {
    int from = 0;
    for (String line : shown) {
      Matcher found = pattern(line).matcher(output);
      if (!found.find(from)) {
        return Optional.of(line);
      }
      from = found.end();
    }
    return Optional.empty();
  }

  /** Any white space fits any other, since columns grow and long lines wrap. */
  private static Pattern pattern(String line) {
    String text =
        Arrays.stream(line.strip().split(" *\\.\\.\\. *", -1))
            .map(part ->
                Arrays.stream(part.split(" +")).map(Pattern::quote).collect(joining("\\s+")))
            .collect(joining(".*"));
    return Pattern.compile("(?m)^ *" + text + " *$");
  }
}

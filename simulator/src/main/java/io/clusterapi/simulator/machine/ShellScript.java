package io.clusterapi.simulator.machine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The parts of a shell script, as {@link ShellParser} finds them. */
final class ShellScript {
  /** Where {@code >&2} leads. */
  static final String ERRORS = "/dev/stderr";

  private ShellScript() {}

  /** When a command runs, by how the one before it ended. */
  enum Join {
    ALWAYS,
    ON_SUCCESS,
    ON_FAILURE
  }

  /** A command in a list. */
  record Step(Join join, Command command) {}

  sealed interface Command {}

  /**
   * Assignments, and a program or function with its arguments.
   *
   * @param input the file it reads
   * @param output the file its output goes to
   */
  record Simple(List<Word> words, Optional<Word> input, Optional<Word> output, boolean append)
      implements Command {}

  record Pipe(Command from, Command to) implements Command {}

  record Negation(Command command) implements Command {}

  record If(List<Step> condition, List<Step> then, List<Step> otherwise) implements Command {}

  /** {@code until} or {@code while}. */
  record Loop(boolean until, List<Step> condition, List<Step> body) implements Command {}

  record Definition(String function, List<Step> body) implements Command {}

  /** A piece of a word. */
  sealed interface Piece {}

  record Text(String text) implements Piece {}

  /**
   * @param required whether an empty value ends the script, as in <code>${name:?}</code>
   */
  record Variable(String name, boolean required) implements Piece {}

  /** {@code $((name + amount))}. */
  record Sum(String name, long amount) implements Piece {}

  /** {@code $(commands)}. */
  record Substitution(List<Step> steps) implements Piece {}

  /** A word of a command. Its value is never split into several words. */
  record Word(List<Piece> pieces) {
    /** The value of a word of a simple script, which has only text and variables. */
    String expand(Map<String, String> variables) {
      return pieces.stream()
          .map(piece ->
              switch (piece) {
                case Text(String text) -> text;
                case Variable variable -> variables.getOrDefault(variable.name(), "");
                case Sum _, Substitution _ ->
                    throw new IllegalStateException("not a word of a simple script");
              })
          .collect(Collectors.joining());
    }
  }

  /** Thrown for a script with more than the parser was asked to read. */
  static final class NotUnderstood extends Exception {
    private static final long serialVersionUID = 1L;

    NotUnderstood(String what) {
      super(what, null, false, false);
    }
  }

  /**
   * Reads {@link Simple} commands joined by {@code &&}, {@code ||}, {@code ;} and line ends, with
   * quotes, variables and redirected output.
   */
  static List<Step> parseSimple(String script) throws NotUnderstood {
    return new ShellParser(script, false).script();
  }

  /** Also reads the other commands and pieces of this class. */
  static List<Step> parseCompound(String script) throws NotUnderstood {
    return new ShellParser(script, true).script();
  }
}

package io.clusterapi.simulator.machine;

import io.clusterapi.simulator.machine.ShellScript.Command;
import io.clusterapi.simulator.machine.ShellScript.Definition;
import io.clusterapi.simulator.machine.ShellScript.If;
import io.clusterapi.simulator.machine.ShellScript.Join;
import io.clusterapi.simulator.machine.ShellScript.Loop;
import io.clusterapi.simulator.machine.ShellScript.Negation;
import io.clusterapi.simulator.machine.ShellScript.NotUnderstood;
import io.clusterapi.simulator.machine.ShellScript.Piece;
import io.clusterapi.simulator.machine.ShellScript.Pipe;
import io.clusterapi.simulator.machine.ShellScript.Simple;
import io.clusterapi.simulator.machine.ShellScript.Step;
import io.clusterapi.simulator.machine.ShellScript.Substitution;
import io.clusterapi.simulator.machine.ShellScript.Sum;
import io.clusterapi.simulator.machine.ShellScript.Text;
import io.clusterapi.simulator.machine.ShellScript.Variable;
import io.clusterapi.simulator.machine.ShellScript.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads one {@link ShellScript}. */
final class ShellParser {
  private static final Set<String> KEYWORDS =
      Set.of("if", "for", "while", "until", "case", "function", "{", "select", "do", "then");
  private static final Pattern BARE_WORD = Pattern.compile("\\)|[^\\s;&|<>()]*");
  private static final Pattern BLANKS = Pattern.compile("(?:[^\\S\\n]++|\\\\\\n|#[^\\n]*+)*+");
  private static final Pattern FUNCTION = Pattern.compile("(\\w+) *\\(\\)\\s*\\{");
  private static final Pattern NAMED = Pattern.compile("\\$([A-Za-z_]\\w*)");
  private static final Pattern BRACED = Pattern.compile("\\$\\{(\\w*)(:\\?)?}");
  private static final Pattern ARGUMENT = Pattern.compile("\\$([0-9@])");
  private static final Pattern SUM = Pattern.compile("\\$\\(\\((\\w+) *\\+ *(\\d{1,9})\\)\\)");

  private final String text;
  private final boolean compound;
  private int at;
  private int openSubstitutions;

  /**
   * @param compound whether the script may have more than simple commands
   */
  ShellParser(String text, boolean compound) {
    this.text = text;
    this.compound = compound;
  }

  List<Step> script() throws NotUnderstood {
    return stepsBefore();
  }

  /** The commands up to one of these words, or to the end of the text if there is none. */
  private List<Step> stepsBefore(String... ends) throws NotUnderstood {
    List<Step> steps = new ArrayList<>();
    Join join = Join.ALWAYS;
    for (take(BLANKS); at < text.length(); take(BLANKS)) {
      if (List.of(ends).contains(nextWord())) {
        return steps;
      }
      if (take(";")) {
        join = Join.ALWAYS;
      } else if (!take("\n")) {
        steps.add(new Step(join, pipeline()));
        join = take("&&") ? Join.ON_SUCCESS : take("||") ? Join.ON_FAILURE : Join.ALWAYS;
      }
    }
    if (ends.length > 0) {
      throw new NotUnderstood("a command without '" + ends[0] + "'");
    }
    return steps;
  }

  private List<Step> stepsThrough(String end) throws NotUnderstood {
    List<Step> steps = stepsBefore(end);
    take(end);
    return steps;
  }

  private Command pipeline() throws NotUnderstood {
    if (compound && take("! ")) {
      return new Negation(pipeline());
    }
    Command command = command();
    for (take(BLANKS); peek(0) == '|' && peek(1) != '|'; take(BLANKS)) {
      requireCompound("a pipe");
      at++;
      do {
        take(BLANKS);
      } while (take("\n"));
      command = new Pipe(command, command());
    }
    return command;
  }

  private Command command() throws NotUnderstood {
    take(BLANKS);
    Optional<MatchResult> function = take(FUNCTION);
    if (function.isPresent()) {
      requireCompound("a function");
      return new Definition(function.get().group(1), stepsThrough("}"));
    }
    String first = nextWord();
    if (!KEYWORDS.contains(first)) {
      return simple();
    }
    requireCompound("'" + first + "'");
    take(first);
    return switch (first) {
      case "if" -> conditional();
      case "until", "while" ->
          new Loop(first.equals("until"), stepsThrough("do"), stepsThrough("done"));
      default -> throw new NotUnderstood("'" + first + "'");
    };
  }

  private If conditional() throws NotUnderstood {
    List<Step> condition = stepsThrough("then");
    List<Step> then = stepsBefore("fi", "else");
    take("else");
    return new If(condition, then, stepsThrough("fi"));
  }

  private Simple simple() throws NotUnderstood {
    int start = at;
    List<Word> words = new ArrayList<>();
    Optional<Word> input = Optional.empty();
    Optional<Word> output = Optional.empty();
    boolean append = false;
    for (take(BLANKS); !endsCommand(); take(BLANKS)) {
      char c = peek(0);
      if (c == '&' && peek(1) != '>') {
        throw new NotUnderstood("a background command");
      } else if (c == '(' || c == ')') {
        throw new NotUnderstood("a subshell");
      } else if (take("<<")) {
        throw new NotUnderstood("a here-document");
      } else if (take("<")) {
        requireCompound("input from a file");
        input = Optional.of(target());
      } else if (c == '>' || c == '&' || (Character.isDigit(c) && peek(1) == '>')) {
        at = text.indexOf('>', at) + 1;
        boolean appends = take(">");
        Word file = target();
        // Errors always go to the console.
        if (c != '2') {
          output = Optional.of(file);
          append = appends;
        }
      } else {
        words.add(word());
      }
    }
    if (at == start) {
      throw new NotUnderstood("an operator without a command");
    }
    return new Simple(words, input, output, append);
  }

  private boolean endsCommand() {
    return at >= text.length()
        || "\n;|".indexOf(peek(0)) >= 0
        || text.startsWith("&&", at)
        || (peek(0) == ')' && openSubstitutions > 0);
  }

  private Word target() throws NotUnderstood {
    if (take("&")) {
      word();
      return new Word(List.of(new Text(ShellScript.ERRORS)));
    }
    take(BLANKS);
    return word();
  }

  private Word word() throws NotUnderstood {
    List<Piece> pieces = new ArrayList<>();
    StringBuilder literal = new StringBuilder();
    boolean quoted = false;
    while (at < text.length()) {
      char c = text.charAt(at);
      Optional<Piece> expansion = c == '$' ? expansion() : Optional.empty();
      if (expansion.isPresent()) {
        if (literal.length() > 0) {
          pieces.add(new Text(literal.toString()));
          literal.setLength(0);
        }
        pieces.add(expansion.get());
      } else if (c == '\'' && !quoted) {
        int end = text.indexOf('\'', at + 1);
        if (end < 0) {
          throw new NotUnderstood("an unterminated quote");
        }
        literal.append(text, at + 1, end);
        at = end + 1;
      } else if (c == '"') {
        quoted = !quoted;
        at++;
      } else if (c == '\\' && at + 1 < text.length()) {
        if (peek(1) != '\n') {
          literal.append(peek(1));
        }
        at += 2;
      } else if (c == '`') {
        throw new NotUnderstood("a command substitution");
      } else if (!quoted && " \t\n\r\f\u000B;&|<>()".indexOf(c) >= 0) {
        break;
      } else {
        literal.append(c);
        at++;
      }
    }
    if (quoted) {
      throw new NotUnderstood("an unterminated quote");
    }
    if (literal.length() > 0 || pieces.isEmpty()) {
      pieces.add(new Text(literal.toString()));
    }
    return new Word(pieces);
  }

  /** What the dollar sign here begins; empty if it stands for itself. */
  private Optional<Piece> expansion() throws NotUnderstood {
    if (peek(1) == '(') {
      requireCompound("a command substitution");
      return Optional.of(peek(2) == '(' ? sum() : substitution());
    }
    if (peek(1) == '{') {
      MatchResult braced =
          take(BRACED)
              .filter(found -> compound || found.group(2) == null)
              .orElseThrow(() -> new NotUnderstood("a parameter expansion"));
      return Optional.of(new Variable(braced.group(1), braced.group(2) != null));
    }
    return take(NAMED)
        .or(() -> compound ? take(ARGUMENT) : Optional.empty())
        .map(found -> new Variable(found.group(1), false));
  }

  private Piece sum() throws NotUnderstood {
    MatchResult sum = take(SUM).orElseThrow(() -> new NotUnderstood("this arithmetic"));
    return new Sum(sum.group(1), Long.parseLong(sum.group(2)));
  }

  private Piece substitution() throws NotUnderstood {
    take("$(");
    openSubstitutions++;
    List<Step> steps = stepsThrough(")");
    openSubstitutions--;
    return new Substitution(steps);
  }

  private void requireCompound(String what) throws NotUnderstood {
    if (!compound) {
      throw new NotUnderstood(what);
    }
  }

  private char peek(int ahead) {
    return at + ahead < text.length() ? text.charAt(at + ahead) : '\0';
  }

  private String nextWord() {
    return look(BARE_WORD).map(MatchResult::group).orElse("");
  }

  private Optional<MatchResult> look(Pattern pattern) {
    Matcher matcher = pattern.matcher(text).region(at, text.length());
    return matcher.lookingAt() ? Optional.of(matcher) : Optional.empty();
  }

  private Optional<MatchResult> take(Pattern pattern) {
    Optional<MatchResult> found = look(pattern);
    found.ifPresent(match -> at = match.end());
    return found;
  }

  private boolean take(String wanted) {
    boolean found = text.startsWith(wanted, at);
    at += found ? wanted.length() : 0;
    return found;
  }
}

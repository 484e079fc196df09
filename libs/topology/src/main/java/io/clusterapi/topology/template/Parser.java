package io.clusterapi.topology.template;

import io.clusterapi.topology.template.Lexer.Kind;
import io.clusterapi.topology.template.Lexer.Token;
import io.clusterapi.topology.template.Node.Command;
import io.clusterapi.topology.template.Node.Pipe;
import io.clusterapi.topology.template.Node.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the tokens of a template. */
final class Parser {
  private static final Set<String> ENDS = Set.of("end", "else");

  /** Deeper than people write; the evaluation is recursive. */
  private static final int DEEPEST = 200;

  private final List<Token> tokens;
  private final Map<String, List<Node>> defined;
  private int at;
  private int depth;
  private int loops;

  private Parser(List<Token> tokens, Map<String, List<Node>> defined) {
    this.defined = defined;
    this.tokens = tokens;
  }

  /**
   * @param defined receives the templates that the text names
   */
  static List<Node> parse(String text, Map<String, List<Node>> defined) {
    Parser parser = new Parser(Lexer.tokens(text), defined);
    List<Node> nodes = parser.nodes();
    if (parser.at < parser.tokens.size()) {
      throw new TemplateFailure(
          parser.peek().line(),
          "{{ " + parser.tokens.get(parser.at + 1).text() + " }} ends nothing");
    }
    return nodes;
  }

  /** Up to the end, or to an action that ends or divides a block. */
  private List<Node> nodes() {
    List<Node> nodes = new ArrayList<>();
    while (at < tokens.size()) {
      Token token = tokens.get(at);
      if (token.kind() == Kind.TEXT) {
        nodes.add(new Node.Text(token.text()));
        at++;
      } else if (tokens.get(at + 1).kind() == Kind.WORD
          && ENDS.contains(tokens.get(at + 1).text())) {
        return nodes;
      } else {
        at++;
        nodes.add(action());
      }
    }
    return nodes;
  }

  private Node action() {
    Token first = peek();
    if (first.kind() == Kind.WORD) {
      switch (first.text()) {
        case "if", "with", "range":
          at++;
          return block(first);
        case "define", "template", "block":
          at++;
          return named(first);
        case "break", "continue":
          if (loops == 0) {
            throw new TemplateFailure(first.line(), first.text() + " is outside of a range");
          }
          at++;
          close(first);
          return first.isWord("break") ? new Node.Break() : new Node.Continue();
        default:
          break;
      }
    }
    Pipe pipe = pipe();
    close(first);
    return new Node.Write(pipe);
  }

  private Node named(Token keyword) {
    Token name = next();
    int line = keyword.line();
    if (name.kind() != Kind.STRING) {
      throw new TemplateFailure(line, keyword.text() + " wants a name in quotes");
    }
    Command nothing = new Command(line, List.of(new Value.Literal(null)));
    Pipe value = peek().kind() == Kind.CLOSE ? new Pipe(line, "", false, List.of(nothing)) : pipe();
    close(keyword);
    if (!keyword.isWord("template")) {
      deeper(keyword);
      defined.put(name.text(), nodes());
      if (!otherwise(keyword).isEmpty()) {
        throw new TemplateFailure(line, keyword.text() + " takes no {{ else }}");
      }
      depth--;
    }
    return keyword.isWord("define") ? new Node.Text("") : new Node.Include(name.text(), value);
  }

  private Node block(Token keyword) {
    deeper(keyword);
    String index = "";
    String element = "";
    Pipe pipe;
    if (keyword.text().equals("range") && peek().kind() == Kind.VARIABLE) {
      int start = at;
      String one = next().text();
      String two = "";
      if (peek().is(",")) {
        at++;
        two = next().text();
      }
      if (peek().is(":=")) {
        at++;
        index = two.isEmpty() ? "" : one;
        element = two.isEmpty() ? one : two;
      } else {
        at = start;
      }
    }
    pipe = pipe();
    close(keyword);
    int outer = loops;
    loops += keyword.isWord("range") ? 1 : 0;
    List<Node> then = nodes();
    loops = outer;
    List<Node> otherwise = otherwise(keyword);
    depth--;
    return switch (keyword.text()) {
      case "if" -> new Node.If(pipe, then, otherwise);
      case "with" -> new Node.With(pipe, then, otherwise);
      default -> new Node.Range(index, element, pipe, then, otherwise);
    };
  }

  private List<Node> otherwise(Token keyword) {
    if (at >= tokens.size()) {
      throw new TemplateFailure(keyword.line(), "{{ " + keyword.text() + " }} has no {{ end }}");
    }
    at++;
    Token word = next();
    if (word.text().equals("end")) {
      close(word);
      return List.of();
    }
    if (peek().isWord("if") || peek().isWord("with")) {
      // "else if" is an if within the else that shares its end.
      return List.of(block(next()));
    }
    close(word);
    List<Node> nodes = nodes();
    if (at >= tokens.size() || !tokens.get(at + 1).isWord("end")) {
      throw new TemplateFailure(word.line(), "{{ else }} has no {{ end }}");
    }
    at += 2;
    close(word);
    return nodes;
  }

  private void deeper(Token where) {
    if (++depth > DEEPEST) {
      throw new TemplateFailure(where.line(), "is nested deeper than " + DEEPEST + " levels");
    }
  }

  private Pipe pipe() {
    Token first = peek();
    String variable = "";
    boolean declares = false;
    if (first.kind() == Kind.VARIABLE
        && (tokens.get(at + 1).is(":=") || tokens.get(at + 1).is("="))) {
      variable = first.text();
      declares = tokens.get(at + 1).is(":=");
      at += 2;
    }
    List<Command> commands = new ArrayList<>();
    commands.add(command());
    while (peek().is("|")) {
      at++;
      commands.add(command());
    }
    return new Pipe(first.line(), variable, declares, commands);
  }

  private Command command() {
    int line = peek().line();
    List<Value> values = new ArrayList<>();
    while (peek().kind() != Kind.CLOSE && !peek().is("|") && !peek().is(")")) {
      values.add(value());
    }
    if (values.isEmpty()) {
      throw new TemplateFailure(line, "a value or function is missing");
    }
    return new Command(line, values);
  }

  private Value value() {
    Token token = next();
    return switch (token.kind()) {
      case STRING -> new Value.Literal(token.text());
      case NUMBER -> new Value.Literal(number(token));
      case DOT -> new Value.Path(".", List.of());
      case FIELD -> {
        List<String> fields = new ArrayList<>(List.of(token.text()));
        fields.addAll(fields());
        yield new Value.Path(".", fields);
      }
      case VARIABLE -> new Value.Path(token.text(), fields());
      case WORD ->
          switch (token.text()) {
            case "true" -> new Value.Literal(true);
            case "false" -> new Value.Literal(false);
            case "nil" -> new Value.Literal(null);
            default -> new Value.Function(Functions.known(token.text(), token.line()));
          };
      case SIGN -> {
        if (!token.is("(")) {
          throw new TemplateFailure(token.line(), "'" + token.text() + "' has no meaning here");
        }
        deeper(token);
        Pipe inner = pipe();
        if (!next().is(")")) {
          throw new TemplateFailure(token.line(), "'(' is not closed");
        }
        depth--;
        yield new Value.Inner(inner, fields());
      }
      default -> throw new TemplateFailure(token.line(), "a value is missing");
    };
  }

  /** Fields without a space before them belong to the value before. */
  private List<String> fields() {
    List<String> fields = new ArrayList<>();
    while (peek().kind() == Kind.FIELD && !peek().spaced()) {
      fields.add(next().text());
    }
    return fields;
  }

  private static Object number(Token token) {
    try {
      return Values.number(token.text());
    } catch (NumberFormatException e) {
      throw new TemplateFailure(token.line(), token.text() + " is not a number");
    }
  }

  private void close(Token action) {
    if (next().kind() != Kind.CLOSE) {
      throw new TemplateFailure(action.line(), "something is left over before }}");
    }
  }

  private Token peek() {
    return tokens.get(at);
  }

  private Token next() {
    return tokens.get(at++);
  }
}

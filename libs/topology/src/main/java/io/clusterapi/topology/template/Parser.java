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

/** Builds the nodes of a template from its tokens. */
final class Parser {
  private static final Set<String> ENDS = Set.of("end", "else");

  /** Limits the recursion of the evaluation. Real templates are far less deep. */
  private static final int MAX_DEPTH = 200;

  private final List<Token> tokens;
  private final boolean plain;
  private final Map<String, List<Node>> defined;
  private int at;
  private int depth;
  private int loops;

  private Parser(List<Token> tokens, Map<String, List<Node>> defined, boolean plain) {
    this.plain = plain;
    this.defined = defined;
    this.tokens = tokens;
  }

  /**
   * @param defined receives the templates that the text names
   */
  static List<Node> parse(String text, Map<String, List<Node>> defined, boolean plain) {
    Parser parser = new Parser(Lexer.tokens(text), defined, plain);
    List<Node> nodes = parser.readNodes();
    if (parser.at < parser.tokens.size()) {
      throw new TemplateFailure(
          parser.peek().line(),
          "{{ " + parser.tokens.get(parser.at + 1).text() + " }} has no matching block");
    }
    return nodes;
  }

  /** Reads nodes up to the end of the text, or up to an action that ends or divides a block. */
  private List<Node> readNodes() {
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
        nodes.add(readAction());
      }
    }
    return nodes;
  }

  private Node readAction() {
    Token first = peek();
    if (first.kind() == Kind.WORD) {
      switch (first.text()) {
        case "if", "with", "range":
          at++;
          return readBlock(first);
        case "define", "template", "block":
          at++;
          return readNamedTemplate(first);
        case "break", "continue":
          if (loops == 0) {
            throw new TemplateFailure(first.line(), first.text() + " is outside of a range");
          }
          at++;
          expectClose(first);
          return first.isWord("break") ? new Node.Break() : new Node.Continue();
        default:
          break;
      }
    }
    Pipe pipe = readPipe();
    expectClose(first);
    return new Node.Write(pipe);
  }

  private Node readNamedTemplate(Token keyword) {
    Token name = next();
    int line = keyword.line();
    if (name.kind() != Kind.STRING) {
      throw new TemplateFailure(line, keyword.text() + " expects a name in quotes");
    }
    Command nothing = new Command(line, List.of(new Value.Literal(null)));
    Pipe value =
        peek().kind() == Kind.CLOSE ? new Pipe(line, "", false, List.of(nothing)) : readPipe();
    expectClose(keyword);
    if (!keyword.isWord("template")) {
      descend(keyword);
      defined.put(name.text(), readNodes());
      if (!readElse(keyword).isEmpty()) {
        throw new TemplateFailure(line, keyword.text() + " does not allow {{ else }}");
      }
      depth--;
    }
    return keyword.isWord("define") ? new Node.Text("") : new Node.Include(name.text(), value);
  }

  private Node readBlock(Token keyword) {
    descend(keyword);
    String index = "";
    String element = "";
    Pipe pipe;
    if (keyword.text().equals("range") && peek().kind() == Kind.VARIABLE) {
      int start = at;
      String first = next().text();
      String second = "";
      if (peek().is(",")) {
        at++;
        if (peek().kind() == Kind.CLOSE) {
          throw new TemplateFailure(
              keyword.line(),
              "range expects a second variable after the comma, as in range $i, $item := .list");
        }
        second = next().text();
      }
      if (peek().is(":=")) {
        at++;
        index = second.isEmpty() ? "" : first;
        element = second.isEmpty() ? first : second;
      } else {
        at = start;
      }
    }
    pipe = readPipe();
    expectClose(keyword);
    int outer = loops;
    loops += keyword.isWord("range") ? 1 : 0;
    List<Node> then = readNodes();
    loops = outer;
    List<Node> otherwise = readElse(keyword);
    depth--;
    return switch (keyword.text()) {
      case "if" -> new Node.If(pipe, then, otherwise);
      case "with" -> new Node.With(pipe, then, otherwise);
      default -> new Node.Range(index, element, pipe, then, otherwise);
    };
  }

  private List<Node> readElse(Token keyword) {
    if (at >= tokens.size()) {
      throw new TemplateFailure(keyword.line(), "{{ " + keyword.text() + " }} has no {{ end }}");
    }
    at++;
    Token word = next();
    if (word.text().equals("end")) {
      expectClose(word);
      return List.of();
    }
    if (peek().isWord("if") || peek().isWord("with")) {
      // "else if" is an if inside the else. Both share one end.
      return List.of(readBlock(next()));
    }
    expectClose(word);
    List<Node> nodes = readNodes();
    if (at >= tokens.size() || !tokens.get(at + 1).isWord("end")) {
      throw new TemplateFailure(word.line(), "{{ else }} has no {{ end }}");
    }
    at += 2;
    expectClose(word);
    return nodes;
  }

  private void descend(Token where) {
    if (++depth > MAX_DEPTH) {
      throw new TemplateFailure(where.line(), "is nested deeper than " + MAX_DEPTH + " levels");
    }
  }

  private Pipe readPipe() {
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
    commands.add(readCommand());
    while (peek().is("|")) {
      at++;
      commands.add(readCommand());
    }
    return new Pipe(first.line(), variable, declares, commands);
  }

  private Command readCommand() {
    int line = peek().line();
    List<Value> values = new ArrayList<>();
    while (peek().kind() != Kind.CLOSE && !peek().is("|") && !peek().is(")")) {
      values.add(readValue());
    }
    if (values.isEmpty()) {
      throw new TemplateFailure(line, "a value or function is missing");
    }
    return new Command(line, values);
  }

  private Value readValue() {
    Token token = next();
    return switch (token.kind()) {
      case STRING -> new Value.Literal(token.text());
      case NUMBER -> new Value.Literal(number(token));
      case DOT -> new Value.Path(".", List.of());
      case FIELD -> {
        List<String> fields = new ArrayList<>(List.of(token.text()));
        fields.addAll(readFields());
        yield new Value.Path(".", fields);
      }
      case VARIABLE -> new Value.Path(token.text(), readFields());
      case WORD ->
          switch (token.text()) {
            case "true" -> new Value.Literal(true);
            case "false" -> new Value.Literal(false);
            case "nil" -> new Value.Literal(null);
            default ->
                new Value.Function(Functions.requireKnown(token.text(), token.line(), plain));
          };
      case SIGN -> {
        if (!token.is("(")) {
          throw new TemplateFailure(token.line(), "'" + token.text() + "' is unexpected here");
        }
        descend(token);
        Pipe inner = readPipe();
        if (!next().is(")")) {
          throw new TemplateFailure(token.line(), "'(' is not closed");
        }
        depth--;
        yield new Value.Inner(inner, readFields());
      }
      default -> throw new TemplateFailure(token.line(), "a value is missing");
    };
  }

  /** A field without a space before it belongs to the preceding value. */
  private List<String> readFields() {
    List<String> fields = new ArrayList<>();
    while (peek().kind() == Kind.FIELD && !peek().spaced()) {
      fields.add(next().text());
    }
    return fields;
  }

  private static Object number(Token token) {
    try {
      return Values.number(token.text());
    } catch (NumberFormatException _) {
      throw new TemplateFailure(token.line(), token.text() + " is not a number");
    }
  }

  private void expectClose(Token action) {
    if (next().kind() != Kind.CLOSE) {
      throw new TemplateFailure(action.line(), "unexpected text before }}");
    }
  }

  private Token peek() {
    return tokens.get(at);
  }

  private Token next() {
    return tokens.get(at++);
  }
}

package io.clusterapi.topology.template;

import java.util.ArrayList;
import java.util.List;

/** Splits a template into text and actions, and an action into tokens. */
final class Lexer {
  enum Kind {
    /** Text between actions. */
    TEXT,
    /** Begins and ends an action. */
    OPEN,
    CLOSE,
    WORD,
    /** {@code .name}, without the dot. */
    FIELD,
    DOT,
    /** {@code $name}, with the dollar. */
    VARIABLE,
    STRING,
    NUMBER,
    /** One of {@code | ( ) , := =}. */
    SIGN
  }

  /**
   * @param spaced whether a space precedes the token: {@code .a.b} is one value, {@code .a .b} are
   *     two
   */
  record Token(Kind kind, String text, int line, boolean spaced) {
    boolean is(String sign) {
      return kind == Kind.SIGN && text.equals(sign);
    }

    boolean isWord(String word) {
      return kind == Kind.WORD && text.equals(word);
    }
  }

  private final String text;
  private final List<Token> tokens = new ArrayList<>();
  private int at;
  private int line = 1;
  private boolean trimNext;

  private Lexer(String text) {
    this.text = text;
  }

  static List<Token> tokens(String text) {
    Lexer lexer = new Lexer(text);
    lexer.run();
    return lexer.tokens;
  }

  private void run() {
    while (at < text.length()) {
      int open = text.indexOf("{{", at);
      if (open < 0) {
        readText(text.substring(at), false);
        return;
      }
      boolean trims = text.startsWith("{{-", open) && isSpace(open + 3);
      readText(text.substring(at, open), trims);
      at = open + (trims ? 3 : 2);
      if (!skipComment()) {
        readAction();
      }
    }
  }

  private void readText(String part, boolean trimEnd) {
    String shown = trimNext ? part.stripLeading() : part;
    shown = trimEnd ? shown.stripTrailing() : shown;
    trimNext = false;
    if (!shown.isEmpty()) {
      tokens.add(new Token(Kind.TEXT, shown, line, false));
    }
    line += (int) part.chars().filter(c -> c == '\n').count();
  }

  private boolean isSpace(int index) {
    return index < text.length() && Character.isWhitespace(text.charAt(index));
  }

  private boolean skipComment() {
    int start = at;
    while (isSpace(start)) {
      start++;
    }
    if (!text.startsWith("/*", start)) {
      return false;
    }
    int end = text.indexOf("*/", start);
    int close = end < 0 ? -1 : text.indexOf("}}", end);
    if (close < 0 || !text.substring(end + 2, close).strip().matches("-?")) {
      throw new TemplateFailure(line, "a comment must end with */}}");
    }
    trimNext = text.substring(end + 2, close).strip().equals("-");
    line += (int) text.substring(at, close).chars().filter(c -> c == '\n').count();
    at = close + 2;
    return true;
  }

  private void readAction() {
    int begin = line;
    tokens.add(new Token(Kind.OPEN, "{{", line, false));
    boolean spaced = false;
    while (true) {
      if (at >= text.length()) {
        throw new TemplateFailure(begin, "the action {{ is not closed");
      }
      if (isSpace(at)) {
        if (text.charAt(at) == '\n') {
          line++;
        }
        at++;
        spaced = true;
        if (text.startsWith("-}}", at)) {
          at += 3;
          trimNext = true;
          tokens.add(new Token(Kind.CLOSE, "}}", line, true));
          return;
        }
        continue;
      }
      if (text.startsWith("}}", at)) {
        at += 2;
        tokens.add(new Token(Kind.CLOSE, "}}", line, spaced));
        return;
      }
      readToken(spaced);
      spaced = false;
    }
  }

  private void readToken(boolean spaced) {
    char c = text.charAt(at);
    int start = at;
    if (c == '"') {
      add(Kind.STRING, readQuoted(), spaced);
    } else if (c == '\'' && text.startsWith("'", at + 2)) {
      add(Kind.NUMBER, Integer.toString(text.charAt(at + 1)), spaced);
      at += 3;
    } else if (c == '`') {
      int end = text.indexOf('`', at + 1);
      if (end < 0) {
        throw new TemplateFailure(line, "a raw string has no closing backquote (`)");
      }
      add(Kind.STRING, text.substring(at + 1, end), spaced);
      line += (int) text.substring(at, end).chars().filter(character -> character == '\n').count();
      at = end + 1;
    } else if (c == '.' && at + 1 < text.length() && isName(text.charAt(at + 1), true)) {
      at++;
      add(Kind.FIELD, readName(), spaced);
    } else if (c == '.' && !(at + 1 < text.length() && Character.isDigit(text.charAt(at + 1)))) {
      at++;
      add(Kind.DOT, ".", spaced);
    } else if (c == '$') {
      at++;
      add(Kind.VARIABLE, "$" + readName(), spaced);
    } else if (isName(c, true)) {
      add(Kind.WORD, readName(), spaced);
    } else if (Character.isDigit(c) || c == '.' || c == '-' || c == '+') {
      at++;
      while (at < text.length()
          && (Character.isLetterOrDigit(text.charAt(at))
              || text.charAt(at) == '.'
              || text.charAt(at) == '_'
              || ("+-".indexOf(text.charAt(at)) >= 0
                  && "eE".indexOf(text.charAt(at - 1)) >= 0
                  && !text.startsWith("0x", start)))) {
        at++;
      }
      add(Kind.NUMBER, text.substring(start, at), spaced);
    } else if (text.startsWith(":=", at)) {
      at += 2;
      add(Kind.SIGN, ":=", spaced);
    } else if ("|(),=".indexOf(c) >= 0) {
      at++;
      add(Kind.SIGN, String.valueOf(c), spaced);
    } else {
      throw new TemplateFailure(
          line, "the character '" + c + "' is not allowed in a template action");
    }
  }

  private void add(Kind kind, String value, boolean spaced) {
    tokens.add(new Token(kind, value, line, spaced));
  }

  private static boolean isName(char c, boolean first) {
    return c == '_' || Character.isLetter(c) || (!first && Character.isDigit(c));
  }

  private String readName() {
    int start = at;
    while (at < text.length() && isName(text.charAt(at), at == start)) {
      at++;
    }
    return text.substring(start, at);
  }

  private String readQuoted() {
    StringBuilder value = new StringBuilder();
    at++;
    while (at < text.length() && text.charAt(at) != '"' && text.charAt(at) != '\n') {
      char c = text.charAt(at++);
      if (c != '\\' || at >= text.length()) {
        value.append(c);
        continue;
      }
      char escaped = text.charAt(at++);
      switch (escaped) {
        case 'n' -> value.append('\n');
        case 't' -> value.append('\t');
        case 'r' -> value.append('\r');
        case '\\', '"', '\'' -> value.append(escaped);
        case 'x' -> value.appendCodePoint(readHexadecimal(2));
        case 'u' -> value.appendCodePoint(readHexadecimal(4));
        default ->
            throw new TemplateFailure(
                line, "\\" + escaped + " is not a valid escape in a quoted string");
      }
    }
    if (at >= text.length() || text.charAt(at) != '"') {
      throw new TemplateFailure(line, "a quoted string is not closed");
    }
    at++;
    return value.toString();
  }

  private int readHexadecimal(int digits) {
    String code = text.substring(at, Math.min(text.length(), at + digits));
    if (!code.matches("[0-9a-fA-F]{" + digits + "}")) {
      throw new TemplateFailure(
          line, "the escape sequence in a quoted string needs " + digits + " hexadecimal digits");
    }
    at += digits;
    return Integer.parseInt(code, 16);
  }
}

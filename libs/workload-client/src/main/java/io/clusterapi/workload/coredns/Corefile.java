package io.clusterapi.workload.coredns;

import java.util.ArrayList;
import java.util.List;

/** Reads and writes the configuration of CoreDNS. Comments are not preserved. */
final class Corefile {
  private static final String INDENT = "    ";

  private final List<Token> tokens;
  private int next;

  private record Token(String text, int line, boolean quoted) {
    boolean is(String brace) {
      return !quoted && text.equals(brace);
    }
  }

  private Corefile(List<Token> tokens) {
    this.tokens = tokens;
  }

  /**
   * @throws CorefileException when braces or quotes do not match
   */
  static List<Directive> read(String text) {
    Corefile file = new Corefile(tokens(text));
    List<Directive> servers = file.block(0);
    if (file.next < file.tokens.size()) {
      throw new CorefileException(
          "line "
              + file.tokens.get(file.next).line()
              + " of the Corefile has an unmatched closing brace");
    }
    return servers;
  }

  private List<Directive> block(int depth) {
    List<Directive> directives = new ArrayList<>();
    while (next < tokens.size() && !tokens.get(next).is("}")) {
      Token first = tokens.get(next);
      List<String> words = new ArrayList<>();
      List<Directive> block = List.of();
      int line = first.line();
      while (next < tokens.size()
          && tokens.get(next).line() == line
          && !tokens.get(next).is("{")
          && !tokens.get(next).is("}")) {
        words.add(tokens.get(next++).text());
        // A server's addresses may go on in the next line after a comma.
        if (depth == 0 && words.getLast().endsWith(",") && next < tokens.size()) {
          line = tokens.get(next).line();
        }
      }
      if (next < tokens.size() && tokens.get(next).line() == line && tokens.get(next).is("{")) {
        next++;
        block = block(depth + 1);
        if (next == tokens.size()) {
          throw new CorefileException(
              "the block that starts on line " + first.line() + " of the Corefile is not closed");
        }
        next++;
      }
      if (words.isEmpty()) {
        throw new CorefileException(
            "line " + first.line() + " of the Corefile begins with a brace");
      }
      directives.add(new Directive(words, block));
    }
    return directives;
  }

  private static List<Token> tokens(String text) {
    List<Token> tokens = new ArrayList<>();
    int line = 1;
    int at = 0;
    while (at < text.length()) {
      char first = text.charAt(at);
      if (Character.isWhitespace(first)) {
        line += first == '\n' ? 1 : 0;
        at++;
      } else if (first == '#') {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
      } else if (first == '"') {
        StringBuilder word = new StringBuilder();
        int began = line;
        for (at++; at < text.length() && text.charAt(at) != '"'; at++) {
          if (text.startsWith("\\\"", at)) {
            at++;
          }
          line += text.charAt(at) == '\n' ? 1 : 0;
          word.append(text.charAt(at));
        }
        if (at == text.length()) {
          throw new CorefileException(
              "a quote in line " + began + " of the Corefile is not closed");
        }
        at++;
        tokens.add(new Token(word.toString(), began, true));
      } else {
        int end = at;
        while (end < text.length() && !Character.isWhitespace(text.charAt(end))) {
          end++;
        }
        tokens.add(new Token(text.substring(at, end), line, false));
        at = end;
      }
    }
    return tokens;
  }

  static String write(List<Directive> servers) {
    StringBuilder text = new StringBuilder();
    for (Directive server : servers) {
      text.append(text.length() == 0 ? "" : "\n");
      write(server, "", text);
    }
    return text.toString();
  }

  private static void write(Directive directive, String indent, StringBuilder text) {
    text.append(indent)
        .append(String.join(" ", directive.words().stream().map(Corefile::quoted).toList()));
    if (!directive.block().isEmpty() || indent.isEmpty()) {
      text.append(" {\n");
      directive.block().forEach(inner -> write(inner, indent + INDENT, text));
      text.append(indent).append("}");
    }
    text.append('\n');
  }

  private static String quoted(String word) {
    boolean plain =
        !word.isEmpty()
            && word.chars().noneMatch(Character::isWhitespace)
            && !word.startsWith("#")
            && !word.startsWith("\"")
            && !word.equals("{")
            && !word.equals("}");
    return plain ? word : '"' + word.replace("\"", "\\\"") + '"';
  }
}

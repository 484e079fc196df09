package io.clusterapi.model.manifest;

import java.util.function.Supplier;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Scanner;
import org.yaml.snakeyaml.scanner.ScannerException;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.Token;

/**
 * YAML and Kubernetes allow tabs between tokens, except as the indentation of a block. SnakeYAML
 * stops at all of them, so this scanner moves it past the allowed tabs. It also adds the position
 * to the errors that SnakeYAML reports without one.
 */
final class TabSkippingScanner implements Scanner {
  /** Each stop costs an exception. */
  private static final int MAX_STOPS = 20_000;

  private final String text;
  private final StreamReader reader;
  private final Scanner scanner;
  private int openBrackets;
  private int stops;

  /** The last stop, in code points and in chars. */
  private int stopIndex;

  private int stopOffset;

  TabSkippingScanner(String text, LoaderOptions options) {
    this.text = text;
    this.reader = new TextReader(text);
    this.scanner = new ScannerImpl(reader, options);
  }

  @Override
  public boolean checkToken(Token.ID... choices) {
    return withPosition(() -> scan(() -> scanner.checkToken(choices)));
  }

  @Override
  public Token peekToken() {
    return withPosition(() -> scan(scanner::peekToken));
  }

  @Override
  public Token getToken() {
    Token token = scanner.getToken();
    openBrackets +=
        switch (token.getTokenId()) {
          case FlowMappingStart, FlowSequenceStart -> 1;
          case FlowMappingEnd, FlowSequenceEnd -> -1;
          default -> 0;
        };
    return token;
  }

  @Override
  public void resetDocumentIndex() {
    scanner.resetDocumentIndex();
  }

  private <T> T scan(Supplier<T> step) {
    while (true) {
      try {
        return step.get();
      } catch (ScannerException stop) {
        if (reader.peek() != '\t'
            || !"while scanning for the next token".equals(stop.getContext())
            || ++stops > MAX_STOPS) {
          throw stop;
        }
        if (reader.getIndex() > stopIndex) {
          // A second try first delivers the queued tokens, which may open a bracket.
          stopOffset = text.offsetByCodePoints(stopOffset, reader.getIndex() - stopIndex);
          stopIndex = reader.getIndex();
        } else if (openBrackets == 0 && isIndentation()) {
          throw stop;
        } else {
          skipBlanks();
        }
      }
    }
  }

  private <T> T withPosition(Supplier<T> step) {
    try {
      return step.get();
    } catch (NumberFormatException _) {
      throw new ScannerException(
          "while scanning an escape sequence in a double-quoted scalar",
          null,
          "expected the hexadecimal code of a character (write \\\\ for a backslash)",
          reader.getMark());
    } catch (ReaderException e) {
      throw new ScannerException(
          "while looking for control characters",
          null,
          "found U+%04X (remove it, or write it as an escape sequence in double quotes)"
              .formatted(e.getCodePoint()),
          markFirstUnprintable());
    }
  }

  /** The reader checks characters ahead of its own position. */
  private Mark markFirstUnprintable() {
    int count = (int) text.codePoints().takeWhile(StreamReader::isPrintable).count();
    StreamReader before =
        new StreamReader(text.substring(0, text.offsetByCodePoints(0, count)) + " ");
    // One step at a time, because the reader buffers all characters of a step.
    for (int i = 0; i < count; i++) {
      before.forward();
    }
    return before.getMark();
  }

  private boolean isIndentation() {
    int before = stopOffset - 1;
    while (before >= 0 && text.charAt(before) == ' ') {
      before--;
    }
    return before < 0 || "\n\r\u0085\u2028\u2029".indexOf(text.charAt(before)) >= 0;
  }

  private void skipBlanks() {
    while (reader.peek() == '\t' || reader.peek() == ' ') {
      reader.forward();
    }
  }
}

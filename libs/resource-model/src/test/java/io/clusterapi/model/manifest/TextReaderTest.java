package io.clusterapi.model.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.ScalarToken;
import org.yaml.snakeyaml.tokens.Token;

class TextReaderTest {
  private static final List<String> PARTS =
      List.of(
          "a", "b: ", "- ", " ", "  ", "\n", "\r\n", "\r", "\u0085", "\uFEFF", "😀", "\"", "'", "[",
          "]", "{", "}", ", ", "|\n  ", ">-\n ", "# ", "\n---\n", "&x ", "*x", "!t ", "\\n", "\t");

  @Test
  void theScannerFindsTheSameTokensAndErrorsAsWithItsOwnReader() {
    Random random = new Random(1);
    for (int i = 0; i < 3_000; i++) {
      StringBuilder built = new StringBuilder();
      random.ints(random.nextInt(20), 0, PARTS.size()).forEach(at -> built.append(PARTS.get(at)));
      String text = built.toString();

      assertThat(scan(new TextReader(text))).as(text).isEqualTo(scan(new StreamReader(text)));
    }
  }

  @Test
  void aWordOfTheLargestBodyIsRead() {
    String word = "a".repeat(Limits.DEFAULT.maxBytes());

    assertThat(scan(new TextReader(word)).get(1).endsWith(word)).isTrue();
  }

  @Test
  void aControlCharacterIsRejected() {
    assertThatThrownBy(() -> scan(new TextReader("a: b\u0007")))
        .isInstanceOf(ReaderException.class);
  }

  private static List<String> scan(StreamReader reader) {
    ScannerImpl scanner = new ScannerImpl(reader, new LoaderOptions());
    List<String> found = new ArrayList<>();
    try {
      while (scanner.checkToken()) {
        Token token = scanner.getToken();
        String value = token instanceof ScalarToken scalar ? scalar.getValue() : "";
        found.add(token.getTokenId() + place(token.getStartMark()) + value);
      }
    } catch (MarkedYAMLException e) {
      found.add(e.getProblem() + place(e.getProblemMark()));
    }
    return found;
  }

  private static String place(Mark mark) {
    return " %d:%d:%d ".formatted(mark.getIndex(), mark.getLine(), mark.getColumn());
  }
}

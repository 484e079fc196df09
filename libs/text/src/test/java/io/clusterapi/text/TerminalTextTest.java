package io.clusterapi.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TerminalTextTest {
  @Test
  void noControlCharacterSurvivesAndEscapingTwiceChangesNothing() {
    StringBuilder all = new StringBuilder();
    IntStream.range(0, 0xd800).forEach(all::appendCodePoint);

    String line = ControlCharacters.escape(all.toString());
    assertThat(line.replaceAll("[^\\p{Cc}\\p{Zl}\\p{Zp}\\x{202e}]", "")).isEmpty();
    assertThat(ControlCharacters.escape(line)).isSameAs(line);
    assertThat(TerminalText.render(all.toString()).replaceAll("\\P{Cc}", "")).isEqualTo("\t\n");
  }

  @Test
  void ordinaryTextStays() {
    String text = "├─ größe 日本 C:\\dir \"x\" " + Character.toString(0x1f600);
    assertThat(TerminalText.renderLine(text)).isEqualTo(text);
  }

  @Test
  void ourColorsActAndTheSameCodesInAValueDoNot() {
    StringWriter printed = new StringWriter();
    TerminalWriter out = TerminalWriter.of(new PrintWriter(printed));

    out.printf("%s%n", TerminalText.escapeCell(TerminalText.paint("31", "a\u001b[31m\r\n")));
    out.exact().print("\u001b");

    assertThat(printed).hasToString("\u001b[31ma\\u001b[31m\\r\\n\u001b[0m\n\u001b");
  }
}

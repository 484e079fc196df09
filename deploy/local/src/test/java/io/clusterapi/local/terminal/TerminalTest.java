package io.clusterapi.local.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminalTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final Terminal terminal =
      new Terminal(new PrintStream(printed, true, StandardCharsets.UTF_8), true, true, 80, 24);

  @Test
  void controlCharactersStayTextBesideOurColors() {
    terminal.line(terminal.bad("a\u001b[31m\r"));
    assertThat(printed.toString(StandardCharsets.UTF_8))
        .isEqualTo("\u001b[31ma\\u001b[31m\\r\u001b[0m\n");
  }

  @Test
  void aValueAddsNoLineToABlock() {
    new LiveBlock(terminal).draw(List.of(terminal.good("a\nb\u001b]0;")));
    assertThat(printed.toString(StandardCharsets.UTF_8))
        .isEqualTo("\u001b[2K\u001b[32ma\\nb\\u001b]0;\u001b[0m\n");
  }
}

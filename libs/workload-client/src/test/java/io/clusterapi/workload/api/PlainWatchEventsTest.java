package io.clusterapi.workload.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class PlainWatchEventsTest {
  @Test
  void everyEventIsOneLineOfAscii() {
    String events = "{\n\"a\": {\n\"b\": \"}\\\"ä\\\\\"\n}}{\"c\":1}\n{}";
    PlainWatchEvents.Escaper escaper = new PlainWatchEvents.Escaper();
    StringBuilder lines = new StringBuilder();
    for (byte next : events.getBytes(UTF_8)) {
      lines.append(UTF_8.decode(escaper.escape(ByteBuffer.wrap(new byte[] {next}))));
    }

    assertThat(lines.toString().lines())
        .containsExactly("{ \"a\": { \"b\": \"}\\\"\\u00e4\\\\\" }}", "{\"c\":1}", "{}");
  }
}

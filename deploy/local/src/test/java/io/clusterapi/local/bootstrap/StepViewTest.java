package io.clusterapi.local.bootstrap;

import io.clusterapi.local.Golden;
import io.clusterapi.local.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class StepViewTest {
  @Test
  void aFileGetsEveryLineAndATerminalTheLatest() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Terminal file =
        new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), false, false, 80, 24);
    try (StepView view = new StepView(file, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC))) {
      view.skip(Step.START);
      view.begin(Step.CREATE);
      view.detail("1 of 2 Machines ready");
      view.end();
      view.begin(Step.INSTALL);
      view.detail("one\ntwo\nthree\nfour\nfive");
      file.line("\n# on a terminal");
      view.lines().forEach(file::line);
    }
    Golden.check("bootstrap-steps.txt", out.toString(StandardCharsets.UTF_8));
  }
}

package io.clusterapi.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.logging.Level;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.junit.jupiter.api.Test;

class LogRedactionTest {
  @Test
  void argumentsAndCausesLoseTheirSecrets() {
    ExtLogRecord entry = entry("GET %s failed", "https://me:hunter2@example.org/a%20b");
    entry.setThrown(new IllegalStateException("no answer", new IOException("password=hunter2")));

    assertThat(written(entry))
        .startsWith("GET https://[hidden]@example.org/a%20b failed: java.lang.IllegalState")
        .contains("Caused by: java.io.IOException: password=[hidden]", "LogRedactionTest.java")
        .doesNotContain("hunter2");
  }

  @Test
  void anEntryWithoutSecretsKeepsItsException() {
    ExtLogRecord entry = entry("cluster %s waits", "default/a");
    IOException failure = new IOException("no answer");
    failure.setStackTrace(new StackTraceElement[0]);
    entry.setThrown(failure);

    assertThat(written(entry)).startsWith("cluster default/a waits");
    assertThat(entry.getThrown()).isSameAs(failure);
  }

  @Test
  void controlCharactersStayTextAndTheTraceKeepsItsLines() {
    String codes = "a\u001b[31m\r\nforged";
    ExtLogRecord entry = entry("type %s is unknown", codes);
    IllegalStateException failure = new IllegalStateException(codes, new IOException(codes));
    failure.addSuppressed(new IOException(codes, failure));
    entry.setThrown(failure);

    String text = written(entry);

    assertThat(text)
        .startsWith("type a\\u001b[31m\\r\\nforged is unknown: java.lang.IllegalStateException: a")
        .contains(
            "\n\tat io.clusterapi", "\nCaused by: java.io.IOException: a\\u001b", "Suppressed")
        .doesNotContain("\u001b", "\r", "\nforged");
    assertThat(written(entry)).as("for a second handler").isEqualTo(text);
  }

  private static ExtLogRecord entry(String format, Object... arguments) {
    ExtLogRecord entry =
        new ExtLogRecord(Level.WARNING, format, ExtLogRecord.FormatStyle.PRINTF, "");
    entry.setParameters(arguments);
    return entry;
  }

  private static String written(ExtLogRecord entry) {
    assertThat(new LogRedaction().isLoggable(entry)).isTrue();
    return new PatternFormatter("%s%e").format(entry);
  }
}

package io.clusterapi.http;

import io.clusterapi.model.redaction.TextRedaction;
import io.quarkus.logging.LoggingFilter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import org.jboss.logmanager.ExtLogRecord;

/**
 * Passes each log entry, with its exceptions, through {@link TextRedaction}. The entries of
 * libraries pass too. It is in this module because the gateway and every service have it.
 */
@LoggingFilter(name = "capi-redaction")
public final class LogRedaction implements Filter {
  @Override
  public boolean isLoggable(LogRecord record) {
    // The log manager hands its handlers no other records.
    if (record instanceof ExtLogRecord entry) {
      redact(entry);
    }
    return true;
  }

  @SuppressWarnings("deprecation") // Its replacement is a method of formatters.
  private static void redact(ExtLogRecord entry) {
    String message = String.valueOf(entry.getFormattedMessage());
    String shown = TextRedaction.redact(message);
    if (entry.getThrown() != null) {
      StringWriter trace = new StringWriter();
      entry.getThrown().printStackTrace(new PrintWriter(trace));
      String shownTrace = TextRedaction.redact(trace.toString());
      if (!shownTrace.equals(trace.toString())) {
        // The message of an exception cannot be changed, so the trace becomes text.
        shown += ": " + shownTrace.stripTrailing();
        entry.setThrown(null);
      }
    }
    if (!shown.equals(message)) {
      entry.setMessage(shown, ExtLogRecord.FormatStyle.NO_FORMAT);
      entry.setParameters(null);
    }
  }
}

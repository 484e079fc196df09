package io.clusterapi.http;

import io.clusterapi.failure.ProductFault;
import io.quarkus.logging.LoggingFilter;
import java.util.OptionalLong;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jboss.logmanager.ExtLogRecord;

/**
 * Suppresses repeated warnings and errors on the console. A handler takes only one filter, so this
 * one also applies {@link LogRedaction}.
 */
@LoggingFilter(name = "capi-rate-limit")
public final class LogRateLimit implements Filter {
  private final Filter redaction = new LogRedaction();
  private final RepeatedEntries repeated = new RepeatedEntries(System::nanoTime);

  @Override
  public boolean isLoggable(LogRecord record) {
    return (!(record instanceof ExtLogRecord entry) || admit(entry, repeated))
        && redaction.isLoggable(record);
  }

  @SuppressWarnings("deprecation") // Its replacement is a method of formatters.
  static boolean admit(ExtLogRecord entry, RepeatedEntries repeated) {
    if (entry.getLevel().intValue() < Level.WARNING.intValue()) {
      return true;
    }
    String message = entry.getFormattedMessage();
    String failure = entry.getThrown() == null ? "" : ProductFault.id(entry.getThrown());
    OptionalLong suppressed = repeated.admit(entry.getLoggerName() + failure + " " + message);
    if (suppressed.orElse(0) > 0) {
      entry.setMessage(
          "%s (similar entries suppressed: %d)".formatted(message, suppressed.getAsLong()),
          ExtLogRecord.FormatStyle.NO_FORMAT);
      entry.setParameters(null);
    }
    return suppressed.isPresent();
  }
}

package io.clusterapi.http;

import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.text.ControlCharacters;
import io.quarkus.logging.LoggingFilter;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.stream.Stream;
import org.jboss.logmanager.ExtLogRecord;

/**
 * Passes each log entry, with its exceptions, through {@link TextRedaction}, and escapes its
 * control characters. The entries of libraries pass too. It is in this module because the gateway
 * and every service have it.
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
    String shown = show(message);
    if (entry.getThrown() != null && needsCopy(entry.getThrown(), newIdentitySet())) {
      entry.setThrown(new ShownFailure(entry.getThrown(), newIdentitySet()));
    }
    if (!shown.equals(message)) {
      entry.setMessage(shown, ExtLogRecord.FormatStyle.NO_FORMAT);
      entry.setParameters(null);
    }
  }

  private static String show(String text) {
    return ControlCharacters.escape(TextRedaction.redact(text));
  }

  private static boolean needsCopy(Throwable failure, Set<Throwable> seen) {
    if (failure == null || !seen.add(failure)) {
      return false;
    }
    String text = String.valueOf(failure.toString());
    return !show(text).equals(text)
        || needsCopy(failure.getCause(), seen)
        || Stream.of(failure.getSuppressed()).anyMatch(other -> needsCopy(other, seen));
  }

  private static Set<Throwable> newIdentitySet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }

  /** The message of an exception cannot be changed. This copy prints the same stack trace. */
  private static final class ShownFailure extends Exception {
    private static final long serialVersionUID = 1L;

    ShownFailure(Throwable original, Set<Throwable> seen) {
      super(show(String.valueOf(original.toString())));
      seen.add(original);
      setStackTrace(original.getStackTrace());
      if (original.getCause() != null && !seen.contains(original.getCause())) {
        initCause(new ShownFailure(original.getCause(), seen));
      }
      for (Throwable other : original.getSuppressed()) {
        if (!seen.contains(other)) {
          addSuppressed(new ShownFailure(other, seen));
        }
      }
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // The message begins with the original's class.
    public String toString() {
      return getMessage();
    }
  }
}

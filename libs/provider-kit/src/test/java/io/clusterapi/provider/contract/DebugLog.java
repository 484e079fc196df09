package io.clusterapi.provider.contract;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.jboss.logmanager.formatters.PatternFormatter;

/** Collects what the service would log at DEBUG, before any redaction. */
final class DebugLog extends Handler implements AutoCloseable {
  private static final Pattern QUIET =
      Pattern.compile("(?m)^quarkus\\.log\\.category\\.\"(.+)\"\\.level=WARN$");

  private final Logger root = Logger.getLogger("");
  private final Map<Logger, Level> levels = new HashMap<>();
  private final List<Handler> handlers = List.of(root.getHandlers());
  private final Queue<String> entries = new ConcurrentLinkedQueue<>();

  DebugLog() {
    try {
      QUIET
          .matcher(Files.readString(Path.of("src/main/resources/application.properties")))
          .results()
          .forEach(category -> set(Logger.getLogger(category.group(1)), Level.WARNING));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    handlers.forEach(root::removeHandler);
    root.addHandler(this);
    set(root, Level.FINE);
  }

  private void set(Logger logger, Level level) {
    levels.put(logger, logger.getLevel());
    logger.setLevel(level);
  }

  /** The entries of the loggers with this prefix. */
  List<String> of(String prefix) {
    return entries.stream().filter(entry -> entry.startsWith(prefix)).toList();
  }

  @Override
  public void publish(LogRecord entry) {
    entries.add(new PatternFormatter("%c %s").format(entry));
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    levels.forEach(Logger::setLevel);
    root.removeHandler(this);
    handlers.forEach(root::addHandler);
  }
}

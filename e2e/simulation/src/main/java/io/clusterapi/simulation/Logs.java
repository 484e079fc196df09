package io.clusterapi.simulation;

import io.clusterapi.simulation.fault.Account;
import io.clusterapi.simulation.kernel.VirtualProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Writes the log of each process into its own file, and its warnings into the account. */
final class Logs extends Handler {
  private final SimpleFormatter messages = new SimpleFormatter();

  private record Target(Path file, Account account) {}

  private Logs() {}

  static void install() {
    Logger root = Logger.getLogger("");
    for (Handler handler : root.getHandlers()) {
      root.removeHandler(handler);
    }
    root.addHandler(new Logs());
  }

  static void direct(VirtualProcess process, Path file, Account account) {
    process.own(Logs.class, () -> new Target(file, account));
    append(file, "");
  }

  @Override
  public void publish(LogRecord record) {
    VirtualProcess process = VirtualProcess.find().filter(VirtualProcess::isAlive).orElse(null);
    Target target = process == null ? null : process.own(Logs.class, () -> null);
    if (target == null) {
      return;
    }
    String message = record.getLevel() + " " + messages.formatMessage(record);
    StringWriter text = new StringWriter().append(record.getInstant() + " " + message + "\n");
    if (record.getThrown() != null) {
      record.getThrown().printStackTrace(new PrintWriter(text));
      message += ": " + record.getThrown();
    }
    append(target.file(), text.toString());
    if (record.getLevel().intValue() >= Level.WARNING.intValue()) {
      target.account().note(process.name(), message);
    }
  }

  private static void append(Path file, String text) {
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}

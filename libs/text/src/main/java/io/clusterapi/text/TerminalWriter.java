package io.clusterapi.text;

import java.io.PrintWriter;
import java.io.Writer;

/** Prints text for people, through {@link TerminalText#render}. It buffers nothing. */
public final class TerminalWriter extends PrintWriter {
  private final PrintWriter exact;

  private TerminalWriter(PrintWriter exact) {
    super(new Rendering(exact), true);
    this.exact = exact;
  }

  public static TerminalWriter of(PrintWriter target) {
    return target instanceof TerminalWriter already ? already : new TerminalWriter(target);
  }

  /** The same output without escaping. */
  public PrintWriter exact() {
    return exact;
  }

  private static final class Rendering extends Writer {
    private final PrintWriter target;

    Rendering(PrintWriter target) {
      this.target = target;
    }

    @Override
    public void write(char[] text, int offset, int length) {
      target.write(TerminalText.render(new String(text, offset, length)));
    }

    @Override
    public void flush() {
      target.flush();
    }

    @Override
    public void close() {
      target.close();
    }
  }
}

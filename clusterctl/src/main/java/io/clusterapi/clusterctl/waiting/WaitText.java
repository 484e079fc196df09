package io.clusterapi.clusterctl.waiting;

import io.clusterapi.waiting.Effect;
import io.clusterapi.waiting.Need;
import io.clusterapi.waiting.Wait;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Prints what a cluster waits for. Lines fit 100 columns, also when a command indents them. */
public final class WaitText {
  private static final int WIDTH = 96;
  private static final int NARROWEST = 48;
  private static final String LABEL = "%-9s";
  private static final String MARGIN = LABEL.formatted("");

  private final List<String> lines = new ArrayList<>();
  private final int width;

  private WaitText(int columns) {
    this.width = columns == 0 ? WIDTH : Math.max(NARROWEST, Math.min(WIDTH, columns));
  }

  public static List<String> of(Wait wait) {
    return of(wait, 0);
  }

  /**
   * @param columns of a narrower terminal; else 0
   */
  public static List<String> of(Wait wait, int columns) {
    WaitText text = new WaitText(columns);
    text.add(wait, true);
    return text.lines;
  }

  /** The same without the advice and the deadline for steps that go on by themselves. */
  public static List<String> briefly(Wait wait) {
    WaitText text = new WaitText(0);
    text.add(wait, wait.need() != Need.Time);
    return text.lines;
  }

  private void add(Wait wait, boolean advises) {
    if (wait.need() == Need.Nothing) {
      lines.add(wait.text() + ".");
    } else {
      addWords(LABEL.formatted(labelOf(wait.need())), wait.text() + since(wait) + ".");
    }
    if (!wait.detail().isEmpty()) {
      addWords(MARGIN, wait.detail());
    }
    if (advises && !wait.deadline().isEmpty()) {
      addWords(
          LABEL.formatted(wait.overdue() ? "Overdue:" : "Due:"),
          "Progress %s due by %s from %s."
              .formatted(wait.overdue() ? "was" : "is", wait.deadline(), wait.responsible()));
    }
    for (int i = 0; advises && i < wait.next().size(); i++) {
      Wait.Step step = wait.next().get(i);
      String warning = step.effect() == Effect.Destroy ? ". This cannot be undone" : "";
      addWords(LABEL.formatted(i == 0 ? "Next:" : ""), step.text() + warning + ":");
      addCommand(step.command());
    }
    if (wait.hold() != null) {
      add(wait.hold(), true);
    }
    if (!wait.unread().isEmpty()) {
      addWords(
          LABEL.formatted("Unread:"),
          "The cause may be in objects of these kinds, which could not be read: "
              + String.join(", ", wait.unread()));
    }
  }

  private static String labelOf(Need need) {
    return switch (need) {
      case Nothing, Time -> "Waiting:";
      case Retry -> "Trouble:";
      case Release -> "Held:";
      case Repair -> "Problem:";
    };
  }

  /** A time stays true in a log, and an age would not. */
  private static String since(Wait wait) {
    try {
      return ", since " + Instant.parse(wait.since()).truncatedTo(ChronoUnit.SECONDS);
    } catch (DateTimeException _) {
      return "";
    }
  }

  private void addWords(String label, String text) {
    wrap(label, MARGIN, text, "");
  }

  /** A long command goes on after a backslash, so it can still be pasted. */
  private void addCommand(String command) {
    wrap(MARGIN + "  ", MARGIN + "    ", command, " \\");
  }

  private void wrap(String first, String later, String text, String continuation) {
    StringBuilder line = new StringBuilder(first);
    boolean empty = true;
    for (String word : text.split(" ", -1)) {
      if (!empty && line.length() + 1 + word.length() + continuation.length() > width) {
        lines.add(line + continuation);
        line = new StringBuilder(later);
        empty = true;
      }
      line.append(empty ? "" : " ").append(word);
      empty = false;
    }
    lines.add(line.toString());
  }
}

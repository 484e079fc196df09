package io.clusterapi.local.bootstrap;

import io.clusterapi.clusterctl.tree.Ages;
import io.clusterapi.local.terminal.LiveBlock;
import io.clusterapi.local.terminal.Terminal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Shows the steps. A terminal gets a list that is redrawn, a file gets a line for each event. */
final class StepView implements AutoCloseable {
  private static final int DETAILS_SHOWN = 4;

  private final Terminal terminal;
  private final LiveBlock block;
  private final Clock clock;
  private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor();
  private final Map<Step, String> results = new EnumMap<>(Step.class);
  private final List<String> details = new ArrayList<>();
  private Step current;
  private Instant began;

  StepView(Terminal terminal, Clock clock) {
    this.terminal = terminal;
    this.block = new LiveBlock(terminal);
    this.clock = clock;
    ticker.scheduleAtFixedRate(this::draw, 1, 1, TimeUnit.SECONDS);
  }

  synchronized void skip(Step step) {
    results.put(step, "already done");
    show(step.title() + ": already done");
  }

  synchronized void begin(Step step) {
    current = step;
    began = clock.instant();
    details.clear();
    show(step.title());
  }

  synchronized void detail(String text) {
    text.lines()
        .map(line -> "      " + line)
        .forEach(line -> {
          details.add(line);
          show(line);
        });
  }

  synchronized void end() {
    String result = "done in " + elapsed();
    results.put(current, terminal.good(result));
    current = null;
    show("      " + result);
  }

  @Override
  public synchronized void close() {
    ticker.shutdownNow();
    if (current != null) {
      results.put(current, terminal.bad("failed"));
    }
    if (terminal.live()) {
      block.finish(lines());
    }
  }

  private void show(String line) {
    if (terminal.live()) {
      draw();
    } else {
      terminal.line(line);
    }
  }

  private synchronized void draw() {
    if (terminal.live() && !ticker.isShutdown()) {
      block.draw(lines());
    }
  }

  synchronized List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (Step step : Step.values()) {
      String result = results.getOrDefault(step, step == current ? elapsed() : "");
      lines.add(
          result.isEmpty()
              ? terminal.faint(step.title())
              : "%-44s%s".formatted(step.title(), result));
      if (step == current) {
        lines.addAll(details.subList(Math.max(0, details.size() - DETAILS_SHOWN), details.size()));
      }
    }
    return lines;
  }

  private String elapsed() {
    return Ages.of(Duration.between(began, clock.instant()));
  }
}

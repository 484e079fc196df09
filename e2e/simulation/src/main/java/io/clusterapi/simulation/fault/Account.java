package io.clusterapi.simulation.fault;

import io.clusterapi.simulation.kernel.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/** The last steps of a run, for a person who reads a failure. */
public final class Account {
  private static final int KEPT = Integer.getInteger("capi.simulation.account", 150);
  private static final int WIDTH = 300;

  private final Scheduler scheduler;
  private final Deque<Step> steps = new ArrayDeque<>();

  private record Step(Duration at, String actor, Supplier<String> text) {
    String line() {
      String line = "%10.3f s  %-17s %s".formatted(at.toMillis() / 1e3, actor, text.get());
      return line.substring(0, Math.min(WIDTH, line.length())).replace('\n', ' ');
    }
  }

  public Account(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  public void note(String actor, String text) {
    note(actor, () -> text);
  }

  /** The text is made only if somebody reads the account. */
  public void note(String actor, Supplier<String> text) {
    steps.add(new Step(scheduler.elapsed(), actor, text));
    if (steps.size() > KEPT) {
      steps.remove();
    }
  }

  public List<String> lines() {
    return steps.stream().map(Step::line).toList();
  }
}

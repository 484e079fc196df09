package io.clusterapi.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Commits a built-in flavor with one mistake, and then the right file, as Flux would. The cluster
 * must end like one that never saw the mistake. A protected cluster keeps its data, its releases
 * and its hold. A neighbor that uses its templates can still scale up after it is gone.
 */
@Tag("long")
@Tag("simulated")
class MistakesTest {
  /** The ledger and the topics grow with each case. */
  private static final int CASES_PER_PLANE = 15;

  private final long seed = Long.getLong("capi.e2e.seed", 0);
  private final Map<String, Map<String, Long>> references = new HashMap<>();
  private final List<String> failures = new ArrayList<>();

  @Test
  @Timeout(value = 3, unit = TimeUnit.HOURS)
  void eachMistakeIsCorrectedByTheRightFile() throws IOException {
    int first = Integer.getInteger("capi.mistakes.first", 0);
    int count = Integer.getInteger("capi.mistakes.cases", Settings.byLane(1, 4, 300));
    Predicate<String> only =
        Pattern.compile(System.getProperty("capi.simulation.only", "")).asPredicate();
    List<MistakeCase> cases =
        IntStream.range(first, first + count)
            .mapToObj(number -> MistakeCase.generate(seed, number))
            .filter(one -> only.test(one.toString()))
            .sorted(Comparator.comparing(one -> one.files().provider()))
            .toList();
    assertThat(cases).as("the selected cases").isNotEmpty();
    long start = System.nanoTime();
    try (Judge judge = new Judge()) {
      for (Deque<MistakeCase> open = new ArrayDeque<>(cases); !open.isEmpty(); ) {
        playOnOnePlane(open, judge);
      }
    }
    System.out.printf(
        "%d of %d cases failed with seed %d; %.1f s per case%n",
        failures.size(), cases.size(), seed, secondsSince(start) / cases.size());
    assertThat(failures)
        .withFailMessage(
            "Repeat a case with -Dcapi.e2e.seed=%d -Dcapi.mistakes.first=NUMBER -Dcapi.mistakes.cases=1%n%s",
            seed, String.join("\n", failures))
        .isEmpty();
  }

  /** A failure ends the plane, so that its leftovers fail no other case. */
  private void playOnOnePlane(Deque<MistakeCase> open, Judge judge) {
    MistakeCase current = open.remove();
    String provider = current.files().provider();
    try (SimulatedRun simulation = new SimulatedRun("Mistakes-" + current.number(), seed)) {
      Stack stack =
          simulation.inside(() -> Stack.start(simulation.folder(), List.of(provider), Map.of()));
      for (int played = 1; ; played++) {
        long start = System.nanoTime();
        Duration cpu = cpuTime();
        MistakeRun run = new MistakeRun(stack, judge, current);
        simulation.inside(() -> {
          run.play(references);
          return null;
        });
        System.out.printf(
            "PASSED in %.1f s, with %d ms of CPU: %s%n",
            secondsSince(start), cpuTime().minus(cpu).toMillis(), current);
        if (played == CASES_PER_PLANE
            || open.isEmpty()
            || !open.element().files().provider().equals(provider)) {
          return;
        }
        current = open.remove();
      }
    } catch (Throwable failure) {
      String summary = current + ": " + failure.toString().replaceAll("\\s+", " ");
      failures.add(summary);
      System.out.println("FAILED " + summary);
      failure.printStackTrace(System.out);
    }
  }

  private static double secondsSince(long start) {
    return (System.nanoTime() - start) / 1e9;
  }

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }
}

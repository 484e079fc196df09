package io.clusterapi.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.simulation.Simulation;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster's life keeps the invariants, and its seed repeats it to the millisecond. */
@Tag("simulated")
class LifeTest {
  private final long seed = Settings.seed();

  @Test
  void aLifeKeepsTheInvariants() throws Throwable {
    assertThat(live(seed)).hasSizeGreaterThan(200);
  }

  @Tag("ci")
  @Test
  void theSameSeedGivesTheSameJournalAndAnotherSeedAnother() throws Throwable {
    List<String> first = live(seed);

    assertSame(live(seed), first);
    assertThat(live(seed + 1)).isNotEqualTo(first);
    for (int i = 0; i < Integer.getInteger("capi.simulation.lives", 0); i++) {
      assertSame(live(seed), first);
    }
  }

  @Tag("ci")
  @Test
  void aNewJvmGivesTheSameJournal(@TempDir Path folder) throws Throwable {
    Path journal = folder.resolve("journal.txt");
    ProcessBuilder jvm =
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    jvm.command().addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    jvm.command().addAll(List.of("-Dcapi.root=" + Settings.root(), Life.class.getName()));
    jvm.command().addAll(List.of(Long.toString(seed), journal.toString()));
    jvm.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Commands.run(jvm);

    assertSame(live(seed), Files.readAllLines(journal));
  }

  /**
   * Thousands of runs share a JVM. Libraries may keep the first, and the watchdog keeps the last.
   */
  @Tag("ci")
  @Test
  void anEndedSimulationLeavesTheHeap() throws Throwable {
    startAndEnd("First");
    WeakReference<Simulation> second = startAndEnd("Second");
    startAndEnd("Last");

    // Netty's finalizers can keep it for one more collection. The test counts collections, since
    // one of this heap can take many seconds on a busy machine.
    for (int i = 0; i < 5 && second.get() != null; i++) {
      System.gc();
      System.runFinalization();
    }
    assertThat(second.get()).isNull();
  }

  private WeakReference<Simulation> startAndEnd(String name) throws Throwable {
    try (SimulatedRun run = new SimulatedRun(name, seed)) {
      return run.inside(() -> {
        Stack.start(run.folder(), List.of("aws"), Map.of());
        return new WeakReference<>(Simulation.current());
      });
    }
  }

  private static List<String> live(long seed) throws Throwable {
    Life.Result life = Life.live(seed);
    System.out.printf(
        "life with seed %d: %d records in %d ms%n",
        seed, life.journal().size(), life.took().toMillis());
    return life.journal();
  }

  /** Shows the first difference: all later lines follow from it. */
  private void assertSame(List<String> journal, List<String> expected) {
    int same = 0;
    while (same < Math.min(journal.size(), expected.size())
        && journal.get(same).equals(expected.get(same))) {
      same++;
    }
    assertThat(around(journal, same))
        .as("the journal of -Dcapi.e2e.seed=%d around record %d", seed, same)
        .isEqualTo(around(expected, same));
  }

  private static String around(List<String> journal, int index) {
    return String.join(
        "\n", journal.subList(Math.max(0, index - 3), Math.min(journal.size(), index + 3)));
  }
}

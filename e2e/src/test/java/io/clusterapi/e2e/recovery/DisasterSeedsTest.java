package io.clusterapi.e2e.recovery;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A {@link Disaster} strikes the management plane, and an operator recovers it by the manual.
 * {@code capi.disasters.first} and {@code capi.disasters.seeds} choose a range of seeds, {@code
 * capi.disasters.list} names single ones, and {@code capi.simulation.only} is a pattern for the
 * disasters, such as {@code LOST,.*}.
 */
@Tag("ci")
@Tag("simulated")
class DisasterSeedsTest {
  /** Without a delay, most activities would end while the backup is written. */
  private static final Map<String, String> SLOW_INSTANCES =
      Map.of(
          "capi.simulator.aws.delay.instance",
          "300",
          "capi.simulator.aws.delay.termination",
          "300");

  static LongStream seeds() {
    String listed = System.getProperty("capi.disasters.list", "");
    long first = Long.getLong("capi.disasters.first", 0);
    int count = Integer.getInteger("capi.disasters.seeds", Settings.byLane(3, 6, 200));
    String only = System.getProperty("capi.simulation.only", ".*");
    return (listed.isEmpty()
            ? LongStream.range(first, first + count)
            : Stream.of(listed.split(",")).mapToLong(Long::parseLong))
        .filter(seed -> Disaster.choose(seed).toString().matches(only));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void noWantedMachineIsLostAndNoInstanceIsForgotten(long seed) throws Throwable {
    Disaster disaster = Disaster.choose(seed);
    System.out.printf("Seed %d: %s%n", seed, disaster);
    long begun = System.nanoTime();
    String outcome = "FAILED";
    CheapPassphrases passphrases = new CheapPassphrases();
    try (passphrases;
        SimulatedRun simulation = new SimulatedRun("Disasters", seed)) {
      outcome =
          simulation.inside(() -> {
            Stack stack = Stack.start(simulation.folder(), List.of("aws"), SLOW_INSTANCES);
            return new Story(disaster, stack, simulation.folder()).run();
          });
    } catch (AssertionError | Exception failure) {
      failure.addSuppressed(
          new AssertionError(
              "%s. Repeat it with -Dcapi.disasters.list=%d".formatted(disaster, seed)));
      throw failure;
    } finally {
      System.out.printf(
          "Result of seed %d (%s): %s, %.1f s%n",
          seed, disaster, outcome, (System.nanoTime() - begun) / 1e9);
    }
  }
}

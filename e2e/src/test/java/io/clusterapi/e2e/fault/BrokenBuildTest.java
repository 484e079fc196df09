package io.clusterapi.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whether the rows see anything: with one protection taken away each must fail, and with all of
 * them in place pass. A broken build leaves things behind, so each run has a simulation of its own.
 */
@Tag("ci")
@Tag("simulated")
class BrokenBuildTest {

  @ParameterizedTest(name = "without {0}")
  @EnumSource
  void isCaught(Protection protection) throws Throwable {
    assertThat(simulated(protection, true))
        .as("what the row saw without %s", protection)
        .isNotEmpty();
  }

  @ParameterizedTest(name = "with {0}")
  @MethodSource("protectionsWithARowOfTheirOwn")
  void isNeededForNothingElse(Protection protection) throws Throwable {
    assertThat(simulated(protection, false)).as("what the row saw with %s", protection).isEmpty();
  }

  /** Two protections share the row that delivers all records again. */
  static Stream<Protection> protectionsWithARowOfTheirOwn() {
    return Stream.of(Protection.values()).filter(one -> one != Protection.NEWER_STATES_ONLY);
  }

  private static List<Violation> simulated(Protection protection, boolean broken) throws Throwable {
    String build = broken ? "broken" : "whole";
    List<String> clouds = List.of(protection == Protection.LOOK_UP_FIRST ? "maas" : "aws");
    try (SimulatedRun simulation = new SimulatedRun(build + "-" + protection, Settings.seed())) {
      return simulation.inside(() -> {
        Stack stack = Stack.start(simulation.folder(), clouds, Map.of());
        SimulatedRules rules = new SimulatedRules(stack.plane());
        try {
          if (broken) {
            for (Component service : protection.services()) {
              rules.install(service, protection.rules(service));
            }
          }
          return judged(stack, protection, build);
        } finally {
          rules.removeAll();
        }
      });
    }
  }

  private static List<Violation> judged(Stack stack, Protection protection, String build)
      throws Exception {
    String row =
        "%s-%s".formatted(build, protection.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    Recording run = Recording.start(stack, row, FaultSettings.seed());
    List<Violation> violations = new ArrayList<>();
    try {
      protection.scenario().run(run);
    } catch (Exception | AssertionError e) {
      violations.add(new Violation("I12", firstLine(e)));
    } finally {
      Broken.faults(run, "[]");
    }
    violations.addAll(FaultChecker.check(run.write()));
    System.out.printf(
        "%s (seed %d, patience %d s): %s%n",
        row, FaultSettings.seed(), Settings.patience().toSeconds(), violations);
    return violations;
  }

  private static String firstLine(Throwable failure) {
    return String.valueOf(failure.getMessage()).strip().lines().findFirst().orElse("");
  }
}

package io.clusterapi.e2e.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whether the rows see anything: with one protection taken away each must fail, and with all of
 * them in place pass. The long lane tries all protections, and CI tries the one that the seed
 * selects. {@code capi.fault.protection} names others, with commas.
 */
@Tag("long")
class BrokenBuildTest {
  private static final String ONLY = "capi.fault.protection";

  private static Stack stack;

  private final Agent agent = new Agent(stack.local());

  // A broken build leaves things behind, which must not meet other tests.
  @BeforeAll
  static void start() {
    Path state = Path.of("target", "broken-" + ProcessHandle.current().pid());
    stack = Stack.start(state, Component.infrastructures(), Map.of());
  }

  @AfterAll
  static void stop() {
    stack.close();
  }

  @AfterEach
  void putTheProtectionBack() throws Exception {
    agent.removeAll();
    for (Component service : Component.simulatedStackServices()) {
      if (!stack.local().isAlive(service)) {
        stack.local().startService(service);
      }
    }
  }

  @ParameterizedTest(name = "without {0}")
  @MethodSource("protections")
  void isCaught(Protection protection) throws Exception {
    for (Component service : protection.services()) {
      agent.install(service, protection.rules(service).toArray(Rule[]::new));
    }
    List<Violation> violations = judged(protection, "broken");
    assertThat(violations).as("what the row saw without %s", protection).isNotEmpty();
  }

  @ParameterizedTest(name = "with {0}")
  @MethodSource("protections")
  void isNeededForNothingElse(Protection protection) throws Exception {
    assertThat(judged(protection, "whole")).as("what the row saw with %s", protection).isEmpty();
  }

  /** The named protections, else all at the full size and one at the small size. */
  static List<Protection> protections() {
    String named = System.getProperty(ONLY, "");
    if (!named.isEmpty()) {
      return Stream.of(named.split(",")).map(Protection::valueOf).toList();
    }
    List<Protection> all = List.of(Protection.values());
    return Settings.thorough() ? all : List.of(all.get(Settings.random(ONLY).nextInt(all.size())));
  }

  private List<Violation> judged(Protection protection, String build) throws Exception {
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

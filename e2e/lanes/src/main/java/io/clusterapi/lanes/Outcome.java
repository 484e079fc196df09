package io.clusterapi.lanes;

import io.clusterapi.lanes.TestResult.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a part ended.
 *
 * @param exitCode the command's exit code, or {@link #STOPPED}
 */
record Outcome(Part part, int exitCode, long seconds, List<TestResult> tests) {
  /** The run's deadline came before the command's end. No process has this exit code. */
  static final int STOPPED = Integer.MIN_VALUE;

  boolean stopped() {
    return exitCode == STOPPED;
  }

  /** A part passes if this is empty. A skip or a missing report is a failure too. */
  List<String> failures(Set<String> allowedSkips) {
    List<String> failures = new ArrayList<>();
    for (TestResult test : tests) {
      if (test.state() == State.FAILED) {
        failures.add("%s failed: %s".formatted(test.fullName(), test.message()));
      } else if (test.state() == State.SKIPPED
          && !allowedSkips.contains(test.testClass())
          && !allowedSkips.contains(test.fullName())) {
        failures.add("%s was skipped: %s".formatted(test.fullName(), test.message()));
      }
    }
    if (stopped()) {
      if (!part.optional()) {
        failures.add("The part %s did not end before the deadline.".formatted(part.name()));
      }
      return failures.stream().distinct().toList();
    }
    if (exitCode != 0 && failures.isEmpty()) {
      return List.of("The part %s ended with exit code %d.".formatted(part.name(), exitCode));
    }
    Set<String> seen = tests.stream().map(TestResult::testClass).collect(Collectors.toSet());
    part.classes().stream()
        .filter(name -> !seen.contains(name) && !allowedSkips.contains(name))
        .forEach(name -> failures.add(name + " ran no test."));
    return failures.stream().distinct().toList();
  }

  long count(State state) {
    return tests.stream().filter(test -> test.state() == state).count();
  }
}

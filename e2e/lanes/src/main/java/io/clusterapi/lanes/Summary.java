package io.clusterapi.lanes;

import io.clusterapi.lanes.TestResult.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The results of a run, by test class. */
record Summary(List<TestClass> classes, Collection<Outcome> outcomes, Set<String> allowedSkips) {
  private static final int SLOWEST = 15;
  private static final int MOST_FAILURES = 40;

  List<String> failures() {
    return outcomes.stream().flatMap(outcome -> outcome.failures(allowedSkips).stream()).toList();
  }

  /** A line for each class: passed, failed, skipped or unrun, and its name. */
  List<String> classList() {
    Map<String, List<TestResult>> results = byClass();
    return classes.stream()
        .map(test -> result(results.getOrDefault(test.name(), List.of())) + "\t" + test.name())
        .toList();
  }

  private static String result(List<TestResult> tests) {
    Set<State> states = tests.stream().map(TestResult::state).collect(Collectors.toSet());
    if (states.contains(State.FAILED)) {
      return "failed";
    }
    return states.contains(State.PASSED) ? "passed" : states.isEmpty() ? "unrun" : "skipped";
  }

  /** A reader of a failed run often sees only its last lines, so the failures come last. */
  List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("The slowest test classes:"));
    byClass().entrySet().stream()
        .map(
            entry ->
                Map.entry(
                    entry.getKey(),
                    entry.getValue().stream().mapToDouble(TestResult::seconds).sum()))
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(SLOWEST)
        .forEach(entry -> lines.add("%6.0f s  %s".formatted(entry.getValue(), entry.getKey())));
    Map<String, Long> counts =
        classList().stream()
            .collect(
                Collectors.groupingBy(
                    line -> line.split("\t")[0], TreeMap::new, Collectors.counting()));
    lines.add(
        counts.entrySet().stream()
            .map(entry -> entry.getKey() + " " + entry.getValue())
            .collect(Collectors.joining(", ", "Of " + classes.size() + " test classes: ", ".")));
    String stopped =
        outcomes.stream()
            .filter(Outcome::stopped)
            .map(outcome -> outcome.part().name())
            .sorted()
            .collect(Collectors.joining(" "));
    if (!stopped.isEmpty()) {
      lines.add("The deadline left tests unrun. Run them with: .ci/all " + stopped);
    }
    failures().stream().limit(MOST_FAILURES).forEach(lines::add);
    lines.add(
        "tests: %d passed, %d failed, %d skipped"
            .formatted(count(State.PASSED), count(State.FAILED), count(State.SKIPPED)));
    return lines;
  }

  private long count(State state) {
    return outcomes.stream().mapToLong(outcome -> outcome.count(state)).sum();
  }

  private Map<String, List<TestResult>> byClass() {
    return outcomes.stream()
        .flatMap(outcome -> outcome.tests().stream())
        .collect(Collectors.groupingBy(TestResult::testClass));
  }
}

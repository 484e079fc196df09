package io.clusterapi.machine.planning.health;

import io.clusterapi.machine.planning.health.ConditionFacts.Fact;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.model.core.MachineHealthCheckSpec;
import io.clusterapi.model.core.MachineHealthCheckSpec.UnhealthyExpression;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.health.ConditionQuery;
import io.clusterapi.topology.health.HealthExpression;
import io.clusterapi.topology.health.HealthExpression.Interest;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Evaluates the {@code unhealthyExpressions} of one MachineHealthCheck during one plan. Machines
 * that answer an expression's queries alike share one evaluation, so thousands of them fit into a
 * small budget.
 */
final class ExpressionChecks {
  private static final long MAX_WORK = 10_000_000;

  /**
   * @param messages of the expressions that are true
   * @param due when an answer changes if no condition does
   * @param problem why an expression has no result
   */
  record Verdict(List<String> messages, Optional<Instant> due, Optional<String> problem) {}

  /** One instance for each check that a plan consults. */
  static final class Cache {
    private final Map<String, ExpressionChecks> byName = new HashMap<>();
    private final Instant now;

    Cache(Instant now) {
      this.now = now;
    }

    ExpressionChecks of(MachineHealthCheck check) {
      return byName.computeIfAbsent(
          check.getMetadata().getName(), _ -> new ExpressionChecks(check.getSpec(), now));
    }
  }

  private enum Answer {
    YES,
    NO,
    /** The condition lacks the reason or the time that the query asks for. */
    UNKNOWN
  }

  /** One evaluation: the queries that it made, and its result. */
  private record Run(
      Map<ConditionQuery, Answer> answers, boolean unhealthy, Optional<String> problem) {}

  private final Budget budget = new Budget(MAX_WORK, "one MachineHealthCheck");
  private final Instant now;
  private final List<Entry> entries;

  ExpressionChecks(MachineHealthCheckSpec check, Instant now) {
    this.now = now;
    List<UnhealthyExpression> declared =
        check.checks == null || check.checks.unhealthyExpressions == null
            ? List.of()
            : check.checks.unhealthyExpressions;
    this.entries =
        IntStream.range(0, declared.size()).mapToObj(i -> new Entry(i, declared.get(i))).toList();
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /**
   * The conditions without which every expression is false. Empty if any Machine may be unhealthy,
   * as with {@code !node.has_condition(...)}.
   */
  Optional<List<Interest>> findNecessary() {
    List<Interest> all = new ArrayList<>();
    for (Entry entry : entries) {
      Run run = entry.run(ConditionFacts.NONE);
      Optional<List<Interest>> interests = entry.compiled.flatMap(HealthExpression::interests);
      if (run.unhealthy() || run.problem().isPresent() || interests.isEmpty()) {
        return Optional.empty();
      }
      all.addAll(interests.get());
    }
    return Optional.of(all.stream().distinct().toList());
  }

  Verdict judge(ConditionFacts facts) {
    List<String> messages = new ArrayList<>();
    List<Instant> times = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Entry entry : entries) {
      Run run = entry.run(facts);
      if (run.unhealthy()) {
        messages.add(entry.message);
      }
      run.problem().ifPresent(problem -> problems.add(entry.path + ": " + problem));
      run.answers().keySet().stream()
          .flatMap(query -> findMatchTime(query, facts).stream())
          .filter(now::isBefore)
          .forEach(times::add);
    }
    return new Verdict(
        messages, times.stream().min(Instant::compareTo), problems.stream().findFirst());
  }

  private Answer answer(ConditionQuery query, ConditionFacts facts) {
    Optional<Fact> fact = findMatching(query, facts);
    if (fact.isEmpty()) {
      return Answer.NO;
    }
    if ((query.reason().isPresent() && fact.get().reason().isEmpty())
        || (query.duration().isPresent() && fact.get().since().isEmpty())) {
      return Answer.UNKNOWN;
    }
    return findMatchTime(query, facts).filter(now::isBefore).isPresent() ? Answer.NO : Answer.YES;
  }

  /** The condition, unless its status or its known reason differs. */
  private static Optional<Fact> findMatching(ConditionQuery query, ConditionFacts facts) {
    return facts
        .find(query.subject(), query.type())
        .filter(fact -> fact.status().equals(query.status()))
        .filter(fact ->
            query.reason().isEmpty()
                || fact.reason().isEmpty()
                || fact.reason().equals(query.reason()));
  }

  private static Optional<Instant> findMatchTime(ConditionQuery query, ConditionFacts facts) {
    return findMatching(query, facts)
        .flatMap(Fact::since)
        .flatMap(since -> query.duration().map(since::plus));
  }

  private final class Entry {
    private final String path;
    private final String message;
    private final List<Run> runs = new ArrayList<>();
    private Optional<HealthExpression> compiled = Optional.empty();

    Entry(int index, UnhealthyExpression declared) {
      this.path = "spec.checks.unhealthyExpressions[" + index + "]";
      this.message = declared.message;
      try {
        compiled = Optional.of(HealthExpression.compile(declared.expression));
      } catch (CelFailure e) {
        // A move or a restore stores an object without the API's check.
        runs.add(new Run(Map.of(), false, Optional.of(e.getMessage())));
      }
    }

    Run run(ConditionFacts facts) {
      if (facts.node().isEmpty() && compiled.filter(HealthExpression::usesNode).isPresent()) {
        return new Run(Map.of(), false, Optional.empty());
      }
      for (Run earlier : runs) {
        if (earlier.answers().entrySet().stream()
            .allMatch(given -> answer(given.getKey(), facts) == given.getValue())) {
          return earlier;
        }
      }
      Run run = evaluate(facts);
      runs.add(run);
      return run;
    }

    private Run evaluate(ConditionFacts facts) {
      Map<ConditionQuery, Answer> answers = new LinkedHashMap<>();
      try {
        boolean unhealthy =
            compiled
                .orElseThrow()
                .evaluate(
                    query ->
                        answers.computeIfAbsent(query, _ -> answer(query, facts)) == Answer.YES,
                    budget);
        return answers.containsValue(Answer.UNKNOWN)
            ? new Run(
                answers,
                false,
                Optional.of(
                    "the expression tests a condition's reason or transition time, but the condition does"
                        + " not report that value"))
            : new Run(answers, unhealthy, Optional.empty());
      } catch (CelFailure | LimitExceeded e) {
        return new Run(answers, false, Optional.of(String.valueOf(e.getMessage())));
      }
    }
  }
}

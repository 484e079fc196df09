package io.clusterapi.cluster.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.check.CheckResult.Finding;
import io.clusterapi.model.check.CheckRule;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.health.ObjectExpression;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The results of one rule for the objects of one list and its watch. It keeps only their names. */
final class RuleTally {
  /** Enough for a list of {@link CheckRule#MAX_OBJECTS} ordinary objects, but not for many. */
  private static final long WORK_PER_MINUTE = 200_000_000;

  /** Stands for receiving and parsing an object. */
  private static final long WORK_PER_EVENT = 20_000;

  private static final int MAX_NAME = 317;
  private static final int NAMES_SHOWN = 3;

  /** The messages never quote an error of CEL, which may contain a value of the object. */
  private enum Problem {
    FALSE("the expression is false for %s"),
    ERROR(
        "the expression cannot be evaluated for %s; check its field names and types, and read"
            + " optional fields with has() or .?"),
    COSTLY("the expression exceeds the evaluation cost limit for %s; use fewer or shorter loops");

    private final String message;

    Problem(String message) {
      this.message = message;
    }
  }

  private final CheckRule rule;
  private final ObjectExpression expression;
  private final Set<String> names = new HashSet<>();
  private final Map<Problem, Set<String>> problems = new EnumMap<>(Problem.class);
  private Budget budget;
  private Instant budgetEnd = Instant.MIN;

  RuleTally(CheckRule rule) throws CelFailure {
    this.rule = rule;
    this.expression = ObjectExpression.compile(rule.expression());
  }

  /**
   * @throws UnusableRule if there are too many objects, or they change too often
   */
  void put(ObjectNode object, Instant now) {
    String name = nameOf(object);
    if (names.add(name) && names.size() > CheckRule.MAX_OBJECTS) {
      throw new UnusableRule(
          "the rule selects more than %d objects; narrow it with its namespace or selector field"
              .formatted(CheckRule.MAX_OBJECTS));
    }
    if (!now.isBefore(budgetEnd)) {
      budget = new Budget(WORK_PER_MINUTE, "one rule");
      budgetEnd = now.plus(Duration.ofMinutes(1));
    }
    // The items of a list lack their type, unlike the objects of a watch.
    object.put("apiVersion", rule.apiVersion()).put("kind", rule.kind());
    object.withObjectProperty("metadata").remove("managedFields");
    Optional<Problem> problem = judge(object);
    problems.values().forEach(some -> some.remove(name));
    problem.ifPresent(found -> problems.computeIfAbsent(found, _ -> new TreeSet<>()).add(name));
  }

  private Optional<Problem> judge(ObjectNode object) {
    try {
      budget.spend(WORK_PER_EVENT);
      return expression.test(object, budget) ? Optional.empty() : Optional.of(Problem.FALSE);
    } catch (CelFailure _) {
      return Optional.of(Problem.ERROR);
    } catch (LimitExceeded _) {
      if (budget.isSpent()) {
        throw new UnusableRule(
            "the rule selects too many objects to evaluate its expression, or the objects change too"
                + " often; narrow the rule with its namespace or selector field");
      }
      return Optional.of(Problem.COSTLY);
    }
  }

  void remove(ObjectNode object) {
    String name = nameOf(object);
    names.remove(name);
    problems.values().forEach(some -> some.remove(name));
  }

  /** Empty if the rule passes. */
  Optional<Finding> find() {
    for (Map.Entry<Problem, Set<String>> entry : problems.entrySet()) {
      if (!entry.getValue().isEmpty()) {
        Problem problem = entry.getKey();
        return Optional.of(
            new Finding(
                rule, problem == Problem.FALSE, problem.message.formatted(list(entry.getValue()))));
      }
    }
    if (names.size() >= rule.minObjects()) {
      return Optional.empty();
    }
    String selection =
        rule.kind()
            + (rule.name().isEmpty() ? "" : " " + rule.name())
            + (rule.selector().isEmpty() ? "" : " that matches the selector")
            + (rule.namespace().isEmpty() ? "" : " in namespace " + rule.namespace());
    return Optional.of(
        new Finding(
            rule,
            true,
            names.isEmpty()
                ? "there is no " + selection
                : "the rule selects %d objects of kind %s, but minObjects is %d"
                    .formatted(names.size(), rule.kind(), rule.minObjects())));
  }

  private String list(Set<String> some) {
    return rule.kind()
        + " "
        + some.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "))
        + (some.size() > NAMES_SHOWN ? " and %d more".formatted(some.size() - NAMES_SHOWN) : "");
  }

  /** A workload cluster is not trusted to send a short name on one line. */
  private static String nameOf(ObjectNode object) {
    String namespace = object.at("/metadata/namespace").asText();
    String name =
        (namespace.isEmpty() ? "" : namespace + "/") + object.at("/metadata/name").asText();
    return name.substring(0, Math.min(name.length(), MAX_NAME)).replaceAll("[^!-~]", "?");
  }
}

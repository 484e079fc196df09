package io.clusterapi.topology.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.topology.limit.Budget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A template in the language of ClusterClass patches: Go's {@code text/template} with those
 * functions of sprig that need no clock, randomness or network.
 *
 * <p>Unlike in Go, whole numbers stay whole: {@code 1000000} is not written as {@code 1e+06}.
 */
public final class GoTemplate {
  private final Map<String, List<Node>> defined = new HashMap<>();
  private final List<Node> nodes;

  private GoTemplate(String text, boolean plain) {
    this.nodes = Parser.parse(text, defined, plain);
  }

  /**
   * @throws TemplateFailure with the line, if the syntax is wrong or a function is unknown
   */
  public static GoTemplate parse(String text) {
    return new GoTemplate(text, false);
  }

  /** Like {@link #parse}, with only the functions of Go itself. */
  public static GoTemplate parsePlain(String text) {
    return new GoTemplate(text, true);
  }

  /** An expression without a value that the template wrote as a placeholder. */
  public record AbsentValue(int line, String expression) {}

  /** The output of a template. */
  public record Rendered(String text, List<AbsentValue> absent) {}

  /**
   * @param variables an object
   * @throws TemplateFailure with the line, if a function refuses its arguments or a limit is
   *     exceeded
   */
  public Rendered render(JsonNode variables, Budget budget) {
    budget.releaseMemory();
    budget.spendOnCopy(variables);
    return new Evaluator(Values.of(variables), defined, budget).render(nodes);
  }

  /**
   * Checks the version constraints of the template without rendering it.
   *
   * @throws TemplateFailure with the line, if a constraint would make every rendering fail
   */
  public void checkConstraints(Budget budget) {
    new ConstraintCheck(budget).check(nodes);
  }

  /** The names of the variables that the template reads. */
  public Set<String> variables() {
    return lines().keySet();
  }

  /** The line in which the template first reads each variable. */
  public Map<String, Integer> lines() {
    Map<String, Integer> names = new TreeMap<>();
    new References(names).collect(nodes, true);
    return names;
  }
}

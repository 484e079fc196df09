package io.clusterapi.topology.template;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A template of Go's {@code text/template} with the functions of sprig that need neither clock,
 * chance nor network: what patches of a ClusterClass are written in.
 *
 * <p>It differs from Go in two points. A value that is absent is an error where Go writes {@code
 * <no value>}. Whole numbers stay whole numbers: {@code 1000000} is not written as {@code 1e+06}.
 */
public final class GoTemplate {
  private final Map<String, List<Node>> defined = new HashMap<>();
  private final List<Node> nodes;

  private GoTemplate(String text) {
    this.nodes = Parser.parse(text, defined);
  }

  /**
   * @throws TemplateFailure with the line, if it cannot be read or has a function that is not known
   */
  public static GoTemplate parse(String text) {
    return new GoTemplate(text);
  }

  /**
   * The text that it gives for these variables.
   *
   * @param variables an object
   * @throws TemplateFailure with the line, if a function cannot take its arguments or a variable
   *     that is written has no value
   */
  public String render(JsonNode variables) {
    return new Evaluator(Values.of(variables), defined, true).text(nodes);
  }

  /** The same, but writes an absent value as Go does: a condition with one is just not true. */
  public String renderCondition(JsonNode variables) {
    return new Evaluator(Values.of(variables), defined, false).text(nodes);
  }

  /** Names of the variables it reads, the first part of their paths. */
  public Set<String> variables() {
    return lines().keySet();
  }

  /** The line in which it first reads each of its variables. */
  public Map<String, Integer> lines() {
    Map<String, Integer> names = new TreeMap<>();
    new References(names).collect(nodes, true);
    return names;
  }
}

package io.clusterapi.clusterctl.template;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A parsed template. It supports the placeholders of drone/envsubst, as upstream's clusterctl does,
 * and bash's {@code ${V-default}} and {@code ${V=default}}; {@code ${ V }} is the older spelling of
 * {@code ${V}}.
 */
public final class Template {
  // Only a single name may be between the spaces, so "${ echo x }" of a script in a manifest stays
  // unchanged.
  private static final Pattern SPACED = Pattern.compile("\\$\\{\\s*([A-Za-z0-9_]+)\\s*}");

  private final List<Node> nodes;
  private final Map<String, Variable> variables;

  private Template(List<Node> nodes) {
    this.nodes = nodes;
    Map<String, Variable> found = new TreeMap<>();
    collect(nodes, found);
    this.variables = found;
  }

  /**
   * @throws TemplateError when a placeholder cannot be read; the message has line and column
   */
  public static Template parse(String text) {
    return new Template(new Parser(SPACED.matcher(text).replaceAll("\\${$1}")).parse());
  }

  /** Calls {@link #parse} and {@link #fill}. */
  public static String fill(String text, Function<String, Optional<String>> values) {
    return parse(text).fill(values);
  }

  /**
   * The variables by name. As in upstream's list, a variable is required when its first use has no
   * default.
   */
  public List<Variable> variables() {
    return List.copyOf(variables.values());
  }

  /**
   * The template with every placeholder replaced.
   *
   * @param values the value of a variable; empty when it is not set
   * @throws MissingVariables naming all variables that are required and not set
   * @throws TemplateError when a {@code ${V:?message}} has no value
   */
  public String fill(Function<String, Optional<String>> values) {
    Map<String, Optional<String>> known = new LinkedHashMap<>();
    TreeSet<String> missing = new TreeSet<>();
    for (Variable variable : variables.values()) {
      Optional<String> value = values.apply(variable.name());
      known.put(variable.name(), value);
      if (value.isEmpty() && variable.required()) {
        missing.add(variable.name());
      }
    }
    if (!missing.isEmpty()) {
      throw new MissingVariables(List.copyOf(missing));
    }
    StringBuilder out = new StringBuilder();
    append(nodes, known, out);
    return out.toString();
  }

  private static void append(
      List<Node> nodes, Map<String, Optional<String>> values, StringBuilder out) {
    for (Node node : nodes) {
      switch (node) {
        case Node.Text(String text) -> out.append(text);
        case Node.Use use -> {
          List<String> arguments = new ArrayList<>();
          for (List<Node> argument : use.arguments()) {
            StringBuilder filled = new StringBuilder();
            append(argument, values, filled);
            arguments.add(filled.toString());
          }
          out.append(Operations.apply(use, values.get(use.name()).orElse(null), arguments));
        }
      }
    }
  }

  private static void collect(List<Node> nodes, Map<String, Variable> found) {
    for (Node node : nodes) {
      if (node instanceof Node.Use use) {
        found.computeIfAbsent(use.name(), name -> new Variable(name, defaultOf(use)));
      }
    }
    for (Node node : nodes) {
      if (node instanceof Node.Use use) {
        use.arguments().forEach(argument -> collectInner(use, argument, found));
      }
    }
  }

  /**
   * Adds the variables inside another variable's default. They are not required: {@code ${A:=${B}}}
   * with a value for A does not need B.
   */
  private static void collectInner(
      Node.Use outer, List<Node> argument, Map<String, Variable> found) {
    Map<String, Variable> inner = new TreeMap<>();
    collect(argument, inner);
    inner.forEach((name, variable) ->
        found.putIfAbsent(
            name,
            isDefault(outer) && variable.required()
                ? new Variable(name, Optional.of(""))
                : variable));
  }

  private static Optional<String> defaultOf(Node.Use use) {
    return isDefault(use) ? Optional.of(written(use.arguments().getFirst())) : Optional.empty();
  }

  private static boolean isDefault(Node.Use use) {
    return switch (use.operator()) {
      case ":=", ":-", "=", "-", ":+" -> true;
      default -> false;
    };
  }

  private static String written(List<Node> nodes) {
    StringBuilder text = new StringBuilder();
    for (Node node : nodes) {
      text.append(
          switch (node) {
            case Node.Text(String value) -> value;
            case Node.Use use -> "${" + use.name() + "}";
          });
    }
    return text.toString();
  }
}

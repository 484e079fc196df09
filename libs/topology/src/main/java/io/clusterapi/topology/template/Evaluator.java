package io.clusterapi.topology.template;

import io.clusterapi.topology.template.Node.Command;
import io.clusterapi.topology.template.Node.Pipe;
import io.clusterapi.topology.template.Node.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the text of a template for one set of variables. */
final class Evaluator {
  /** A loop in a loop over a long list: nobody's manifest is that long. */
  private static final int LONGEST = 4 * 1024 * 1024;

  private static final int MOST_STEPS = 1_000_000;
  private static final int DEEPEST = 400;

  private enum Flow {
    ON,
    BREAK,
    CONTINUE
  }

  private record Variable(String name, Object[] value) {}

  private final StringBuilder text = new StringBuilder();
  private final Deque<Variable> variables = new ArrayDeque<>();
  private final Map<String, List<Node>> defined;
  private final boolean strict;
  private int steps;
  private int depth;

  /**
   * @param strict whether it is an error to write an absent value
   */
  Evaluator(Object root, Map<String, List<Node>> defined, boolean strict) {
    this.defined = defined;
    this.strict = strict;
    variables.push(new Variable("$", new Object[] {root}));
  }

  String text(List<Node> nodes) {
    run(nodes, variables.getLast().value()[0]);
    return text.toString();
  }

  private Flow run(List<Node> nodes, Object dot) {
    if (++steps > MOST_STEPS || ++depth > DEEPEST) {
      throw new TemplateFailure(0, "does not end: it loops too often or includes itself");
    }
    int known = variables.size();
    Flow flow = Flow.ON;
    for (Node node : nodes) {
      flow = run(node, dot);
      if (flow != Flow.ON) {
        break;
      }
    }
    depth--;
    forget(known);
    return flow;
  }

  private void forget(int known) {
    while (variables.size() > known) {
      variables.pop();
    }
  }

  private Flow run(Node node, Object dot) {
    if (node instanceof Node.Text plain) {
      text.append(plain.text());
    } else if (node instanceof Node.Write write) {
      Object value = value(write.pipe(), dot);
      if (write.pipe().variable().isEmpty()) {
        if (value == null && strict) {
          throw new TemplateFailure(write.pipe().line(), described(write.pipe()) + " has no value");
        }
        text.append(value == null ? "<no value>" : Values.text(value));
      }
    } else if (node instanceof Node.Include include) {
      include(include, dot);
    } else if (node instanceof Node.If condition) {
      int known = variables.size();
      boolean holds = Values.isTrue(value(condition.condition(), dot));
      Flow flow = run(holds ? condition.then() : condition.otherwise(), dot);
      forget(known);
      return flow;
    } else if (node instanceof Node.With with) {
      int known = variables.size();
      Object value = value(with.value(), dot);
      Flow flow = Values.isTrue(value) ? run(with.then(), value) : run(with.otherwise(), dot);
      forget(known);
      return flow;
    } else if (node instanceof Node.Range range) {
      return range(range, dot);
    } else {
      return node instanceof Node.Break ? Flow.BREAK : Flow.CONTINUE;
    }
    if (text.length() > LONGEST) {
      throw new TemplateFailure(0, "gives a text longer than " + LONGEST + " characters");
    }
    return Flow.ON;
  }

  private void include(Node.Include include, Object dot) {
    if (!defined.containsKey(include.name())) {
      throw new TemplateFailure(
          include.value().line(), "no template " + include.name() + " is defined");
    }
    Object value = value(include.value(), dot);
    variables.push(new Variable("$", new Object[] {value}));
    run(defined.get(include.name()), value);
    variables.pop();
  }

  private Flow range(Node.Range range, Object dot) {
    int known = variables.size();
    List<Map.Entry<Object, Object>> elements =
        Values.elements(value(range.list(), dot), range.list().line());
    if (elements.isEmpty()) {
      Flow flow = run(range.otherwise(), dot);
      forget(known);
      return flow;
    }
    for (Map.Entry<Object, Object> element : elements) {
      if (!range.index().isEmpty()) {
        variables.push(new Variable(range.index(), new Object[] {element.getKey()}));
      }
      if (!range.element().isEmpty()) {
        variables.push(new Variable(range.element(), new Object[] {element.getValue()}));
      }
      Flow flow = run(range.then(), element.getValue());
      forget(known);
      if (flow == Flow.BREAK) {
        break;
      }
    }
    return Flow.ON;
  }

  private Object value(Pipe pipe, Object dot) {
    Object value = null;
    boolean piped = false;
    for (Command command : pipe.commands()) {
      value = value(pipe, command, dot, piped, value);
      piped = true;
    }
    if (pipe.declares()) {
      variables.push(new Variable(pipe.variable(), new Object[] {value}));
    } else if (!pipe.variable().isEmpty()) {
      variable(pipe.variable(), pipe.line()).value()[0] = value;
    }
    return value;
  }

  private Object value(Pipe pipe, Command command, Object dot, boolean piped, Object last) {
    Value first = command.values().get(0);
    int line = command.line();
    if (!(first instanceof Value.Function function)) {
      if (piped || command.values().size() > 1) {
        throw new TemplateFailure(
            line, described(first) + " is no function and takes no arguments");
      }
      return value(first, dot, line);
    }
    boolean stopsAt = function.name().equals("or");
    if (stopsAt || function.name().equals("and")) {
      return shortened(command, dot, piped, last, stopsAt);
    }
    List<Object> arguments = new ArrayList<>();
    for (Value argument : command.values().subList(1, command.values().size())) {
      arguments.add(value(argument, dot, line));
    }
    if (piped) {
      arguments.add(last);
    }
    try {
      return Functions.call(function.name(), arguments, line);
    } catch (TemplateFailure e) {
      throw new TemplateFailure(line, e.getMessage() + reading(pipe));
    }
  }

  /** Names the variables of a pipe for a message. */
  private static String reading(Pipe pipe) {
    List<String> paths = paths(pipe).distinct().toList();
    return paths.isEmpty() ? "" : " (reading " + String.join(", ", paths) + ")";
  }

  private static Stream<String> paths(Pipe pipe) {
    return pipe.commands().stream()
        .flatMap(command -> command.values().stream())
        .flatMap(
            value ->
                value instanceof Value.Inner inner
                    ? paths(inner.pipe())
                    : Stream.of(value)
                        .filter(Value.Path.class::isInstance)
                        .map(one -> described(one)));
  }

  /** {@code and} and {@code or} look at no argument after the one that decides. */
  private Object shortened(
      Command command, Object dot, boolean piped, Object last, boolean stopsAt) {
    Object value = null;
    for (Value argument : command.values().subList(1, command.values().size())) {
      value = value(argument, dot, command.line());
      if (Values.isTrue(value) == stopsAt) {
        return value;
      }
    }
    return piped ? last : value;
  }

  private Object value(Value value, Object dot, int line) {
    if (value instanceof Value.Literal literal) {
      return literal.value();
    } else if (value instanceof Value.Path path) {
      Object start = path.start().equals(".") ? dot : variable(path.start(), line).value()[0];
      return fields(start, path.start(), path.fields(), line);
    } else if (value instanceof Value.Inner inner) {
      return fields(value(inner.pipe(), dot), "(...)", inner.fields(), line);
    }
    return Functions.call(((Value.Function) value).name(), List.of(), line);
  }

  /** An absent field has no value. Nor has anything below it, as in Go. */
  private static Object fields(Object start, String name, List<String> fields, int line) {
    Object value = start;
    StringBuilder path = new StringBuilder(name.equals(".") ? "" : name);
    for (String field : fields) {
      if (value == null) {
        return null;
      }
      if (value instanceof VersionRange.Version version) {
        value = version.fields();
      }
      if (!(value instanceof Map<?, ?> map)) {
        throw new TemplateFailure(
            line, path + " is " + Values.described(value) + ", so it has no field " + field);
      }
      path.append('.').append(field);
      value = map.get(field);
    }
    return value;
  }

  private Variable variable(String name, int line) {
    return variables.stream()
        .filter(variable -> variable.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new TemplateFailure(line, name + " is not set before"));
  }

  private static String described(Pipe pipe) {
    Command last = pipe.commands().get(pipe.commands().size() - 1);
    Value first = last.values().get(0);
    return described(first) + (first instanceof Value.Path ? "" : reading(pipe));
  }

  private static String described(Value value) {
    if (value instanceof Value.Path path) {
      String fields = String.join(".", path.fields());
      return path.start().equals(".")
          ? "." + fields
          : path.start() + (fields.isEmpty() ? "" : "." + fields);
    }
    return value instanceof Value.Function function ? function.name() : "a value";
  }
}

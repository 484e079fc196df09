package io.clusterapi.topology.template;

import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import io.clusterapi.topology.template.Node.Command;
import io.clusterapi.topology.template.Node.Pipe;
import io.clusterapi.topology.template.Node.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Renders a template once, for one set of variables. */
final class Evaluator {
  private static final int MAX_DEPTH = 400;

  private enum Flow {
    NEXT,
    BREAK,
    CONTINUE
  }

  private record Variable(String name, Object[] value) {}

  private final StringBuilder text = new StringBuilder();
  private final Deque<Variable> variables = new ArrayDeque<>();
  private final Map<String, List<Node>> defined;
  private final Budget budget;
  private final Set<GoTemplate.AbsentValue> absent = new LinkedHashSet<>();
  private int depth;

  /** The line that runs, for the message of an exceeded limit. */
  private int currentLine = 1;

  Evaluator(Object root, Map<String, List<Node>> defined, Budget budget) {
    this.defined = defined;
    this.budget = budget;
    variables.push(new Variable("$", new Object[] {root}));
  }

  GoTemplate.Rendered render(List<Node> nodes) {
    try {
      run(nodes, variables.getLast().value()[0]);
    } catch (LimitExceeded e) {
      throw new TemplateFailure(currentLine, e.getMessage());
    }
    return new GoTemplate.Rendered(text.toString(), List.copyOf(absent));
  }

  private Flow run(List<Node> nodes, Object dot) {
    budget.spend(Budget.STEP);
    if (++depth > MAX_DEPTH) {
      throw new TemplateFailure(
          currentLine,
          "the template includes itself or exceeds the limit of " + MAX_DEPTH + " nested blocks");
    }
    int declared = variables.size();
    Flow flow = Flow.NEXT;
    for (Node node : nodes) {
      flow = run(node, dot);
      if (flow != Flow.NEXT) {
        break;
      }
    }
    depth--;
    dropVariablesAbove(declared);
    return flow;
  }

  private void write(String part) {
    Budget.requireSize((long) text.length() + part.length());
    budget.spend(Budget.NODE + part.length());
    text.append(part);
  }

  /** Go writes a placeholder for an absent value. The user gets a warning. */
  private void write(Pipe pipe, Object value) {
    budget.measure(value);
    if (value == null
        && pipe.commands().size() == 1
        && pipe.commands().getFirst().values().getFirst() instanceof Value.Literal) {
      throw new TemplateFailure(pipe.line(), "a template action cannot print the literal nil");
    }
    if (value == null) {
      absent.add(new GoTemplate.AbsentValue(pipe.line(), describe(pipe)));
    }
    write(value == null ? "<no value>" : Values.text(value));
  }

  private void dropVariablesAbove(int declared) {
    while (variables.size() > declared) {
      variables.pop();
    }
  }

  private Flow run(Node node, Object dot) {
    return switch (node) {
      case Node.Text(String text) -> {
        write(text);
        yield Flow.NEXT;
      }
      case Node.Write(Pipe pipe) -> {
        Object value = evaluate(pipe, dot);
        if (pipe.variable().isEmpty()) {
          write(pipe, value);
        }
        yield Flow.NEXT;
      }
      case Node.Include include -> {
        include(include, dot);
        yield Flow.NEXT;
      }
      case Node.If condition -> {
        int declared = variables.size();
        boolean holds = Values.isTrue(evaluate(condition.condition(), dot));
        Flow flow = run(holds ? condition.then() : condition.otherwise(), dot);
        dropVariablesAbove(declared);
        yield flow;
      }
      case Node.With with -> {
        int declared = variables.size();
        Object value = evaluate(with.value(), dot);
        Flow flow = Values.isTrue(value) ? run(with.then(), value) : run(with.otherwise(), dot);
        dropVariablesAbove(declared);
        yield flow;
      }
      case Node.Range range -> range(range, dot);
      case Node.Break _ -> Flow.BREAK;
      case Node.Continue _ -> Flow.CONTINUE;
    };
  }

  private void include(Node.Include include, Object dot) {
    if (!defined.containsKey(include.name())) {
      throw new TemplateFailure(
          include.value().line(), "no template " + include.name() + " is defined");
    }
    Object value = evaluate(include.value(), dot);
    variables.push(new Variable("$", new Object[] {value}));
    run(defined.get(include.name()), value);
    variables.pop();
  }

  private Flow range(Node.Range range, Object dot) {
    int declared = variables.size();
    Object list = evaluate(range.list(), dot);
    if (list instanceof Map<?, ?> map) {
      budget.allocate((long) Budget.NODE * map.size());
    }
    Iterator<Map.Entry<Object, Object>> elements = Values.elements(list, range.list().line());
    if (!elements.hasNext()) {
      Flow flow = run(range.otherwise(), dot);
      dropVariablesAbove(declared);
      return flow;
    }
    while (elements.hasNext()) {
      Map.Entry<Object, Object> element = elements.next();
      if (!range.index().isEmpty()) {
        variables.push(new Variable(range.index(), new Object[] {element.getKey()}));
      }
      if (!range.element().isEmpty()) {
        variables.push(new Variable(range.element(), new Object[] {element.getValue()}));
      }
      Flow flow = run(range.then(), element.getValue());
      dropVariablesAbove(declared);
      if (flow == Flow.BREAK) {
        break;
      }
    }
    return Flow.NEXT;
  }

  private Object evaluate(Pipe pipe, Object dot) {
    Object value = null;
    boolean piped = false;
    for (Command command : pipe.commands()) {
      value = evaluate(pipe, command, dot, piped, value);
      piped = true;
    }
    if (pipe.declares()) {
      variables.push(new Variable(pipe.variable(), new Object[] {value}));
    } else if (!pipe.variable().isEmpty()) {
      findVariable(pipe.variable(), pipe.line()).value()[0] = value;
    }
    return value;
  }

  private Object evaluate(Pipe pipe, Command command, Object dot, boolean piped, Object last) {
    Value first = command.values().getFirst();
    int line = command.line();
    currentLine = line;
    budget.spend(Budget.STEP);
    if (!(first instanceof Value.Function function)) {
      if (piped || command.values().size() > 1) {
        throw new TemplateFailure(
            line, describe(first) + " is not a function and takes no arguments");
      }
      return evaluate(first, dot, line);
    }
    boolean stopsAt = function.name().equals("or");
    if (stopsAt || function.name().equals("and")) {
      return shortCircuit(command, dot, piped, last, stopsAt);
    }
    List<Object> arguments = new ArrayList<>();
    for (Value argument : command.values().subList(1, command.values().size())) {
      arguments.add(evaluate(argument, dot, line));
    }
    if (piped) {
      arguments.add(last);
    }
    if (function.name().equals("printf") && arguments.contains(null)) {
      absent.add(new GoTemplate.AbsentValue(line, "an argument of printf" + describeInputs(pipe)));
    }
    try {
      return Functions.call(function.name(), arguments, line, budget);
    } catch (TemplateFailure e) {
      throw new TemplateFailure(line, e.getMessage() + describeInputs(pipe), e.getCause());
    }
  }

  /** Names the variables of a pipe for a message. */
  private static String describeInputs(Pipe pipe) {
    List<String> paths = paths(pipe).distinct().toList();
    return paths.isEmpty() ? "" : " (reading " + String.join(", ", paths) + ")";
  }

  private static Stream<String> paths(Pipe pipe) {
    return pipe.commands().stream()
        .flatMap(command -> command.values().stream())
        .flatMap(value ->
            switch (value) {
              case Value.Inner inner -> paths(inner.pipe());
              case Value.Path path -> Stream.of(describe(path));
              case Value.Literal _, Value.Function _ -> Stream.empty();
            });
  }

  /** {@code and} and {@code or} stop at the first argument that decides the result. */
  private Object shortCircuit(
      Command command, Object dot, boolean piped, Object last, boolean stopsAt) {
    Object value = null;
    for (Value argument : command.values().subList(1, command.values().size())) {
      value = evaluate(argument, dot, command.line());
      if (Values.isTrue(value) == stopsAt) {
        return value;
      }
    }
    return piped ? last : value;
  }

  private Object evaluate(Value value, Object dot, int line) {
    budget.spend(Budget.NODE);
    return switch (value) {
      case Value.Literal literal -> literal.value();
      case Value.Path path -> {
        Object start = path.start().equals(".") ? dot : findVariable(path.start(), line).value()[0];
        yield selectFields(start, path.start(), path.fields(), line);
      }
      case Value.Inner(Pipe pipe, List<String> fields) ->
          selectFields(evaluate(pipe, dot), "(...)", fields, line);
      case Value.Function(String name) -> Functions.call(name, List.of(), line, budget);
    };
  }

  /** An absent field has no value, and neither has a field below it, as in Go. */
  private Object selectFields(Object start, String name, List<String> fields, int line) {
    budget.spend((long) Budget.NODE * fields.size());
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
            line, path + " is " + Values.describe(value) + ", so it has no field " + field);
      }
      path.append('.').append(field);
      value = map.get(field);
    }
    return value;
  }

  private Variable findVariable(String name, int line) {
    budget.spend(8L * variables.size());
    return variables.stream()
        .filter(variable -> variable.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new TemplateFailure(line, name + " is not declared"));
  }

  private static String describe(Pipe pipe) {
    Command last = pipe.commands().getLast();
    Value first = last.values().getFirst();
    return describe(first) + (first instanceof Value.Path ? "" : describeInputs(pipe));
  }

  private static String describe(Value value) {
    return switch (value) {
      case Value.Path path -> {
        String fields = String.join(".", path.fields());
        yield path.start().equals(".")
            ? "." + fields
            : path.start() + (fields.isEmpty() ? "" : "." + fields);
      }
      case Value.Function(String name) -> name;
      case Value.Literal _, Value.Inner _ -> "a value";
    };
  }
}

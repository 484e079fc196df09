package io.clusterapi.topology.template;

import java.util.List;

/** A template as it was read. */
sealed interface Node {
  record Text(String text) implements Node {}

  /** Writes a value, unless it only sets a variable. */
  record Write(Pipe pipe) implements Node {}

  record If(Pipe condition, List<Node> then, List<Node> otherwise) implements Node {}

  /** As if, with the value as the dot. */
  record With(Pipe value, List<Node> then, List<Node> otherwise) implements Node {}

  /**
   * @param index variable for index or key; empty if there is none
   * @param element variable for the element; empty if there is none
   */
  record Range(String index, String element, Pipe list, List<Node> then, List<Node> otherwise)
      implements Node {}

  /** Writes a template that {@code define} has named, with the value as its dot. */
  record Include(String name, Pipe value) implements Node {}

  record Break() implements Node {}

  record Continue() implements Node {}

  /**
   * Commands of which each hands its value to the next as last argument.
   *
   * @param variable set to the value; empty if there is none
   * @param declares whether the variable is a new one
   */
  record Pipe(int line, String variable, boolean declares, List<Command> commands) {}

  /** A function with arguments, or one value. */
  record Command(int line, List<Value> values) {}

  sealed interface Value {
    record Literal(Object value) implements Value {}

    /**
     * @param start {@code .}, {@code $} or {@code $name}
     */
    record Path(String start, List<String> fields) implements Value {}

    record Inner(Pipe pipe, List<String> fields) implements Value {}

    record Function(String name) implements Value {}
  }
}

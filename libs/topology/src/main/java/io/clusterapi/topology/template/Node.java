package io.clusterapi.topology.template;

import java.util.List;

/** A node of a parsed template. */
sealed interface Node {
  record Text(String text) implements Node {}

  /** Writes a value, unless it only sets a variable. */
  record Write(Pipe pipe) implements Node {}

  record If(Pipe condition, List<Node> then, List<Node> otherwise) implements Node {}

  /** Like {@link If}, with the value as the dot. */
  record With(Pipe value, List<Node> then, List<Node> otherwise) implements Node {}

  /**
   * @param index the variable for the index or key; may be empty
   * @param element the variable for the element; may be empty
   */
  record Range(String index, String element, Pipe list, List<Node> then, List<Node> otherwise)
      implements Node {}

  /** Writes a template that {@code define} has named, with the value as its dot. */
  record Include(String name, Pipe value) implements Node {}

  record Break() implements Node {}

  record Continue() implements Node {}

  /**
   * A chain of commands. Each passes its value to the next as the last argument.
   *
   * @param variable the variable that receives the value; may be empty
   * @param declares whether the variable is new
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

package io.clusterapi.topology.template;

import io.clusterapi.topology.template.Node.Command;
import io.clusterapi.topology.template.Node.Pipe;
import io.clusterapi.topology.template.Node.Value;
import java.util.List;
import java.util.Map;

/** Finds the variables that a template reads. Inside range and with, the dot is not the root. */
final class References {
  private final Map<String, Integer> names;

  References(Map<String, Integer> names) {
    this.names = names;
  }

  void collect(List<Node> nodes, boolean dotIsRoot) {
    for (Node node : nodes) {
      if (node instanceof Node.Write write) {
        collect(write.pipe(), dotIsRoot);
      } else if (node instanceof Node.Include include) {
        collect(include.value(), dotIsRoot);
      } else if (node instanceof Node.If condition) {
        collect(condition.condition(), dotIsRoot);
        collect(condition.then(), dotIsRoot);
        collect(condition.otherwise(), dotIsRoot);
      } else if (node instanceof Node.With with) {
        collect(with.value(), dotIsRoot);
        collect(with.then(), false);
        collect(with.otherwise(), dotIsRoot);
      } else if (node instanceof Node.Range range) {
        collect(range.list(), dotIsRoot);
        collect(range.then(), false);
        collect(range.otherwise(), dotIsRoot);
      }
    }
  }

  private void collect(Pipe pipe, boolean dotIsRoot) {
    for (Command command : pipe.commands()) {
      for (Value value : command.values()) {
        if (value instanceof Value.Inner inner) {
          collect(inner.pipe(), dotIsRoot);
        } else if (value instanceof Value.Path path
            && !path.fields().isEmpty()
            && (path.start().equals("$") || (path.start().equals(".") && dotIsRoot))) {
          names.putIfAbsent(path.fields().get(0), command.line());
        }
      }
    }
  }
}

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
      switch (node) {
        case Node.Write write -> collect(write.pipe(), dotIsRoot);
        case Node.Include include -> collect(include.value(), dotIsRoot);
        case Node.If condition -> {
          collect(condition.condition(), dotIsRoot);
          collect(condition.then(), dotIsRoot);
          collect(condition.otherwise(), dotIsRoot);
        }
        case Node.With with -> {
          collect(with.value(), dotIsRoot);
          collect(with.then(), false);
          collect(with.otherwise(), dotIsRoot);
        }
        case Node.Range range -> {
          collect(range.list(), dotIsRoot);
          collect(range.then(), false);
          collect(range.otherwise(), dotIsRoot);
        }
        case Node.Text _, Node.Break _, Node.Continue _ -> {}
      }
    }
  }

  private void collect(Pipe pipe, boolean dotIsRoot) {
    for (Command command : pipe.commands()) {
      for (Value value : command.values()) {
        switch (value) {
          case Value.Inner inner -> collect(inner.pipe(), dotIsRoot);
          case Value.Path(String start, List<String> fields) -> {
            if (!fields.isEmpty() && (start.equals("$") || (start.equals(".") && dotIsRoot))) {
              names.putIfAbsent(fields.getFirst(), command.line());
            }
          }
          case Value.Literal _, Value.Function _ -> {}
        }
      }
    }
  }
}

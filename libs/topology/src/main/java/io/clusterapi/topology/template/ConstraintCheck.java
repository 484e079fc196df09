package io.clusterapi.topology.template;

import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.template.Node.Command;
import io.clusterapi.topology.template.Node.Pipe;
import io.clusterapi.topology.template.Node.Value;
import java.util.List;

/**
 * Checks the literal version constraints that a template reads for all values of its variables. It
 * skips the bodies of blocks, because a template works as long as it does not enter them.
 */
final class ConstraintCheck {
  private static final String FUNCTION = "semverCompare";

  private final Budget budget;

  ConstraintCheck(Budget budget) {
    this.budget = budget;
  }

  void check(List<Node> nodes) {
    for (Node node : nodes) {
      switch (node) {
        case Node.Write write -> check(write.pipe());
        case Node.Include include -> check(include.value());
        case Node.If condition -> check(condition.condition());
        case Node.With with -> check(with.value());
        case Node.Range range -> check(range.list());
        case Node.Text _, Node.Break _, Node.Continue _ -> {}
      }
    }
  }

  private void check(Pipe pipe) {
    pipe.commands().forEach(this::check);
  }

  private void check(Command command) {
    List<Value> values = command.values();
    String function = values.get(0) instanceof Value.Function called ? called.name() : "";
    boolean shortCircuits = function.equals("and") || function.equals("or");
    for (Value value : shortCircuits ? values.stream().limit(2).toList() : values) {
      if (value instanceof Value.Inner inner) {
        check(inner.pipe());
      }
    }
    if (function.equals(FUNCTION)
        && values.size() > 1
        && values.get(1) instanceof Value.Literal literal
        && literal.value() instanceof String range) {
      VersionRange.checkFirstGroup(new Arguments(FUNCTION, List.of(range), command.line(), budget));
    }
  }
}

package io.clusterapi.topology.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.cel.runtime.CelEvaluationListener;
import io.clusterapi.topology.limit.BoundedPattern;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts one evaluation of a CEL expression against a budget. The library has no cost limit, but it
 * reports the value of each subexpression. So a call is counted when its last operand is known,
 * before the call runs.
 */
final class CelCost implements CelEvaluationListener {
  /** A failed call makes an exception, and {@code all} and {@code exists} go on after it. */
  static final int FAILED_CALL = 100 * Budget.STEP;

  /** Functions that do not read the contents of their operands. */
  private static final Set<String> SHALLOW =
      Set.of(
          "",
          "_[_]",
          "_[?_]",
          "_?._",
          "size",
          "_+_",
          "!_",
          "-_",
          "@not_strictly_false",
          "hasValue");

  /** Functions that skip operands. The interpreter runs them itself, at a constant cost. */
  private static final Set<String> LAZY = Set.of("_&&_", "_||_", "_?_:_", "or", "orValue");

  /**
   * A function call, or the selection of a field.
   *
   * @param function empty for a selection
   */
  record Call(long id, String function, List<Long> operandIds) {}

  private final Map<Long, Call> callsByLastOperand;
  private final Map<String, Long> functionCosts;
  private final Budget steps;

  /** Pays for the work that depends on the operands of a call. */
  private final Budget budget;

  private final Map<Long, Object> values = new HashMap<>();
  private Call running;
  private LimitExceeded exceeded;

  CelCost(
      Map<Long, Call> callsByLastOperand,
      Map<String, Long> functionCosts,
      Budget steps,
      Budget budget) {
    this.steps = steps;
    this.functionCosts = functionCosts;
    this.callsByLastOperand = callsByLastOperand;
    this.budget = budget;
  }

  /** The calls of an expression, by the id of their last operand. */
  static Map<Long, Call> findCalls(CelAbstractSyntaxTree ast) {
    Map<Long, Call> calls = new HashMap<>();
    for (var node : CelNavigableAst.fromAst(ast).getRoot().allNodes().toList()) {
      CelExpr expression = node.expr();
      List<Long> operands = new ArrayList<>();
      String function = "";
      if (node.getKind() == CelExpr.ExprKind.Kind.SELECT) {
        operands.add(expression.select().operand().id());
      } else if (node.getKind() == CelExpr.ExprKind.Kind.CALL) {
        function = expression.call().function();
        expression.call().target().ifPresent(target -> operands.add(target.id()));
        expression.call().args().forEach(argument -> operands.add(argument.id()));
      }
      if (!operands.isEmpty() && !LAZY.contains(function)) {
        calls.put(operands.getLast(), new Call(expression.id(), function, operands));
      }
    }
    return calls;
  }

  @Override
  public void callback(CelExpr expression, Object value) {
    requireWithinLimits();
    try {
      if (running != null && running.id() != expression.id()) {
        budget.spend(FAILED_CALL);
      } else {
        steps.spend(Budget.STEP);
      }
      values.put(expression.id(), value);
      running = callsByLastOperand.get(expression.id());
      if (running != null) {
        spendOn(running.function(), running.operandIds().stream().map(values::get).toList());
      }
    } catch (LimitExceeded e) {
      exceeded = e;
      throw e;
    }
  }

  /** Logical operators absorb errors, so the caller must also check after the evaluation. */
  void requireWithinLimits() {
    if (exceeded != null) {
      throw exceeded;
    }
  }

  private void spendOn(String function, List<Object> operands) {
    long first = Budget.shallowSize(operands.get(0));
    long second = operands.size() > 1 ? Budget.shallowSize(operands.get(1)) : 0;
    steps.spend(functionCosts.getOrDefault(function, 0L));
    if (readsOneValue(function, operands)) {
      budget.spend(first + second);
      return;
    }
    if (SHALLOW.contains(function)) {
      if (function.equals("_+_")) {
        budget.allocate(first + second + bytesIn(operands));
      } else if (operands.get(0) instanceof String || function.startsWith("_[")) {
        budget.spend(operands.get(0) instanceof String ? first : second);
      }
      return;
    }
    long size = budget.measure(operands);
    switch (function) {
      case "_==_", "_!=_", "_<_", "_<=_", "_>_", "_>=_", "@in", "startsWith", "endsWith" -> {}
      case "lists.range" ->
          budget.allocate(
              operands.get(0) instanceof Long count
                  ? Math.min(count, Integer.MAX_VALUE) * Budget.NODE
                  : 0);
      case "contains", "indexOf", "lastIndexOf" -> budget.spend(first * (Budget.NODE + second));
      case "distinct" -> budget.spend(size * first / 8);
      case "sets.contains", "sets.intersects", "sets.equivalent" ->
          budget.spend(size * Math.min(first, second) / 4);
      case "matches" ->
          budget.spend(
              first
                  * (Budget.NODE
                      + 2
                          * BoundedPattern.spendOnCompilation(
                              String.valueOf(operands.get(1)), budget)));
      case "find", "findAll" -> {
        if (operands.get(0) instanceof String text && operands.get(1) instanceof String pattern) {
          long limit = operands.size() > 2 && operands.get(2) instanceof Long given ? given : -1;
          CelPatterns.spendOnSearch(text, pattern, function.equals("find") ? 1 : limit, budget);
        }
      }
      case "split" -> budget.allocate(size + Budget.NODE * countMatches(operands));
      case "replace" ->
          budget.allocate(size + Budget.shallowSize(operands.get(2)) * countMatches(operands));
      case "join" -> budget.allocate(size + first / 4 * second);
      default -> {
        budget.allocate(size);
        budget.spend(4 * size);
      }
    }
  }

  /** A test for null or for a key costs the same in an object of any size. */
  private static boolean readsOneValue(String function, List<Object> operands) {
    return switch (function) {
      case "_==_", "_!=_" -> operands.contains(NullValue.NULL_VALUE);
      case "@in" -> operands.get(0) instanceof String && operands.get(1) instanceof Map;
      default -> false;
    };
  }

  private static long bytesIn(List<Object> operands) {
    return operands.stream()
        .mapToLong(operand -> operand instanceof CelByteString bytes ? bytes.size() : 0)
        .sum();
  }

  /** How often the second operand occurs in the first. Counts the search at its worst. */
  private long countMatches(List<Object> operands) {
    if (!(operands.get(0) instanceof String text) || !(operands.get(1) instanceof String part)) {
      return 0;
    }
    budget.spend((long) text.length() * (Budget.NODE + part.length()));
    return Budget.countOccurrences(text, part);
  }
}

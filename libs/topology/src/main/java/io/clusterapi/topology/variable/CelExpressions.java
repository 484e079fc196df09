package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.bundle.CelBuilder;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.extensions.CelExtensions;
import io.clusterapi.topology.cel.BoundedCel;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.limit.Budget;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** CEL for the rules of variables: with {@code self}, {@code oldSelf}, numbers and formats. */
final class CelExpressions {
  private static final BoundedCel UNTYPED = new BoundedCel(builderFor(SimpleType.DYN));

  private CelExpressions() {}

  private static CelBuilder builderFor(CelType self) {
    return BoundedCel.builder()
        .addVar("self", self)
        .addVar("oldSelf", self)
        .addFunctionDeclarations(CelFormat.DECLARATION)
        .addFunctionBindings(CelFormat.BINDING)
        .addCompilerLibraries(CelExtensions.math())
        .addRuntimeLibraries(CelExtensions.math());
  }

  /** Checks the syntax and the types of an expression about a value of this schema. */
  static Optional<String> findProblem(
      String expression, JsonNode schema, CelKind result, Budget budget) {
    BoundedCel.spendOnCompilation(expression, budget);
    budget.spend(Budget.STEP * Budget.countNodes(schema));
    CelSchema types = new CelSchema(schema);
    try {
      CelKind found =
          new BoundedCel(builderFor(types.self()).setTypeProvider(types))
              .check(expression)
              .getResultType()
              .kind();
      return found == result || found == CelKind.DYN
          ? Optional.empty()
          : Optional.of("must evaluate to a " + result.name().toLowerCase(Locale.ROOT));
    } catch (CelFailure e) {
      return Optional.of("must be a CEL expression: " + e.getMessage());
    }
  }

  /**
   * Evaluates without types, so that a class that was admitted without the type check keeps
   * working.
   *
   * @throws io.clusterapi.topology.limit.LimitExceeded if the evaluation costs too much
   */
  static Object evaluate(String expression, Map<String, Object> variables, Budget budget)
      throws CelFailure {
    return UNTYPED.compile(expression).evaluate(variables, budget);
  }
}

package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerBuilder;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import io.clusterapi.topology.limit.Budget;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * CEL with the libraries for texts, lists, sets, numbers and optional values. Loads at first use.
 */
final class CelExpressions {
  private static final int MAX_CACHED = 1_000;

  /** The work to compile an expression, and the further work for each of its characters. */
  private static final int COMPILATION = 200_000;

  private static final int COMPILATION_PER_CHARACTER = 2_000;

  private static final CelOptions OPTIONS =
      CelOptions.current().enableHeterogeneousNumericComparisons(true).build();
  private static final CelCompiler UNTYPED = compilerFor(SimpleType.DYN).build();
  private static final CelRuntime RUNTIME =
      CelRuntimeFactory.standardCelRuntimeBuilder()
          .setOptions(OPTIONS)
          .addFunctionBindings(CelFormat.BINDING)
          .addLibraries(
              CelExtensions.strings(),
              CelExtensions.lists(),
              CelExtensions.sets(OPTIONS),
              CelExtensions.math(OPTIONS),
              CelExtensions.optional())
          .build();
  private static final Map<String, Compiled> CACHE = new ConcurrentHashMap<>();

  private record Compiled(CelRuntime.Program program, Map<Long, CelCost.Call> calls) {}

  private CelExpressions() {}

  /** An expression failed, for example on a field that the value lacks. */
  static final class EvaluationFailed extends Exception {
    private static final long serialVersionUID = 1L;

    EvaluationFailed(Throwable cause) {
      super(cause.getMessage(), cause);
    }
  }

  private static CelCompilerBuilder compilerFor(CelType self) {
    return CelCompilerFactory.standardCelCompilerBuilder()
        .setOptions(OPTIONS)
        .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
        .addVar("self", self)
        .addVar("oldSelf", self)
        .addFunctionDeclarations(CelFormat.DECLARATION)
        .addLibraries(
            CelExtensions.strings(),
            CelExtensions.lists(),
            CelExtensions.sets(OPTIONS),
            CelExtensions.math(OPTIONS),
            CelExtensions.optional());
  }

  /** Checks the syntax and the types of an expression about a value of this schema. */
  static Optional<String> findProblem(
      String expression, JsonNode schema, CelKind result, Budget budget) {
    budget.spend(
        COMPILATION
            + (long) COMPILATION_PER_CHARACTER * expression.length()
            + Budget.STEP * Budget.countNodes(schema));
    CelSchema types = new CelSchema(schema);
    try {
      CelKind found =
          compilerFor(types.self())
              .setTypeProvider(types)
              .build()
              .compile(expression)
              .getAst()
              .getResultType()
              .kind();
      return found == result || found == CelKind.DYN
          ? Optional.empty()
          : Optional.of("must evaluate to a " + result.name().toLowerCase(Locale.ROOT));
    } catch (CelValidationException e) {
      String first = e.getMessage().lines().findFirst().orElse("");
      return Optional.of("must be a CEL expression: " + first.replaceFirst("^ERROR: ", ""));
    }
  }

  /**
   * Evaluates without types, so that a class that was admitted without the type check keeps
   * working.
   *
   * @throws LimitExceeded if the evaluation costs too much
   */
  static Object evaluate(String expression, Map<String, Object> variables, Budget budget)
      throws EvaluationFailed {
    Compiled compiled = compile(expression);
    CelCost cost = new CelCost(compiled.calls(), budget);
    budget.releaseMemory();
    budget.spend(10L * Budget.STEP);
    try {
      Object result = compiled.program().trace(variables, cost);
      cost.requireWithinLimits();
      return result;
    } catch (CelEvaluationException e) {
      cost.requireWithinLimits();
      budget.spend(CelCost.FAILED_CALL);
      throw new EvaluationFailed(e);
    }
  }

  private static Compiled compile(String expression) throws EvaluationFailed {
    Compiled compiled = CACHE.get(expression);
    if (compiled != null) {
      return compiled;
    }
    try {
      CelAbstractSyntaxTree ast = UNTYPED.compile(expression).getAst();
      compiled = new Compiled(RUNTIME.createProgram(ast), CelCost.findCalls(ast));
    } catch (CelEvaluationException | CelValidationException e) {
      throw new EvaluationFailed(e);
    }
    if (CACHE.size() >= MAX_CACHED) {
      CACHE.clear();
    }
    CACHE.put(expression, compiled);
    return compiled;
  }
}

package io.clusterapi.topology.cel;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.extensions.CelExtensions;
import dev.cel.extensions.CelStringExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import io.clusterapi.topology.limit.Budget;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A CEL environment whose evaluations count against a {@link Budget}. A feature adds its variables
 * and functions to {@link #builder}, and keeps one instance, which caches the programs. The first
 * use in a process loads the library, which takes about a second.
 */
public final class BoundedCel {
  public static final CelOptions OPTIONS =
      CelOptions.current().enableHeterogeneousNumericComparisons(true).build();

  /**
   * The library's {@code format} is left out, because {@link CelCost} does not bound its output.
   */
  private static final Set<CelStringExtensions.Function> STRING_FUNCTIONS =
      EnumSet.complementOf(EnumSet.of(CelStringExtensions.Function.FORMAT));

  private static final int MAX_CACHED = 1_000;
  private static final int COMPILATION = 200_000;
  private static final int COMPILATION_PER_CHARACTER = 2_000;

  private final Cel cel;
  private final Map<String, Long> functionCosts;
  private final boolean largeValues;
  private final Map<String, Program> programs = new ConcurrentHashMap<>();

  public BoundedCel(CelBuilder builder) {
    this(builder, Map.of(), false);
  }

  private BoundedCel(CelBuilder builder, Map<String, Long> functionCosts, boolean largeValues) {
    this.cel = builder.build();
    this.functionCosts = Map.copyOf(functionCosts);
    this.largeValues = largeValues;
  }

  /**
   * An environment whose variables hold whole API objects; see {@link Budget#forLargeValues}.
   *
   * @param functionCosts the fixed work of each call, for functions that do more than read their
   *     operands
   */
  public static BoundedCel forObjects(CelBuilder builder, Map<String, Long> functionCosts) {
    return new BoundedCel(builder, functionCosts, true);
  }

  /** CEL with the libraries for strings, lists, sets, optional values and regular expressions. */
  public static CelBuilder builder() {
    CelBuilder builder =
        CelFactory.standardCelBuilder()
            .setOptions(OPTIONS)
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addCompilerLibraries(
                CelExtensions.strings(STRING_FUNCTIONS),
                CelExtensions.lists(),
                CelExtensions.sets(OPTIONS),
                CelExtensions.optional())
            .addRuntimeLibraries(
                CelExtensions.strings(STRING_FUNCTIONS),
                CelExtensions.lists(),
                CelExtensions.sets(OPTIONS),
                CelExtensions.optional());
    CelPatterns.addTo(builder);
    return builder;
  }

  /** Counts a compilation. Call it even for a cached program, so that every process agrees. */
  public static void spendOnCompilation(String expression, Budget budget) {
    budget.spend(COMPILATION + (long) COMPILATION_PER_CHARACTER * expression.length());
  }

  /** Checks the syntax and the types of an expression. */
  public CelAbstractSyntaxTree check(String expression) throws CelFailure {
    try {
      return cel.compile(expression).getAst();
    } catch (CelValidationException e) {
      String first = e.getMessage().lines().findFirst().orElse("");
      throw new CelFailure(first.replaceFirst("^ERROR: ", ""), e);
    }
  }

  public Program compile(String expression) throws CelFailure {
    Program program = programs.get(expression);
    if (program == null) {
      program = new Program(check(expression));
      if (programs.size() >= MAX_CACHED) {
        programs.clear();
      }
      programs.put(expression, program);
    }
    return program;
  }

  /** A compiled expression. Threads may share it. */
  public final class Program {
    private final CelAbstractSyntaxTree tree;
    private final CelRuntime.Program runnable;
    private final Map<Long, CelCost.Call> calls;

    private Program(CelAbstractSyntaxTree tree) throws CelFailure {
      this.tree = tree;
      this.calls = CelCost.findCalls(tree);
      try {
        this.runnable = cel.createProgram(tree);
      } catch (CelEvaluationException e) {
        throw new CelFailure(e.getMessage(), e);
      }
    }

    public CelAbstractSyntaxTree tree() {
      return tree;
    }

    /**
     * @throws io.clusterapi.topology.limit.LimitExceeded if the evaluation costs too much
     */
    public Object evaluate(Map<String, ?> variables, Budget budget) throws CelFailure {
      CelCost cost =
          new CelCost(calls, functionCosts, budget, largeValues ? budget.forLargeValues() : budget);
      budget.releaseMemory();
      budget.spend(10L * Budget.STEP);
      try {
        Object result = runnable.trace(variables, cost);
        cost.requireWithinLimits();
        return result;
      } catch (CelEvaluationException e) {
        cost.requireWithinLimits();
        budget.spend(CelCost.FAILED_CALL);
        throw new CelFailure(e.getMessage(), e);
      }
    }
  }
}

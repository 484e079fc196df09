package io.clusterapi.gateway.host.admission;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOptions;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelFunctionOverload;
import dev.cel.runtime.CelRuntime;
import io.clusterapi.gateway.access.HostAuthorizer.Decision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * CEL with the variables of admission, and with Kubernetes' libraries for lists, regular
 * expressions and the authorizer. The class loads with the first expression.
 */
final class KubernetesCel {
  private static final int MAX_CACHED_PROGRAMS = 1_000;
  private static final CelType LIST = ListType.create(SimpleType.DYN);
  private static final CelOptions OPTIONS =
      CelOptions.current()
          .enableHeterogeneousNumericComparisons(true)
          .comprehensionMaxIterations(1_000_000)
          .build();
  private static final Cel CEL = build();
  private static final Map<String, CelRuntime.Program> PROGRAMS = new ConcurrentHashMap<>();

  private KubernetesCel() {}

  static CelRuntime.Program compile(String expression)
      throws CelValidationException, CelEvaluationException {
    CelRuntime.Program program = PROGRAMS.get(expression);
    if (program == null) {
      CelAbstractSyntaxTree tree = CEL.compile(expression).getAst();
      if (tree.getReferenceMap().values().stream()
          .anyMatch(used -> used.overloadIds().contains("lists_range"))) {
        throw new CelScope.Failure(
            "the gateway cannot compile it: lists.range would exceed the cost budget");
      }
      program = CEL.createProgram(tree);
      if (PROGRAMS.size() >= MAX_CACHED_PROGRAMS) {
        PROGRAMS.clear();
      }
      PROGRAMS.put(expression, program);
    }
    return program;
  }

  private static Cel build() {
    CelBuilder cel =
        CelFactory.standardCelBuilder()
            .setOptions(OPTIONS)
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addCompilerLibraries(
                CelExtensions.optional(),
                CelExtensions.strings(),
                CelExtensions.sets(OPTIONS),
                CelExtensions.comprehensions(),
                CelExtensions.lists())
            .addRuntimeLibraries(
                CelExtensions.optional(),
                CelExtensions.strings(),
                CelExtensions.sets(OPTIONS),
                CelExtensions.comprehensions(),
                CelExtensions.lists());
    for (String variable :
        List.of(
            "object",
            "oldObject",
            "request",
            "params",
            "namespaceObject",
            "variables",
            "authorizer",
            "authorizer.requestResource")) {
      cel.addVar(variable, SimpleType.DYN);
    }
    addLists(cel);
    addRegularExpressions(cel);
    addAuthorizer(cel);
    return cel.build();
  }

  private static void addLists(CelBuilder cel) {
    addMethod(
        cel, "isSorted", SimpleType.BOOL, List.of(List.class), args -> isSorted((List<?>) args[0]));
    addMethod(cel, "sum", SimpleType.DYN, List.of(List.class), args -> sum((List<?>) args[0]));
    addMethod(
        cel,
        "min",
        SimpleType.DYN,
        List.of(List.class),
        args -> Collections.min((List<?>) args[0], KubernetesCel::compare));
    addMethod(
        cel,
        "max",
        SimpleType.DYN,
        List.of(List.class),
        args -> Collections.max((List<?>) args[0], KubernetesCel::compare));
    addMethod(
        cel,
        "indexOf",
        SimpleType.INT,
        List.of(List.class, Object.class),
        args -> (long) ((List<?>) args[0]).indexOf(args[1]));
    addMethod(
        cel,
        "lastIndexOf",
        SimpleType.INT,
        List.of(List.class, Object.class),
        args -> (long) ((List<?>) args[0]).lastIndexOf(args[1]));
  }

  private static void addRegularExpressions(CelBuilder cel) {
    addMethod(
        cel,
        "find",
        SimpleType.STRING,
        List.of(String.class, String.class),
        args -> findAll(args[0], args[1], 1).stream().findFirst().orElse(""));
    addMethod(
        cel,
        "findAll",
        LIST,
        List.of(String.class, String.class),
        args -> findAll(args[0], args[1], -1));
    addMethod(
        cel,
        "findAll",
        LIST,
        List.of(String.class, String.class, Long.class),
        args -> findAll(args[0], args[1], (Long) args[2]));
  }

  private static void addAuthorizer(CelBuilder cel) {
    List<Class<?>> withText = List.of(CelAuthorizer.class, String.class);
    for (String step : CelAuthorizer.STEPS) {
      addMethod(
          cel,
          step,
          SimpleType.DYN,
          withText,
          args -> ((CelAuthorizer) args[0]).with(step, (String) args[1]));
    }
    addMethod(
        cel,
        "serviceAccount",
        SimpleType.DYN,
        List.of(CelAuthorizer.class, String.class, String.class),
        args -> ((CelAuthorizer) args[0]).asServiceAccount((String) args[1], (String) args[2]));
    addMethod(
        cel,
        "check",
        SimpleType.DYN,
        withText,
        args -> ((CelAuthorizer) args[0]).check((String) args[1]));
    addMethod(
        cel,
        "allowed",
        SimpleType.BOOL,
        List.of(Decision.class),
        args -> ((Decision) args[0]).allowed());
    addMethod(
        cel,
        "reason",
        SimpleType.STRING,
        List.of(Decision.class),
        args -> ((Decision) args[0]).reason());
  }

  /**
   * @param arguments the classes of the receiver and of the arguments
   */
  private static void addMethod(
      CelBuilder cel,
      String name,
      CelType result,
      List<Class<?>> arguments,
      CelFunctionOverload body) {
    String id = "kubernetes_" + name + "_" + arguments.size();
    List<CelType> types = arguments.stream().map(KubernetesCel::typeOf).toList();
    cel.addFunctionDeclarations(
        CelFunctionDecl.newFunctionDeclaration(
            name, CelOverloadDecl.newMemberOverload(id, result, types)));
    cel.addFunctionBindings(CelFunctionBinding.from(id, arguments, body));
  }

  private static CelType typeOf(Class<?> type) {
    return Map.<Class<?>, CelType>of(
            List.class, LIST, String.class, SimpleType.STRING, Long.class, SimpleType.INT)
        .getOrDefault(type, SimpleType.DYN);
  }

  private static boolean isSorted(List<?> items) {
    return IntStream.range(1, items.size())
        .allMatch(i -> compare(items.get(i - 1), items.get(i)) <= 0);
  }

  private static Object sum(List<?> items) {
    if (items.stream().allMatch(Long.class::isInstance)) {
      return items.stream().mapToLong(Long.class::cast).reduce(0, Math::addExact);
    }
    return items.stream().mapToDouble(item -> ((Number) item).doubleValue()).sum();
  }

  @SuppressWarnings("unchecked") // Items of different types end with an error of the expression.
  private static int compare(Object left, Object right) {
    return ((Comparable<Object>) left).compareTo(right);
  }

  /**
   * @param limit negative for all matches
   */
  private static List<String> findAll(Object text, Object pattern, long limit) {
    Matcher matcher = Pattern.compile((String) pattern).matcher((String) text);
    List<String> found = new ArrayList<>();
    while (found.size() != limit && matcher.find()) {
      found.add(matcher.group());
    }
    return found;
  }
}

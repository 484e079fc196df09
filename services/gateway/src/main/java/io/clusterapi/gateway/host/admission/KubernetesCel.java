package io.clusterapi.gateway.host.admission;

import dev.cel.bundle.CelBuilder;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.extensions.CelExtensions;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelFunctionOverload;
import io.clusterapi.gateway.access.HostAuthorizer.Decision;
import io.clusterapi.topology.cel.BoundedCel;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.limit.Budget;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * CEL with the variables of admission, and with Kubernetes' libraries for lists, regular
 * expressions and the authorizer. The class loads with the first expression.
 */
final class KubernetesCel {
  /** As in Kubernetes, a call of the authorizer costs as much as 350,000 steps. */
  private static final long AUTHORIZER_COST = 350_000L * Budget.STEP;

  private static final CelType LIST = ListType.create(SimpleType.DYN);
  private static final BoundedCel CEL = build();

  private KubernetesCel() {}

  static BoundedCel.Program compile(String expression) throws CelFailure {
    return CEL.compile(expression);
  }

  private static BoundedCel build() {
    CelBuilder cel =
        BoundedCel.builder()
            .addCompilerLibraries(CelExtensions.comprehensions())
            .addRuntimeLibraries(CelExtensions.comprehensions());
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
    addAuthorizer(cel);
    return BoundedCel.forObjects(cel, Map.of("check", AUTHORIZER_COST));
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
    return Map.<Class<?>, CelType>of(List.class, LIST, String.class, SimpleType.STRING)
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
}

package io.clusterapi.topology.cel;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.cel.bundle.CelBuilder;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import io.clusterapi.topology.limit.BoundedPattern;
import io.clusterapi.topology.limit.Budget;
import java.util.ArrayList;
import java.util.List;

/**
 * Kubernetes' {@code find} and {@code findAll}. A function cannot reach the budget, so {@link
 * CelCost} first runs the same search with a {@link BoundedPattern}.
 */
final class CelPatterns {
  private static final CelType TEXT = SimpleType.STRING;
  private static final CelType LIST = ListType.create(SimpleType.DYN);

  private CelPatterns() {}

  static void addTo(CelBuilder cel) {
    cel.addFunctionDeclarations(
        CelFunctionDecl.newFunctionDeclaration(
            "find", CelOverloadDecl.newMemberOverload("find", TEXT, TEXT, TEXT)),
        CelFunctionDecl.newFunctionDeclaration(
            "findAll",
            CelOverloadDecl.newMemberOverload("find_all", LIST, TEXT, TEXT),
            CelOverloadDecl.newMemberOverload("find_some", LIST, TEXT, TEXT, SimpleType.INT)));
    cel.addFunctionBindings(
        CelFunctionBinding.from(
            "find",
            String.class,
            String.class,
            (text, pattern) -> findAll(text, pattern, 1).stream().findFirst().orElse("")),
        CelFunctionBinding.from(
            "find_all", String.class, String.class, (text, pattern) -> findAll(text, pattern, -1)),
        CelFunctionBinding.from(
            "find_some",
            List.of(String.class, String.class, Long.class),
            args -> findAll((String) args[0], (String) args[1], (Long) args[2])));
  }

  /**
   * @param limit negative for all matches
   */
  static void spendOnSearch(String text, String pattern, long limit, Budget budget) {
    Matcher matcher = BoundedPattern.compile(pattern, budget).matcher(text);
    for (long found = 0; found != limit && matcher.find(); found++) {
      budget.allocate((long) Budget.NODE + matcher.end() - matcher.start());
    }
  }

  private static List<String> findAll(String text, String pattern, long limit) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    List<String> found = new ArrayList<>();
    while (found.size() != limit && matcher.find()) {
      found.add(matcher.group());
    }
    return found;
  }
}

package io.clusterapi.topology.health;

import dev.cel.bundle.CelBuilder;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import io.clusterapi.topology.cel.BoundedCel;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.health.ConditionQuery.Subject;
import io.clusterapi.topology.limit.Budget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A compiled entry of {@code unhealthyExpressions}. As in upstream, it sees only the conditions of
 * a Machine and of its Node, so its result depends only on the answers to its queries.
 */
public final class HealthExpression {
  private static final long MAX_WORK = 1_000_000;
  private static final String HAS = "has_condition";
  private static final String HAS_SINCE = "has_condition_since";
  private static final CelType RECEIVER = OpaqueType.create("conditions");
  private static final BoundedCel CEL = build();

  /** The value of the variables {@code machine} and {@code node}. */
  private record Receiver(Subject subject, Predicate<ConditionQuery> answers) {
    /** CEL's errors print it, and a condition's message must be the same in every plan. */
    @Override
    public String toString() {
      return subject.name().toLowerCase(Locale.ROOT);
    }
  }

  /** A condition with a status, which the expression may ask for. */
  public record Interest(Subject subject, String type, String status) {}

  private final BoundedCel.Program program;
  private final List<Interest> interests = new ArrayList<>();
  private boolean usesNode;
  private boolean hasComputedQuery;

  private HealthExpression(BoundedCel.Program program) {
    this.program = program;
  }

  /**
   * @throws CelFailure if the syntax, a type, or a literal status or duration is wrong
   */
  public static HealthExpression compile(String text) throws CelFailure {
    HealthExpression expression = new HealthExpression(CEL.compile(text));
    CelKind result = expression.program.tree().getResultType().kind();
    if (result != CelKind.BOOL) {
      throw new CelFailure("its result is not a bool");
    }
    try {
      CelNavigableAst.fromAst(expression.program.tree())
          .getRoot()
          .allNodes()
          .forEach(node -> expression.read(node.expr()));
    } catch (IllegalArgumentException e) {
      throw new CelFailure(e.getMessage());
    }
    return expression;
  }

  /** Without a Node, such an expression is false. */
  public boolean usesNode() {
    return usesNode;
  }

  /** All conditions that it can ask for; empty if it computes a type, a status or a receiver. */
  public Optional<List<Interest>> interests() {
    return hasComputedQuery ? Optional.empty() : Optional.of(List.copyOf(interests));
  }

  /**
   * @param whole pays for this evaluation, which also has a limit of its own
   * @throws io.clusterapi.topology.limit.LimitExceeded if the evaluation costs too much
   */
  public boolean evaluate(Predicate<ConditionQuery> answers, Budget whole) throws CelFailure {
    Map<String, Receiver> variables =
        Map.of(
            "machine", new Receiver(Subject.MACHINE, answers),
            "node", new Receiver(Subject.NODE, answers));
    if (program.evaluate(variables, whole.part(MAX_WORK, "one expression"))
        instanceof Boolean result) {
      return result;
    }
    throw new CelFailure("its result is not a bool");
  }

  private void read(CelExpr node) {
    usesNode |= findSubject(node).equals(Optional.of(Subject.NODE));
    // The variable of a loop may hide machine or node.
    hasComputedQuery |= node.getKind() == CelExpr.ExprKind.Kind.COMPREHENSION;
    if (node.getKind() != CelExpr.ExprKind.Kind.CALL
        || !List.of(HAS, HAS_SINCE).contains(node.call().function())) {
      return;
    }
    List<CelExpr> arguments = node.call().args();
    Optional<Subject> subject = node.call().target().flatMap(HealthExpression::findSubject);
    Optional<String> type = findLiteral(arguments.get(0));
    Optional<String> status = findLiteral(arguments.get(1));
    status.ifPresent(ConditionQuery::requireStatus);
    if (node.call().function().equals(HAS_SINCE)) {
      findLiteral(arguments.getLast()).ifPresent(ConditionQuery::parseDuration);
    }
    if (subject.isPresent() && type.isPresent() && status.isPresent()) {
      interests.add(new Interest(subject.get(), type.get(), status.get()));
    } else {
      hasComputedQuery = true;
    }
  }

  private static Optional<Subject> findSubject(CelExpr node) {
    return switch (node.identOrDefault().name()) {
      case "machine" -> Optional.of(Subject.MACHINE);
      case "node" -> Optional.of(Subject.NODE);
      default -> Optional.empty();
    };
  }

  private static Optional<String> findLiteral(CelExpr node) {
    return Optional.of(node.constantOrDefault())
        .filter(constant -> constant.getKind() == CelConstant.Kind.STRING_VALUE)
        .map(CelConstant::stringValue);
  }

  private static BoundedCel build() {
    CelBuilder cel = BoundedCel.builder().addVar("machine", RECEIVER).addVar("node", RECEIVER);
    addMethod(cel, HAS, 2);
    addMethod(cel, HAS, 3);
    addMethod(cel, HAS_SINCE, 3);
    addMethod(cel, HAS_SINCE, 4);
    return new BoundedCel(cel);
  }

  private static void addMethod(CelBuilder cel, String name, int strings) {
    String id = name + "_" + strings;
    List<CelType> types = new ArrayList<>(List.of(RECEIVER));
    types.addAll(Collections.nCopies(strings, SimpleType.STRING));
    List<Class<?>> classes = new ArrayList<>(List.of(Receiver.class));
    classes.addAll(Collections.nCopies(strings, String.class));
    cel.addFunctionDeclarations(
        CelFunctionDecl.newFunctionDeclaration(
            name, CelOverloadDecl.newMemberOverload(id, SimpleType.BOOL, types)));
    cel.addFunctionBindings(
        CelFunctionBinding.from(
            id,
            classes,
            values -> {
              Receiver receiver = (Receiver) values[0];
              List<String> arguments =
                  Arrays.stream(values).skip(1).map(String.class::cast).toList();
              return receiver
                  .answers()
                  .test(ConditionQuery.of(receiver.subject(), arguments, name.equals(HAS_SINCE)));
            }));
  }
}

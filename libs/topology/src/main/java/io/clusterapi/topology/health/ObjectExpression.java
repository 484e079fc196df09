package io.clusterapi.topology.health;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.navigation.CelNavigableExpr;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.cel.BoundedCel;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.cel.CelValues;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A compiled expression of a WorkloadCheck. It sees one object, and no clock. */
public final class ObjectExpression {
  private static final long MAX_WORK = 2_000_000;

  private static final BoundedCel CEL =
      BoundedCel.forObjects(
          BoundedCel.builder().addVar("object", MapType.create(SimpleType.STRING, SimpleType.DYN)),
          Map.of());

  /** For each function that parses its last argument, an expression that only parses a text. */
  private static final Map<String, String> PARSERS =
      Map.of(
          "matches", "''.matches(object.text)",
          "find", "''.find(object.text)",
          "duration", "duration(string(object.text))",
          "timestamp", "timestamp(string(object.text))");

  private final BoundedCel.Program program;

  private ObjectExpression(BoundedCel.Program program) {
    this.program = program;
  }

  /**
   * @throws CelFailure if the syntax or a type is wrong
   */
  public static ObjectExpression compile(String text) throws CelFailure {
    BoundedCel.Program program = CEL.compile(text);
    CelKind result = program.tree().getResultType().kind();
    if (result != CelKind.BOOL && result != CelKind.DYN) {
      throw new CelFailure("its result is not a bool");
    }
    return new ObjectExpression(program);
  }

  /**
   * @param whole pays for this evaluation, which also has a limit of its own
   * @throws CelFailure whose message may quote the object, and must not be shown
   * @throws LimitExceeded if the evaluation costs too much
   */
  public boolean test(JsonNode object, Budget whole) throws CelFailure {
    whole.spendOnCopy(object);
    Map<String, Object> variables = Map.of("object", CelValues.of(object));
    if (program.evaluate(variables, whole.part(MAX_WORK, "one object")) instanceof Boolean result) {
      return result;
    }
    throw new CelFailure("its result is not a bool");
  }

  /** The errors in the expressions of a WorkloadCheck; none for an object of another kind. */
  public static List<FieldError> problems(JsonNode check) {
    List<FieldError> errors = new ArrayList<>();
    if (check.path("kind").asText().equals("WorkloadCheck")) {
      JsonNode rules = check.at("/spec/rules");
      for (int i = 0; i < rules.size(); i++) {
        String path = "spec.rules[" + i + "].expression";
        String text = rules.path(i).path("expression").asText();
        findProblem(text).ifPresent(problem -> errors.add(FieldError.invalid(path, text, problem)));
      }
    }
    return errors;
  }

  private static Optional<String> findProblem(String text) {
    Budget budget = new Budget(20_000_000, "one expression");
    try {
      BoundedCel.spendOnCompilation(text, budget);
      ObjectExpression expression = compile(text);
      expression.rejectNestedOptionals();
      expression.parseLiterals(budget);
      expression.tryOut(budget);
      return Optional.empty();
    } catch (CelFailure e) {
      return Optional.of(
          "must be a CEL expression such as object.status.phase == 'Ready': " + e.getMessage());
    } catch (LimitExceeded e) {
      return Optional.of("is too expensive to evaluate: " + e.getMessage());
    }
  }

  private List<CelExpr> nodes() {
    return CelNavigableAst.fromAst(program.tree())
        .getRoot()
        .allNodes()
        .map(CelNavigableExpr::expr)
        .toList();
  }

  /**
   * cel-java 0.11 wraps the value of {@code a.?b.?c} twice, so that it differs from every value.
   */
  private void rejectNestedOptionals() throws CelFailure {
    for (CelExpr node : nodes()) {
      if (node.callOrDefault().function().equals("_?._")
          && program.tree().getType(node.call().args().getFirst().id()).orElseThrow()
              instanceof OptionalType) {
        throw new CelFailure(
            "write .? only once in a path, since it also applies to the fields that follow, as in"
                + " object.?status.phase.orValue('')");
      }
    }
  }

  /** A wrong pattern or duration would otherwise show only with the first object. */
  private void parseLiterals(Budget budget) throws CelFailure {
    for (CelExpr node : nodes()) {
      String parser = PARSERS.get(node.callOrDefault().function());
      if (parser != null) {
        List<CelExpr> arguments = node.call().args();
        CelConstant last = arguments.getLast().constantOrDefault();
        if (last.getKind() == CelConstant.Kind.STRING_VALUE) {
          CEL.compile(parser)
              .evaluate(Map.of("object", Map.of("text", last.stringValue())), budget);
        }
      }
    }
  }

  /** Reveals loops that cost too much for any object. */
  private void tryOut(Budget budget) {
    try {
      test(Mapper.json().createObjectNode(), budget);
    } catch (CelFailure _) {
      // A real object may have the field.
    }
  }
}

package io.clusterapi.gateway.host.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.host.namespace.HostNamespaces;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Evaluates the host's ValidatingAdmissionPolicies as its API server does. */
final class Policies {
  private static final Logger LOG = Logger.getLogger(Policies.class);

  /**
   * A binding and its policy that match a request.
   *
   * @param version the version in which the policy wants the object
   */
  record Match(JsonNode policy, JsonNode binding, String version) {
    JsonNode spec() {
      return policy.path("spec");
    }

    String describe() {
      return "ValidatingAdmissionPolicy '%s' with binding '%s'"
          .formatted(policy.at("/metadata/name").asText(), binding.at("/metadata/name").asText());
    }
  }

  private record Violation(String message, String reason) {}

  private final PolicyParams params;
  private final CelEvaluator cel;
  private final HostNamespaces namespaces;

  Policies(PolicyParams params, CelEvaluator cel, HostNamespaces namespaces) {
    this.params = params;
    this.cel = cel;
    this.namespaces = namespaces;
  }

  static Stream<Match> match(
      AdmissionObjects policies, AdmissionObjects bindings, Matching.Target target) {
    return bindings.all().stream()
        .flatMap(binding ->
            policies
                .find(binding.at("/spec/policyName").asText())
                .filter(_ ->
                    Matching.matchResources(binding.at("/spec/matchResources"), target).isPresent())
                .flatMap(policy ->
                    Matching.matchResources(policy.at("/spec/matchConstraints"), target)
                        .map(version -> new Match(policy, binding, version)))
                .stream());
  }

  /** Fails with the first denial. */
  Future<Void> validate(List<Match> matches, AdmissionRequest request) {
    Future<Void> result = Future.succeededFuture();
    for (Match match : matches) {
      result = result.compose(_ -> validate(match, request));
    }
    return result;
  }

  private Future<Void> validate(Match match, AdmissionRequest request) {
    ObjectNode sent = request.toJson(match.version());
    Future<List<JsonNode>> found =
        params.find(
            match.spec().path("paramKind"),
            match.binding().at("/spec/paramRef"),
            request.call().namespace());
    Future<JsonNode> namespace = readNamespace(match, request);
    return Future.all(found, namespace)
        .compose(_ ->
            cel.run(
                request,
                sent,
                scope -> evaluate(match.spec(), scope, found.result(), namespace.result())))
        .transform(result -> {
          if (result.succeeded()) {
            result.result().forEach(violation -> enforce(match, violation, request));
          } else if (!Webhooks.ignoresFailures(match.spec())) {
            throw deny(
                match,
                new Violation("failed to configure binding: " + result.cause().getMessage(), ""),
                request);
          }
          return Future.succeededFuture();
        });
  }

  /** Reads the namespace only for a policy that uses it. */
  private Future<JsonNode> readNamespace(Match match, AdmissionRequest request) {
    String namespace = request.call().namespace();
    return namespace.isEmpty() || !match.spec().toString().contains("namespaceObject")
        ? Future.succeededFuture(NullNode.getInstance())
        : namespaces.read(namespace).map(JsonNode.class::cast);
  }

  private static List<Violation> evaluate(
      JsonNode policy, CelScope request, List<JsonNode> allParams, JsonNode namespace) {
    List<Violation> violations = new ArrayList<>();
    Consumer<CelScope.Failure> onError =
        failure -> {
          if (!Webhooks.ignoresFailures(policy)) {
            violations.add(new Violation(failure.getMessage(), ""));
          }
        };
    for (JsonNode param : allParams) {
      CelScope scope = request.forPolicy(param, namespace, policy.path("variables"));
      try {
        if (scope.matchesAll(policy.path("matchConditions"))) {
          policy
              .path("validations")
              .forEach(validation -> check(validation, scope, onError).ifPresent(violations::add));
        }
      } catch (CelScope.Failure failure) {
        onError.accept(failure);
      }
    }
    return violations;
  }

  private static Optional<Violation> check(
      JsonNode validation, CelScope scope, Consumer<CelScope.Failure> onError) {
    try {
      return scope.holds(validation.path("expression").asText())
          ? Optional.empty()
          : Optional.of(
              new Violation(describe(validation, scope), validation.path("reason").asText("")));
    } catch (CelScope.Failure failure) {
      onError.accept(failure);
      return Optional.empty();
    }
  }

  private static String describe(JsonNode validation, CelScope scope) {
    String expression = validation.path("messageExpression").asText("");
    try {
      if (!expression.isEmpty()
          && scope.evaluate(expression) instanceof String text
          && !text.isBlank()
          && text.strip().indexOf('\n') < 0
          && text.length() <= 5 << 10) {
        return text.strip();
      }
    } catch (CelScope.Failure failure) {
      LOG.debugf("using the fixed message of a validation: %s", failure.getMessage());
    }
    String message = validation.path("message").asText("").strip();
    return message.isEmpty()
        ? "failed expression: " + validation.path("expression").asText().strip()
        : message;
  }

  private static void enforce(Match match, Violation violation, AdmissionRequest request) {
    JsonNode actions = match.binding().at("/spec/validationActions");
    String report = "Validation failed for %s: %s".formatted(match.describe(), violation.message());
    if (Matching.contains(actions, "Audit")) {
      LOG.infof(
          "%s %s/%s by %s: %s",
          request.call().kind(),
          request.call().namespace(),
          request.change().name(),
          request.call().user().name(),
          report.replaceAll("\\p{Cntrl}", " "));
    }
    if (Matching.contains(actions, "Warn")) {
      request.change().warnings().add(report);
    }
    if (Matching.contains(actions, "Deny")) {
      throw deny(match, violation, request);
    }
  }

  private static ApiFailure deny(Match match, Violation violation, AdmissionRequest request) {
    String denial = "%s denied request: %s".formatted(match.describe(), violation.message());
    ApiFailure forbidden = request.change().forbid(denial);
    return switch (violation.reason()) {
      case "Forbidden" -> forbidden;
      case "Unauthorized" -> ApiFailure.of(401, violation.reason(), forbidden.getMessage());
      case "RequestEntityTooLarge" ->
          ApiFailure.of(413, violation.reason(), forbidden.getMessage());
      // For this reason kubectl prints the kind, the name and the causes.
      default ->
          ApiFailure.invalid(
              request.call().kind(),
              request.change().name(),
              List.of(new ApiFailure.Cause("FieldValueForbidden", denial, "")));
    };
  }
}

package io.clusterapi.gateway.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.AccountTokens;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Escalation;
import io.clusterapi.gateway.access.SelfReviews;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Answers the subresource {@code token} of ServiceAccounts. No token is stored. */
public record TokenRequests(Authorization authorization, AccountTokens tokens) {
  private static final String VERSION = SelfReviews.AUTHENTICATION + "/v1";
  private static final String KIND = "TokenRequest";
  private static final long SHORTEST = AccessKinds.SHORTEST_TOKEN.toSeconds();
  private static final long USUAL = Duration.ofHours(1).toSeconds();
  private static final long LONGEST = AccessKinds.LONGEST_TOKEN.toSeconds();

  public static boolean serves(ApiCall call) {
    return call.kind().equals(AccessKinds.ACCOUNT) && call.path().subresource().equals("token");
  }

  /** The caller has checked the right to create the subresource. */
  public Future<Answer> answer(ApiCall call) {
    if (!call.method().equals("POST")) {
      throw ApiFailure.methodNotAllowed("tokens can only be created: use kubectl create token");
    }
    ObjectNode sent =
        Bodies.matchType(Bodies.object(call.body(), call.contentType()), VERSION, KIND);
    checkFields(call, sent);
    long seconds = readSeconds(sent.at("/spec/expirationSeconds"));
    return Escalation.of(authorization, call.user())
        .map(escalation -> escalation.checkToken(call.namespace(), call.path().name()))
        .map(account -> {
          checkValue(sent, "metadata.uid", account.uid());
          return new Answer(201, describe(call, account, seconds));
        });
  }

  private ObjectNode describe(ApiCall call, User account, long seconds) {
    Instant end = tokens.endAfter(Duration.ofSeconds(seconds));
    ObjectNode answer =
        Mapper.json().createObjectNode().put("apiVersion", VERSION).put("kind", KIND);
    answer.putObject("metadata").put("name", call.path().name()).put("namespace", call.namespace());
    answer
        .putObject("spec")
        .put("expirationSeconds", seconds)
        .putArray("audiences")
        .add(AccountTokens.AUDIENCE);
    answer
        .putObject("status")
        .put("token", call.isDryRun() ? "" : tokens.sign(account, end))
        .put("expirationTimestamp", end.toString());
    return answer;
  }

  private static void checkFields(ApiCall call, ObjectNode sent) {

    checkValue(sent, "metadata.name", call.path().name());
    checkValue(sent, "metadata.namespace", call.namespace());
    JsonNode spec = sent.path("spec");
    if (sent.hasNonNull("spec") && !spec.isObject()) {
      throw refuse("spec", "must be an object");
    }
    if (spec.hasNonNull("boundObjectRef")) {
      throw refuse(
          "spec.boundObjectRef",
          "binding a token to an object other than its ServiceAccount is not supported; omit boundObjectRef");
    }
    JsonNode audiences = spec.path("audiences");
    if (spec.hasNonNull("audiences")
        && !(audiences.isArray()
            && audiences
                .valueStream()
                .map(JsonNode::asText)
                .allMatch(AccountTokens.AUDIENCE::equals))) {
      throw refuse(
          "spec.audiences",
          "found %s, but the gateway is the only supported audience; omit audiences from the request"
              .formatted(audiences));
    }
    checkKnown(sent, "", List.of("apiVersion", "kind", "metadata", "spec", "status"));
    checkKnown(spec, "spec.", List.of("audiences", "expirationSeconds"));
  }

  private static void checkKnown(JsonNode object, String prefix, List<String> known) {
    object.forEachEntry((field, value) -> {
      if (!known.contains(field) && !value.isNull()) {
        throw refuse(prefix + field, "unknown field; the fields are " + String.join(", ", known));
      }
    });
  }

  private static void checkValue(ObjectNode sent, String field, String wanted) {
    String found = sent.at("/" + field.replace('.', '/')).asText("");
    if (!found.isEmpty() && !found.equals(wanted)) {
      throw refuse(field, "expected %s or no value, found %s".formatted(wanted, found));
    }
  }

  private static long readSeconds(JsonNode value) {
    if (value.isMissingNode() || value.isNull()) {
      return USUAL;
    }
    if (!value.isIntegralNumber()
        || !value.canConvertToLong()
        || value.asLong() < SHORTEST
        || value.asLong() > LONGEST) {
      throw refuse(
          "spec.expirationSeconds",
          "expected %d (10 minutes) to %d (366 days), found %s"
              .formatted(SHORTEST, LONGEST, value));
    }
    return value.asLong();
  }

  private static ApiFailure refuse(String field, String why) {
    return ApiFailure.invalid(
        "%s is invalid: %s: %s".formatted(KIND, field, why),
        new ApiFailure.Cause("FieldValueInvalid", why, field));
  }
}

package io.clusterapi.gateway.page.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.AccessLog;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.gateway.page.session.Tickets.Purpose;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Lets an administrator list or revoke the sessions and sign-in links of one user. It sees only
 * their type and expiry, because the rest is encrypted with a secret that only their holder has.
 *
 * @param revoked runs after sessions were removed from the table
 */
record UserSessions(
    Authorization authorization,
    AccessLog accessLog,
    Function<ObjectNode, Future<ObjectNode>> table,
    People people,
    Runnable revoked)
    implements Endpoint {

  private static final String API_VERSION = "clusterctl.cluster.x-k8s.io/v1alpha3";
  private static final int MAX_NAME_LENGTH = 512;

  @Override
  public boolean serves(ApiPath path) {
    return path.namespace().isEmpty()
        && path.collection()
        && path.apiVersion().equals(API_VERSION)
        && path.resource().equals("usersessions");
  }

  /** Takes {@code {"user": NAME}} to list them, and {@code "revoke": true} to end them too. */
  @Override
  public Future<Answer> answer(User caller, ApiPath path, byte[] body) {
    JsonNode request = Bodies.json(body);
    check(request);
    boolean revoke = request.path("revoke").asBoolean();
    String text = request.path("user").asText();
    // The roles for viewers and editors have neither verb.
    Function<String, Right> right =
        name ->
            new Right(revoke ? "revoke" : "inspect", path.group(), path.resource(), "", "", name);
    Future<ObjectNode> result =
        authorization
            .check(caller, right.apply(""))
            .compose(_ -> resolve(text))
            .compose(person -> callTable(revoke ? "revoke" : "list", person));
    if (revoke) {
      result =
          result.andThen(done -> {
            if (done.succeeded()) {
              revoked.run();
              accessLog.record(caller, right.apply(done.result().path("user").asText()), 200);
            } else {
              int code = done.cause() instanceof ApiFailure failure ? failure.code() : 500;
              accessLog.record(caller, right.apply(text), code);
            }
          });
    }
    return result.map(found -> new Answer(200, found));
  }

  private static void check(JsonNode request) {
    JsonNode user = request.path("user");
    if (!user.isTextual()
        || user.asText().isBlank()
        || user.asText().length() > MAX_NAME_LENGTH
        || user.asText().chars().anyMatch(Character::isISOControl)) {
      throw ApiFailure.badRequest(
          "user: expected a user name, display name or email address of at most %d characters"
              .formatted(MAX_NAME_LENGTH));
    }
    if ((request.has("revoke") && !request.path("revoke").isBoolean())
        || request.properties().stream()
            .anyMatch(field -> !Set.of("user", "revoke").contains(field.getKey()))) {
      throw ApiFailure.badRequest(
          "expected only the field user and, optionally, the field revoke with the value true or false");
    }
  }

  /** A user name overrides display names, since people choose those themselves. */
  private Future<ObjectNode> resolve(String text) {
    ObjectNode literal = AuthRoutes.newObject().put("user", text);
    return people
        .search(text)
        .compose(matches -> {
          Optional<JsonNode> exact =
              matches.stream().filter(one -> one.path("user").asText().equals(text)).findAny();
          if (exact.isPresent() || matches.isEmpty()) {
            return Future.succeededFuture((ObjectNode) exact.orElse(literal));
          }
          return callTable("list", literal)
              .map(own -> own.path("sessions").isEmpty() ? chooseOne(text, matches) : literal);
        });
  }

  private static ObjectNode chooseOne(String text, List<JsonNode> matches) {
    if (matches.size() > 1) {
      throw ApiFailure.badRequest(
          "user: \"%s\" matches several people; specify one of their user names: %s"
              .formatted(
                  text,
                  matches.stream()
                      .map(one -> one.path("user").asText())
                      .collect(Collectors.joining(", "))));
    }
    return (ObjectNode) matches.getFirst();
  }

  private Future<ObjectNode> callTable(String action, ObjectNode person) {
    Map<String, Purpose> holders = new HashMap<>();
    for (Purpose purpose : Purpose.values()) {
      for (User.Origin origin : User.Origin.values()) {
        holders.put(purpose.holderOf(origin, person.path("user").asText()), purpose);
      }
    }
    ObjectNode request = AuthRoutes.newObject().put("action", action);
    holders.keySet().forEach(request.putArray("holders")::add);
    return table
        .apply(request)
        .map(answer -> {
          ObjectNode result = person.deepCopy();
          ArrayNode sessions = result.putArray("sessions");
          for (JsonNode ticket : answer.path("tickets")) {
            sessions
                .addObject()
                .put("type", holders.get(ticket.path("holder").asText()).title())
                .set("expires", ticket.path("expires"));
          }
          return result;
        });
  }
}

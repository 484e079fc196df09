package io.clusterapi.gateway.page.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.AccessLog;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.SameOrigin;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Failures;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.protocol.RequestBody;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What all routes under {@code /auth/} have in common. */
final class AuthRoutes {
  static final int MAX_BODY = 64 << 10;

  private AuthRoutes() {}

  static void route(
      Router router,
      HttpMethod method,
      String path,
      Function<HttpServerRequest, Future<Answer>> handler) {
    router
        .route(method, path)
        .handler(context -> {
          HttpServerRequest request = context.request();
          Future.succeededFuture()
              .compose(_ -> {
                SameOrigin.check(request);
                return handler.apply(request);
              })
              .onSuccess(answer -> send(request, answer))
              .onFailure(failure -> Failures.answer(request, failure));
        });
  }

  static Future<JsonNode> readJson(HttpServerRequest request) {
    return RequestBody.read(request, MAX_BODY).map(Bodies::json);
  }

  /**
   * @param namespaces empty if the user may list Clusters in all namespaces
   */
  static ObjectNode describe(Ticket session, Optional<List<String>> namespaces) {
    User user = session.user();
    ObjectNode answer = newObject().put("user", user.name());
    if (!user.profile().displayName().isEmpty()) {
      answer.put("displayName", user.profile().displayName());
    }
    user.groups().forEach(answer.putArray("groups")::add);
    answer
        .put("expires", session.expires().toString())
        .put("renews", session.renewal().isPresent())
        .put("allNamespaces", namespaces.isEmpty());
    namespaces.orElse(List.of()).forEach(answer.putArray("namespaces")::add);
    return answer;
  }

  static void audit(AccessLog log, User user, String verb, String resource, int code) {
    log.record(user, new Right(verb, "auth.cluster.x-k8s.io", resource, "", "", ""), code);
  }

  static ObjectNode newObject() {
    return Mapper.json().createObjectNode();
  }

  private static void send(HttpServerRequest request, Answer answer) {
    if (!request.isEnded()) {
      request.resume();
    }
    HttpServerResponse response =
        request
            .response()
            .setStatusCode(answer.code())
            .putHeader("Cache-Control", "no-store")
            .putHeader("Referrer-Policy", "no-referrer")
            .putHeader("X-Content-Type-Options", "nosniff");
    if (answer.body().isEmpty()) {
      response.end();
    } else {
      response
          .putHeader("Content-Type", "application/json")
          .end(Buffer.buffer(Mapper.toBytes(answer.body())));
    }
  }
}

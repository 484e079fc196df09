package io.clusterapi.gateway.http;

import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Failures;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Consumer;

/** Connects asynchronous checks and results to an HTTP request. */
final class RequestSteps {
  private RequestSteps() {}

  /**
   * Whose share a request uses. A user who may impersonate others has one share for all of them.
   */
  static String caller(User user) {
    return user.impersonator().orElse(user).name();
  }

  /** Continues a request after a check. Most checks are complete at once. */
  static <T> void continueAfter(RoutingContext context, Future<T> check, Consumer<T> then) {
    HttpServerRequest request = context.request();
    if (!check.isComplete()) {
      // The body waits for the check. If nobody reads it, it must not block the connection.
      request.pause();
      context.addEndHandler(_ -> {
        if (!request.isEnded()) {
          request.resume();
        }
      });
    }
    check
        .onSuccess(result -> {
          try {
            then.accept(result);
          } catch (RuntimeException e) {
            Failures.answer(request, e);
          }
        })
        .onFailure(failure -> Failures.answer(request, failure));
  }

  static void respond(
      Vertx vertx,
      HttpServerRequest request,
      Representation representation,
      Future<Answer> result) {
    HttpServerResponse response = request.response();
    result
        .onFailure(failure -> Failures.answer(request, failure))
        .onSuccess(answer -> {
          int retryAfter = answer.ok() ? 0 : answer.body().at("/details/retryAfterSeconds").asInt();
          if (retryAfter > 0 && !response.closed()) {
            response.putHeader("Retry-After", Integer.toString(retryAfter));
          }
          ResponseWriter.write(
              vertx, response, representation, answer.code(), answer.body(), answer.warnings());
        });
  }
}

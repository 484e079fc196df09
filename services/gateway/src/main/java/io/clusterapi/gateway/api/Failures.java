package io.clusterapi.gateway.api;

import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;

/** Turns failures into answers. */
public final class Failures {
  private Failures() {}

  /** Answers with the Status of a failure. A failure that is no {@link ApiFailure} is logged. */
  public static void answer(HttpServerRequest request, Throwable failure) {
    ApiFailure status =
        failure instanceof ApiFailure known
            ? known
            : ApiFailure.unexpected(
                "answer %s %s in the gateway".formatted(request.method(), request.path()), failure);
    if (status.code() == 413 && request.version() != HttpVersion.HTTP_2) {
      request.response().putHeader("Connection", "close");
    }
    Representation wanted = Representation.JSON;
    try {
      wanted = Representation.negotiate(request.getHeader("Accept"));
    } catch (ApiFailure _) {
      // A client that accepts neither JSON nor YAML gets the failure in JSON.
    }
    // An unread body would block the connection.
    if (!request.isEnded()) {
      request.resume();
    }
    ResponseWriter.failure(request.response(), wanted, status);
  }
}

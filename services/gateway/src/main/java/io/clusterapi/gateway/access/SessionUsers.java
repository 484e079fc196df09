package io.clusterapi.gateway.access;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;

/** Identifies the users who have signed in to the page. */
public interface SessionUsers {
  /** The header with the half of a session's secret that is not in the cookie. */
  String HEADER = "X-Capi-Session";

  /** Fails with 401 if the request has no valid session, 503 if it cannot be checked now. */
  Future<User> findUser(HttpServerRequest request);
}

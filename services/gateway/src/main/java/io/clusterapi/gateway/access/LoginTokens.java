package io.clusterapi.gateway.access;

import io.vertx.core.Future;

/** Identifies the users who have signed in with {@code clusterctl login}. */
public interface LoginTokens {
  /** Begins each such token, so that no other token costs a look-up. */
  String PREFIX = "capi-login-";

  /** Fails with 401 if the token has no valid session, 503 if it cannot be checked now. */
  Future<User> findUser(String token);
}

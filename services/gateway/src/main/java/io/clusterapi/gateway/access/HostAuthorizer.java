package io.clusterapi.gateway.access;

import io.vertx.core.Future;

/** Asks a host cluster for the rights of its users. Fails with 503 if the host does not answer. */
public interface HostAuthorizer {
  /**
   * The host's decision.
   *
   * @param reason may be empty
   */
  record Decision(boolean allowed, String reason) {}

  /** Decides on a request for objects. */
  Future<Decision> decide(User user, Right right);

  /** Decides on a request for a document, such as {@code /apis}. */
  Future<Decision> decide(User user, String method, String path);
}

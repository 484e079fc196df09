package io.clusterapi.gateway.access;

import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether a request is allowed. The roles file decides for the gateway's own users, and the
 * host's RBAC for the host's users.
 */
public final class Authorization {
  private final Roles roles;
  private final Optional<HostAuthorizer> host;

  public Authorization(Roles roles, Optional<HostAuthorizer> host) {
    this.roles = roles;
    this.host = host;
  }

  Roles roles() {
    return roles;
  }

  /** The namespaces that the roles file names for a user of the gateway. */
  public Set<String> grantedNamespaces(User user) {
    return roles.grants(user).stream()
        .flatMap(grant -> grant.namespaces().stream())
        .collect(Collectors.toSet());
  }

  /** Whether a user has a right; fails with 503 if the host does not answer. */
  public Future<Boolean> allows(User user, Right right) {
    return user.ofHost()
        ? host().decide(user, right).map(HostAuthorizer.Decision::allowed)
        : Future.succeededFuture(roles.allows(user, right));
  }

  /**
   * Completes when a user has a right.
   *
   * @return complete at once for users of the gateway; fails with {@link ApiFailure} 403, or 503 if
   *     the host does not answer
   */
  public Future<Void> check(User user, Right right) {
    if (user.ofHost()) {
      return host()
          .decide(user, right)
          .compose(decision -> decision.allowed() ? allow() : refuse(user, right, decision));
    }
    return roles.allows(user, right) ? allow() : refuse(user, right, null);
  }

  /** Completes when a user may read a document. The gateway's own users may read all documents. */
  public Future<Void> checkDocument(User user, String method, String path) {
    if (!user.ofHost()) {
      return allow();
    }
    return host()
        .decide(user, method, path)
        .compose(
            decision ->
                decision.allowed()
                    ? allow()
                    : Future.failedFuture(
                        ApiFailure.of(
                            403,
                            "Forbidden",
                            "forbidden: User \"%s\" cannot %s path \"%s\""
                                .formatted(
                                    user.name(),
                                    method.toLowerCase(java.util.Locale.ROOT),
                                    path))));
  }

  private HostAuthorizer host() {
    return host.orElseThrow(
        () ->
            new IllegalStateException("the user belongs to a host cluster, but there is no host"));
  }

  private static Future<Void> allow() {
    return Future.succeededFuture();
  }

  private static Future<Void> refuse(User user, Right right, HostAuthorizer.Decision decision) {
    String reason = decision == null || decision.reason().isEmpty() ? "" : ": " + decision.reason();
    return Future.failedFuture(
        ApiFailure.forbidden(
            right.group(), right.resource(), right.name(), right.refusal(user) + reason));
  }
}

package io.clusterapi.gateway.access;

import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Kind;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a request is allowed. The roles file and the RoleBindings decide for the
 * gateway's own users, and the host's RBAC for the host's users.
 */
public final class Authorization {
  private static final long OUTAGE_MILLIS = 250;

  private final Roles roles;
  private final StoredRights stored;
  private final Optional<HostAuthorizer> host;

  /** Decides without RoleBindings. */
  public Authorization(Roles roles, Optional<HostAuthorizer> host) {
    this(roles, StoredRights.none(), host);
  }

  public Authorization(Roles roles, StoredRights stored, Optional<HostAuthorizer> host) {
    this.roles = roles;
    this.stored = stored;
    this.host = host;
  }

  StoredRights stored() {
    return stored;
  }

  /** Tells of the end of a write, which may have changed rights. */
  public void noteWrite(Kind kind) {
    if (AccessKinds.contains(kind.kind())) {
      stored.noteWrite();
    }
  }

  /** All rules of a user of the gateway in a namespace. */
  List<Rule> rules(Bindings bindings, User user, String namespace) {
    return Stream.of(roles, bindings)
        .flatMap(grants -> grants.rules(user, namespace).stream())
        .toList();
  }

  /** The namespaces that grants name for a user of the gateway. */
  public Future<Set<String>> grantedNamespaces(User user) {
    return stored
        .read()
        .otherwise(Bindings.NONE)
        .map(bindings -> grantedNamespaces(bindings, user));
  }

  Set<String> grantedNamespaces(Bindings bindings, User user) {
    return Stream.of(roles, bindings)
        .flatMap(grants -> grants.namespaces(user).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * The roles file needs no service. So an outage fails only the questions that a known binding
   * would allow.
   */
  private Future<Boolean> allowsOwnUser(User user, Right right) {
    if (roles.allows(user, right)) {
      return Future.succeededFuture(true);
    }
    if (right.scope().isEmpty()) {
      return Future.succeededFuture(false);
    }
    Future<Boolean> bound = stored.test(bindings -> bindings.allows(user, right));
    // A silent service must not slow each write of the file's users.
    return (stored.isCutOff() ? bound.timeout(OUTAGE_MILLIS, TimeUnit.MILLISECONDS) : bound)
        .recover(_ ->
            stored.lastKnown().allows(user, right)
                ? Future.failedFuture(StoredRights.describeOutage())
                : Future.succeededFuture(false));
  }

  /** Whether a user has a right; fails with 503 if the host or controlplane-svc does not answer. */
  public Future<Boolean> allows(User user, Right right) {
    return user.ofHost()
        ? host().decide(user, right).map(HostAuthorizer.Decision::allowed)
        : allowsOwnUser(user, right);
  }

  /**
   * Completes when a user has a right.
   *
   * @return fails with {@link ApiFailure} 403, or 503 if the host or controlplane-svc does not
   *     answer
   */
  public Future<Void> check(User user, Right right) {
    if (user.ofHost()) {
      return host()
          .decide(user, right)
          .compose(
              decision -> decision.allowed() ? allow() : refuse(user, right, decision.reason()));
    }
    return allowsOwnUser(user, right)
        .compose(allowed ->
            allowed
                ? allow()
                : refuse(
                    user,
                    right,
                    stored.isCutOff() && !right.scope().isEmpty()
                        ? "permissions from RoleBindings are not in effect while controlplane-svc, which stores"
                            + " them, does not answer"
                        : ""));
  }

  /** Completes when a user may read a document. The gateway's own users may read all documents. */
  public Future<Void> checkDocument(User user, String method, String path) {
    if (!user.ofHost()) {
      return allow();
    }
    return host()
        .decide(user, method, path)
        .compose(decision ->
            decision.allowed()
                ? allow()
                : Future.failedFuture(
                    ApiFailure.of(
                        403,
                        "Forbidden",
                        "forbidden: User \"%s\" cannot %s path \"%s\""
                            .formatted(
                                user.name(), method.toLowerCase(java.util.Locale.ROOT), path))));
  }

  private HostAuthorizer host() {
    return host.orElseThrow(() ->
        new IllegalStateException(
            "the user belongs to a host cluster, but no host cluster is configured"));
  }

  private static Future<Void> allow() {
    return Future.succeededFuture();
  }

  private static Future<Void> refuse(User user, Right right, String why) {
    String reason = why.isEmpty() ? "" : ": " + why;
    return Future.failedFuture(
        ApiFailure.forbidden(
            right.group(), right.resource(), right.name(), right.refusal(user) + reason));
  }
}

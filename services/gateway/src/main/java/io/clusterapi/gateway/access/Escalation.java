package io.clusterapi.gateway.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps a user from handing out a right that the user lacks: by a Role, a RoleBinding or a token.
 */
public final class Escalation {
  /** Bounds the time of one check to some tens of milliseconds. */
  private static final long MOST_COMPARISONS = 1_000_000;

  /** Bounds the memory that one namespace takes in each gateway. */
  private static final long MOST_ENTRIES = 20_000;

  private static final Pattern ACCOUNTS = Pattern.compile("system:serviceaccounts?(?::|$)([^:]*)");

  private final Authorization authorization;
  private final Bindings bindings;
  private final User user;
  private long comparisons;

  private Escalation(Authorization authorization, Bindings bindings, User user) {
    this.authorization = authorization;
    this.bindings = bindings;
    this.user = user;
  }

  /** Begins one check, with the current rights. Fails with 503 if they cannot be read. */
  public static Future<Escalation> of(Authorization authorization, User user) {
    return authorization
        .stored()
        .read()
        .map(bindings -> new Escalation(authorization, bindings, user));
  }

  /**
   * Checks an account, a Role or a RoleBinding as it would be stored.
   *
   * @param old the missing node for a creation
   * @param nameInPath empty for a POST. As in Kubernetes, a right for named Roles does not cover
   *     that
   * @throws ApiFailure 403, or 404 if the Role of a binding is missing
   */
  public void checkWrite(Kind kind, JsonNode object, JsonNode old, String nameInPath) {
    if (!old.isMissingNode()
        && Stream.of("rules", "roleRef", "subjects")
            .allMatch(field -> object.path(field).equals(old.path(field)))) {
      return;
    }
    String namespace = object.at("/metadata/namespace").asText();
    Optional<String> refusal = findExcess(namespace, object, old);
    if (refusal.isEmpty()
        && kind.equals(AccessKinds.ROLE)
        && !has("escalate", "roles", namespace, nameInPath)) {
      refusal = findLack("the rules include", Rule.readAll(object), namespace);
    } else if (refusal.isEmpty() && kind.equals(AccessKinds.BINDING)) {
      refusal =
          findLackForBinding(namespace, object.path("roleRef"))
              .or(() -> findForeignSubject(namespace, object.path("subjects")));
    }
    if (refusal.isPresent()) {
      throw ApiFailure.forbidden(
          kind.group(), kind.plural(), object.at("/metadata/name").asText(), refusal.get());
    }
  }

  /**
   * Checks that the user has all rights of an account, in all namespaces.
   *
   * @return the account's user
   * @throws ApiFailure 403, or 404 if the account is missing
   */
  public User checkToken(String namespace, String name) {
    Kind kind = AccessKinds.ACCOUNT;
    User account =
        bindings.findAccount(namespace, name).orElseThrow(() -> ApiFailure.notFound(kind, name));
    if (!user.isAdmin()) {
      Stream.concat(Stream.of(""), authorization.grantedNamespaces(bindings, account).stream())
          .flatMap(scope ->
              findLack(
                  "the ServiceAccount has", authorization.rules(bindings, account, scope), scope)
                  .stream())
          .findFirst()
          .ifPresent(lack -> {
            throw ApiFailure.forbidden(kind.group(), kind.plural(), name, lack);
          });
    }
    return account;
  }

  private Optional<String> findLackForBinding(String namespace, JsonNode roleRef) {
    String kind = roleRef.path("kind").asText();
    String name = roleRef.path("name").asText();
    if (has("bind", kind.equals("Role") ? "roles" : "clusterroles", namespace, name)) {
      return Optional.empty();
    }
    List<Rule> rules =
        bindings
            .findRole(namespace, roleRef)
            .orElseThrow(() ->
                ApiFailure.of(
                    404,
                    "NotFound",
                    ("roleRef of the RoleBinding refers to the %s %s, which does not exist in the namespace"
                            + " %s; create it first")
                        .formatted(kind, name, namespace)));
    return findLack(
        "roleRef refers to the %s %s, which has".formatted(kind, name), rules, namespace);
  }

  /**
   * A further right would keep an account's own team from making tokens. So no stranger may bind
   * it.
   */
  private Optional<String> findForeignSubject(String namespace, JsonNode subjects) {
    return subjects
        .valueStream()
        .map(subject -> findHome(subject).orElse(namespace))
        .filter(home -> !home.equals(namespace))
        .distinct()
        .map(home -> new Right("get", Groups.CORE, AccessKinds.ACCOUNT.plural(), "", home, ""))
        .filter(
            read -> !Rule.anyAllows(authorization.rules(bindings, user, read.namespace()), read))
        .findFirst()
        .map(read ->
            ("the RoleBinding's subjects include ServiceAccounts of another namespace, which requires"
                    + " permission to read them, but %s; ask a user who has that permission")
                .formatted(read.refusal(user)));
  }

  /** The namespace of the accounts that a subject names; the empty name stands for all. */
  private static Optional<String> findHome(JsonNode subject) {
    if (subject.path("kind").asText().equals("ServiceAccount")) {
      return Optional.of(subject.path("namespace").asText()).filter(home -> !home.isEmpty());
    }
    Matcher accounts = ACCOUNTS.matcher(subject.path("name").asText());
    return accounts.lookingAt() ? Optional.of(accounts.group(1)) : Optional.empty();
  }

  private boolean has(String verb, String resource, String namespace, String name) {
    return Rule.anyAllows(
        authorization.rules(bindings, user, namespace),
        new Right(verb, Groups.RBAC, resource, "", namespace, name));
  }

  private Optional<String> findLack(String source, List<Rule> wanted, String namespace) {
    Set<Rule> held = new LinkedHashSet<>(authorization.rules(bindings, user, namespace));
    for (Rule rule : wanted) {
      for (Right right : held.contains(rule) ? List.<Right>of() : rule.split(namespace)) {
        comparisons += held.size();
        if (comparisons > MOST_COMPARISONS) {
          return Optional.of(
              source
                  + " too many permissions to compare with the user's; use smaller Roles,"
                  + " or ask a member of "
                  + User.ADMINS);
        }
        if (held.stream().noneMatch(own -> own.covers(right, rule.except()))) {
          return Optional.of(
              "%s a permission that the user does not have: %s%s; ask a user who has that permission"
                  .formatted(
                      source,
                      right.refusal(user),
                      right.name().isEmpty() ? "" : " for the name " + right.name()));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> findExcess(String namespace, JsonNode object, JsonNode old) {
    long added = Bindings.sizeOf(object) - (old.isMissingNode() ? 0 : Bindings.sizeOf(old));
    long total = bindings.sizeOf(namespace) + added;
    return added > 0 && total > MOST_ENTRIES
        ? Optional.of(
            ("the ServiceAccounts, Roles and RoleBindings of the namespace would have %d entries"
                    + " (objects, subjects and values in rules), but at most %d are allowed; delete some of them")
                .formatted(total, MOST_ENTRIES))
        : Optional.empty();
  }
}

package io.clusterapi.gateway.access;

import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Lets a user act as another user, by the headers and the verb {@code impersonate} of Kubernetes.
 * Flux applies each tenant's manifests as that tenant's service account.
 */
public final class Impersonation {
  static final String VERB = "impersonate";

  private static final String USER = "Impersonate-User";
  private static final String GROUP = "Impersonate-Group";
  private static final String UID = "Impersonate-Uid";
  private static final String EXTRA = "impersonate-extra-";
  private static final String ACCOUNT = "system:serviceaccount:";
  private static final String ACCOUNTS = "system:serviceaccounts";
  public static final String ANONYMOUS = "system:anonymous";
  private static final String UNAUTHENTICATED = "system:unauthenticated";

  private final Authorization authorization;

  public Impersonation(Authorization authorization) {
    this.authorization = authorization;
  }

  /**
   * The user on whose behalf a request is made.
   *
   * @param user the authenticated user
   * @return fails with {@link ApiFailure}: 403 when the user may not impersonate a user, group or
   *     value in the headers, 400 when the headers name no user
   */
  public Future<User> actingUser(User user, MultiMap headers) {
    String name = headers.get(USER);
    List<String> groups = headers.getAll(GROUP);
    String uid = Optional.ofNullable(headers.get(UID)).orElse("");
    Map<String, List<String>> extra = readExtra(headers);
    if (name == null || name.isEmpty()) {
      if (!groups.isEmpty() || !uid.isEmpty() || !extra.isEmpty()) {
        return Future.failedFuture(
            ApiFailure.badRequest(
                "the headers Impersonate-Group, Impersonate-Uid and Impersonate-Extra-* require a user,"
                    + " but Impersonate-User is missing"));
      }
      return Future.succeededFuture(user);
    }
    List<Right> needed = new ArrayList<>(List.of(ofUser(name)));
    groups.forEach(group -> needed.add(newRight("", "groups", "", group)));
    if (!uid.isEmpty()) {
      needed.add(newRight(SelfReviews.AUTHENTICATION, "uids", "", uid));
    }
    extra.forEach((key, values) ->
        values.forEach(
            value -> needed.add(newRight(SelfReviews.AUTHENTICATION, "userextras", key, value))));
    Future<Void> allowed = Future.succeededFuture();
    for (Right right : needed) {
      allowed = allowed.compose(_ -> authorization.check(user, right));
    }
    return allowed.map(
        _ -> new User(name, uid, groups(name, groups), extra, Optional.of(user), user.origin()));
  }

  /** The right to act as a user; for a service account it names namespace and name. */
  public static Right ofUser(String name) {
    String[] account = name.startsWith(ACCOUNT) ? name.split(":", -1) : new String[0];
    return account.length == 4
        ? new Right(VERB, "", "serviceaccounts", "", account[2], account[3])
        : newRight("", "users", "", name);
  }

  private static Right newRight(String group, String resource, String subresource, String name) {
    return new Right(VERB, group, resource, subresource, "", name);
  }

  /** The groups of the impersonated user. A service account has default groups. */
  private static List<String> groups(String name, List<String> named) {
    List<String> groups = new ArrayList<>(named);
    Right right = ofUser(name);
    if (named.isEmpty() && right.resource().equals("serviceaccounts")) {
      groups.add(ACCOUNTS);
      groups.add(ACCOUNTS + ":" + right.namespace());
    }
    if (name.equals(ANONYMOUS)) {
      if (!groups.contains(UNAUTHENTICATED)) {
        groups.add(UNAUTHENTICATED);
      }
    } else if (!groups.contains(Authentication.AUTHENTICATED)
        && !groups.contains(UNAUTHENTICATED)) {
      groups.add(Authentication.AUTHENTICATED);
    }
    return List.copyOf(groups);
  }

  private static Map<String, List<String>> readExtra(MultiMap headers) {
    Map<String, List<String>> extra = new TreeMap<>();
    for (Map.Entry<String, String> header : headers) {
      String name = header.getKey().toLowerCase(Locale.ROOT);
      if (name.startsWith(EXTRA)) {
        extra
            .computeIfAbsent(decodeExtraKey(name.substring(EXTRA.length())), _ -> new ArrayList<>())
            .add(header.getValue());
      }
    }
    return extra;
  }

  /** Decodes the key of an extra value. Characters that header names lack are percent escapes. */
  public static String decodeExtraKey(String key) {
    try {
      return URLDecoder.decode(key.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      return key;
    }
  }
}

package io.clusterapi.gateway.access;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The user of a request.
 *
 * @param uid empty when the credentials carry none
 * @param extra further attributes, from the host cluster or from an impersonator
 * @param impersonator the user who acts as this user
 * @param origin the system that authenticated the user, and decides on the user's rights
 * @param profile how the user is shown to people
 */
public record User(
    String name,
    String uid,
    List<String> groups,
    Map<String, List<String>> extra,
    Optional<User> impersonator,
    Origin origin,
    Profile profile) {
  /** Members may do everything, if the gateway itself authenticated them. */
  public static final String ADMINS = "capi:admins";

  /** The system that authenticated a user. */
  public enum Origin {
    /**
     * The gateway's tokens, certificates and issuer; rights are those of the roles file and the
     * RoleBindings.
     */
    GATEWAY,
    /** The host cluster; rights are those of its RBAC. */
    HOST,
    /** The host cluster, whose API server has passed the request on. */
    AGGREGATOR
  }

  public User(
      String name,
      String uid,
      List<String> groups,
      Map<String, List<String>> extra,
      Optional<User> impersonator,
      Origin origin) {
    this(name, uid, groups, extra, impersonator, origin, Profile.NONE);
  }

  public User(String name, String uid, List<String> groups) {
    this(name, uid, groups, Map.of(), Optional.empty(), Origin.GATEWAY);
  }

  /** The user of a ServiceAccount, with the name and the groups that Kubernetes gives it. */
  static User ofAccount(String namespace, String name, String uid) {
    return new User(
        "system:serviceaccount:" + namespace + ":" + name,
        uid,
        List.of(
            "system:serviceaccounts",
            "system:serviceaccounts:" + namespace,
            Authentication.AUTHENTICATED));
  }

  public User with(Profile shown) {
    return new User(name, uid, groups, extra, impersonator, origin, shown);
  }

  /** Whether the host's RBAC decides on the user's rights. */
  public boolean ofHost() {
    return origin != Origin.GATEWAY;
  }

  public boolean isAdmin() {
    return !ofHost() && groups.contains(ADMINS);
  }
}

package io.clusterapi.model;

import java.util.List;
import java.util.function.Predicate;

/**
 * An infrastructure cluster or a managed control plane that calls its cloud with an identity or a
 * Secret.
 *
 * @param cluster the name of its Cluster; empty while it has none
 * @param keepsSecret whether a deletion or a protection depends on the Secret (ADR 0058)
 */
public record CredentialUser(
    String group, String kind, String namespace, String name, String cluster, boolean keepsSecret) {
  /** The providers' internal call. It takes a {@code UsedObject}, and answers {@link Found}. */
  public static final String CALL = "credential-users";

  private static final int MOST_NAMES = 5;

  /** The users of one identity or Secret. */
  public record Found(List<CredentialUser> users) {
    public Found {
      users = users == null ? List.of() : users;
    }
  }

  /** Whether clusters cannot call their cloud without it. A controller identity only restricts. */
  public static boolean isIdentity(Kind kind) {
    return kind.kind().endsWith("Identity") && !kind.kind().endsWith("ControllerIdentity");
  }

  /** Names some of the visible users, and counts the rest. */
  public static String describe(List<CredentialUser> users, Predicate<CredentialUser> visible) {
    List<String> names =
        users.stream()
            .filter(visible)
            .limit(MOST_NAMES)
            .map(user -> "%s %s/%s".formatted(user.kind, user.namespace, user.name))
            .toList();
    int rest = users.size() - names.size();
    if (names.isEmpty()) {
      return rest + (rest == 1 ? " cluster" : " clusters");
    }
    return String.join(", ", names) + (rest == 0 ? "" : " and " + rest + " more");
  }

  public CredentialUser keepingSecret() {
    return new CredentialUser(group, kind, namespace, name, cluster, true);
  }
}

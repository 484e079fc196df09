package io.clusterapi.model.usage;

import io.clusterapi.model.Groups;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A Cluster that uses an object, or the object of that cluster whose reference leads to it.
 *
 * @param cluster the name of its Cluster; empty while it has none
 * @param guarded whether that Cluster is protected
 * @param keepsSecret whether a deletion or a protection depends on its credentials (ADR 0058)
 */
public record ObjectUser(
    String group,
    String kind,
    String namespace,
    String name,
    String cluster,
    Need need,
    boolean guarded,
    boolean keepsSecret) {
  /** The internal call that takes a {@code UsedObject}, and answers {@link Found}. */
  public static final String CALL = "credential-users";

  private static final int MOST_NAMES = 5;

  /** The users of one object. */
  public record Found(List<ObjectUser> users) {
    public Found {
      users = users == null ? List.of() : users;
    }
  }

  public static ObjectUser of(UsingCluster cluster, Need need) {
    return new ObjectUser(
        Groups.CLUSTER,
        "Cluster",
        cluster.namespace(),
        cluster.name(),
        cluster.name(),
        need,
        cluster.isProtected(),
        false);
  }

  /**
   * This user with the state of its Cluster. A Cluster that is being deleted needs only
   * credentials.
   */
  public Optional<ObjectUser> within(UsingCluster own) {
    if (own.deleting() && need != Need.CREDENTIALS) {
      return Optional.empty();
    }
    return Optional.of(
        new ObjectUser(
            group,
            kind,
            namespace,
            name,
            cluster,
            need,
            own.isProtected(),
            keepsSecret || own.deleting() || own.isProtected()));
  }

  public ObjectUser keepingSecret() {
    return new ObjectUser(group, kind, namespace, name, cluster, need, guarded, true);
  }

  /** Names some of the visible users, and counts the rest. */
  public static String describe(List<ObjectUser> users, Predicate<ObjectUser> visible) {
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

  /** For a text that every reader of a namespace sees: it names nothing in another one. */
  public static String describeIn(String namespace, List<ObjectUser> users) {
    return describe(users, user -> user.namespace.equals(namespace));
  }
}

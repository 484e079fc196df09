package io.clusterapi.http.deletion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.usage.Need;
import io.clusterapi.model.usage.ObjectUser;
import io.clusterapi.model.usage.Usage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides which deletions the users of an object forbid. Pure. */
final class DeletionRules {
  private DeletionRules() {}

  /**
   * @param retained whether the users keep the object after this deletion
   */
  static Optional<String> findRejection(
      StoredResource stored, List<ObjectUser> users, boolean retained) {
    ObjectNode object = stored.object();
    if (Protection.appliesTo(stored.kind().kind()) && Protection.isOn(object)) {
      return Optional.of(
          "it is protected; to delete it, first remove its annotation " + Protection.ANNOTATION);
    }
    if (users.stream().anyMatch(user -> user.need() == Need.CLASS)) {
      return Optional.of(
          "it is used by Clusters: "
              + users.stream()
                  .limit(3)
                  .map(user -> user.namespace() + "/" + user.name())
                  .collect(Collectors.joining(", "))
              + (users.size() > 3 ? ", ... (" + (users.size() - 3) + " more)" : ""));
    }
    boolean allowed = retained || Usage.isDeletionAllowed(object);
    return users.stream()
        .filter(ObjectUser::guarded)
        .flatMap(user ->
            user
                .need()
                .findMissingStep(allowed)
                .map(step ->
                    describeCluster(user, stored) + " needs it; to delete it, first " + step)
                .stream())
        .findFirst();
  }

  private static String describeCluster(ObjectUser user, StoredResource used) {
    return user.need() == Need.NAMESPACE || user.namespace().equals(used.namespace())
        ? "the protected Cluster " + user.cluster()
        : "a protected Cluster of another namespace";
  }
}

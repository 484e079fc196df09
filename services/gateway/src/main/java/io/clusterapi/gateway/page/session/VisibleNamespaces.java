package io.clusterapi.gateway.page.session;

import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.model.Groups;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the namespaces in which a user may list Clusters. Few users may list the namespaces. */
public final class VisibleNamespaces {
  /** The host answers one review for each namespace. */
  private static final int MAX_REVIEWS = 1_000;

  private static final int REVIEWS_AT_ONCE = 10;

  private final Authorization authorization;
  private final Supplier<Collection<String>> existing;

  public VisibleNamespaces(Authorization authorization, Supplier<Collection<String>> existing) {
    this.authorization = authorization;
    this.existing = existing;
  }

  /** The sorted names; empty if the user may list across all namespaces. */
  Future<Optional<List<String>>> find(User user) {
    return mayList(user, "")
        .compose(
            all -> all ? Future.succeededFuture(Optional.empty()) : review(user).map(Optional::of));
  }

  private Future<List<String>> review(User user) {
    return user.ofHost()
        ? review(user, existing.get())
        : authorization.grantedNamespaces(user).compose(granted -> review(user, granted));
  }

  private Future<List<String>> review(User user, Collection<String> namespaces) {
    List<String> candidates = namespaces.stream().sorted().limit(MAX_REVIEWS).toList();
    Future<List<String>> visible = Future.succeededFuture(new ArrayList<>());
    for (int first = 0; first < candidates.size(); first += REVIEWS_AT_ONCE) {
      List<String> batch =
          candidates.subList(first, Math.min(first + REVIEWS_AT_ONCE, candidates.size()));
      visible = visible.compose(names -> addVisible(user, batch, names));
    }
    return visible;
  }

  private Future<List<String>> addVisible(User user, List<String> batch, List<String> names) {
    return Future.all(batch.stream().map(name -> mayList(user, name)).toList())
        .map(allowed -> {
          for (int i = 0; i < batch.size(); i++) {
            if (allowed.<Boolean>resultAt(i)) {
              names.add(batch.get(i));
            }
          }
          return names;
        });
  }

  private Future<Boolean> mayList(User user, String namespace) {
    return authorization.allows(
        user, new Right("list", Groups.CLUSTER, "clusters", "", namespace, ""));
  }
}

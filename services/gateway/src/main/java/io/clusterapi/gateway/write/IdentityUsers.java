package io.clusterapi.gateway.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.usage.ObjectUser;
import io.clusterapi.model.usage.Usage;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Tells a user who deletes a cluster-scoped identity which clusters use it. The identity itself
 * only counts them, since its provider does not know who may read them.
 *
 * @param providers makes the call {@link ObjectUser#CALL}
 */
public record IdentityUsers(
    Authorization authorization, BiFunction<Owner, ObjectNode, Future<ObjectNode>> providers)
    implements UserReview, WriteReview {
  /** Each may cost a question to the host. */
  private static final int MOST_CHECKS = 50;

  @Override
  public Future<Optional<WriteReview>> find(ApiCall write) {
    return Future.succeededFuture(appliesTo(write) ? Optional.of(this) : Optional.empty());
  }

  @Override
  public boolean appliesTo(ApiCall write) {
    return write.method().equals("DELETE")
        && !write.path().collection()
        && !write.kind().namespaced()
        && Usage.isIdentity(write.kind());
  }

  /** It only adds a warning, and never fails the deletion. */
  @Override
  public Future<Void> validate(Change change) {
    Kind kind = change.call().kind();
    return providers
        .apply(kind.owner(), Mapper.valueToTree(new UsedObject(kind.kind(), "", change.name())))
        .compose(answer -> warn(change, Mapper.value(answer, ObjectUser.Found.class).users()))
        .otherwiseEmpty();
  }

  private Future<Void> warn(Change change, List<ObjectUser> users) {
    Map<ObjectUser, Future<Boolean>> checks = new HashMap<>();
    users.stream()
        .limit(MOST_CHECKS)
        .forEach(user ->
            checks.put(user, authorization.allows(change.call().user(), rightToRead(user))));
    Predicate<ObjectUser> visible = user -> checks.containsKey(user) && checks.get(user).result();
    return Future.all(List.copyOf(checks.values()))
        .map(_ -> {
          if (users.stream().anyMatch(visible)) {
            change
                .warnings()
                .add(
                    "%s %s is used by: %s"
                        .formatted(
                            change.call().kind().kind(),
                            change.name(),
                            ObjectUser.describe(users, visible)));
          }
          return null;
        });
  }

  private static Right rightToRead(ObjectUser user) {
    Kind kind = Kinds.find(user.group(), user.kind()).orElseThrow();
    return Right.of("GET", ApiPaths.of(kind, user.namespace(), user.name()), Map.of());
  }
}

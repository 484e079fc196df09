package io.clusterapi.gateway.write;

import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;

/** Demands the verb {@code create} for a server-side apply that creates its object. */
public final class CreationRight implements UserReview {
  private final Authorization authorization;

  public CreationRight(Authorization authorization) {
    this.authorization = authorization;
  }

  @Override
  public Future<Optional<WriteReview>> find(ApiCall write) {
    if (!write.isApply() || !write.mayCreate()) {
      return Future.succeededFuture(Optional.empty());
    }
    Right create = Right.of("POST", write.path(), Map.of());
    return authorization
        .allows(write.user(), create)
        .map(allowed ->
            allowed ? Optional.empty() : Optional.of(new NoCreation(create.refusal(write.user()))));
  }

  private record NoCreation(String reason) implements WriteReview {
    @Override
    public boolean appliesTo(ApiCall write) {
      return true;
    }

    @Override
    public Future<Change> mutate(Change change) {
      return change.operation() == Operation.CREATE
          ? Future.failedFuture(change.forbid(reason))
          : Future.succeededFuture(change);
    }
  }
}

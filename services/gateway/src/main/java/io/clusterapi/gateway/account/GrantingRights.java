package io.clusterapi.gateway.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Escalation;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.model.AccessKinds;
import io.vertx.core.Future;
import java.util.Optional;

/** Runs each write of an account, a Role or a RoleBinding through {@link Escalation}. */
public record GrantingRights(Authorization authorization) implements UserReview, WriteReview {
  @Override
  public Future<Optional<WriteReview>> find(ApiCall write) {
    return Future.succeededFuture(appliesTo(write) ? Optional.of(this) : Optional.empty());
  }

  @Override
  public boolean appliesTo(ApiCall write) {
    return AccessKinds.contains(write.kind().kind())
        && write.storesWholeObject()
        && !write.user().isAdmin();
  }

  @Override
  public Future<Void> validate(Change change) {
    ApiCall write = change.call();
    JsonNode old = change.oldObject() == null ? MissingNode.getInstance() : change.oldObject();
    return Escalation.of(authorization, write.user())
        .map(escalation -> {
          escalation.checkWrite(write.kind(), change.object(), old, write.path().name());
          return null;
        });
  }
}

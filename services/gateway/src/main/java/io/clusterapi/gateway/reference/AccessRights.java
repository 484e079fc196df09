package io.clusterapi.gateway.reference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.gateway.api.WriteReview.Change;
import io.clusterapi.model.Groups;
import io.clusterapi.model.operations.AccessGrant;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BiFunction;

/** Gives an AccessGrant its creator's name, and only a role that the creator may take. */
public final class AccessRights implements UserReview {
  private final BiFunction<User, Right, Future<Boolean>> allows;

  public AccessRights(Authorization authorization) {
    this(authorization::allows);
  }

  AccessRights(BiFunction<User, Right, Future<Boolean>> allows) {
    this.allows = allows;
  }

  /** Administrators are reviewed too: nobody gets a certificate in another's name. */
  @Override
  public Future<Optional<WriteReview>> find(ApiCall write) {
    boolean reviewed = write.storesWholeObject() && write.kind().type() == AccessGrant.class;
    return Future.succeededFuture(reviewed ? Optional.of(new Review()) : Optional.empty());
  }

  private final class Review implements WriteReview {
    @Override
    public boolean appliesTo(ApiCall write) {
      return true;
    }

    @Override
    public Future<Change> mutate(Change change) {
      ObjectNode object = change.object().deepCopy();
      if (object.path("spec") instanceof ObjectNode spec && !spec.hasNonNull("user")) {
        spec.put("user", change.call().user().name());
      }
      return Future.succeededFuture(change.withObject(object));
    }

    @Override
    public Future<Void> validate(Change change) {
      if (OperationRights.givesNoOrder(change)) {
        return Future.succeededFuture();
      }
      User user = change.call().user();
      JsonNode spec = change.object().path("spec");
      if (!spec.path("user").asText().equals(user.name())) {
        return Future.failedFuture(
            change.forbid(
                "spec.user must be your own user name, \"%s\"; omit the field"
                    .formatted(user.name())));
      }
      String namespace = change.call().namespace();
      String role = spec.path("role").asText();
      Right assume =
          new Right(AccessGrant.ASSUME, Groups.OPERATIONS, AccessGrant.ROLES, "", namespace, role);
      // A reader of the authority's key could sign any certificate.
      Right readKey =
          Source.secret(namespace, spec.path("clusterName").asText() + "-ca").rightToRead();
      return allows
          .apply(user, assume)
          .compose(allowed -> allowed ? Future.succeededFuture(true) : allows.apply(user, readKey))
          .compose(allowed ->
              allowed
                  ? Future.succeededFuture()
                  : Future.failedFuture(change.forbid(explain(assume, user))));
    }
  }

  private static String explain(Right assume, User user) {
    String remedy =
        user.ofHost()
            ? "a role with that permission"
            : ("a Role with that permission, or a grant with \"access: [%s]\" in the gateway's roles file"
                    + " (capi.gateway.roles-file)")
                .formatted(assume.name());
    return "spec.role is %s, but %s; the user needs %s"
        .formatted(assume.name(), assume.refusal(user), remedy);
  }
}

package io.clusterapi.gateway.reference;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a user name only the address pools that the user may read. A claim takes an address from its
 * pool, and shows the pool's prefix and gateway.
 */
public final class PoolRights implements UserReview {
  private static final int MAX_POOLS = 100;

  private static final Set<String> NAMING_KINDS =
      Set.of(
          "IPAddressClaim",
          "IPAddress",
          "VSphereMachine",
          "VSphereMachineTemplate",
          "VSphereFailureDomain");

  private final Authorization authorization;

  public PoolRights(Authorization authorization) {
    this.authorization = authorization;
  }

  /** A user who may read all pools needs no review. */
  @Override
  public Future<Optional<WriteReview>> find(ApiCall write) {
    if (!List.of("POST", "PUT", "PATCH").contains(write.method())
        || !write.path().subresource().isEmpty()
        || !NAMING_KINDS.contains(write.kind().kind())) {
      return Future.succeededFuture(Optional.empty());
    }
    return allowsAll(write, "GlobalInClusterIPPool")
        .compose(
            global -> global ? allowsAll(write, "InClusterIPPool") : Future.succeededFuture(false))
        .map(all -> all ? Optional.empty() : Optional.of(new Review()));
  }

  private Future<Boolean> allowsAll(ApiCall write, String kind) {
    return authorization.allows(
        write.user(), toRight(Kinds.find(Groups.IPAM, kind).orElseThrow(), write, ""));
  }

  private static Right toRight(Kind pool, ApiCall write, String name) {
    return new Right(
        "get",
        pool.group(),
        pool.storageVersion(),
        pool.plural(),
        "",
        pool.namespaced() ? write.namespace() : "",
        name);
  }

  /** The rights to read the in-cluster pools that an object names, in any version. */
  private static Set<Right> rightsFor(JsonNode object, ApiCall write) {
    JsonNode spec = object.path("spec");
    return Stream.concat(
            Stream.of(spec.path("poolRef")),
            spec.findValues("addressesFromPools").stream().flatMap(JsonNode::valueStream))
        .flatMap(pool ->
            Kinds.find(pool.path("apiGroup").asText(), pool.path("kind").asText())
                .map(kind -> toRight(kind, write, pool.path("name").asText()))
                .stream())
        .collect(Collectors.toSet());
  }

  private final class Review implements WriteReview {
    @Override
    public boolean appliesTo(ApiCall write) {
      return true;
    }

    @Override
    public Future<Void> validate(Change change) {
      Set<Right> needed = rightsFor(change.object(), change.call());
      if (change.oldObject() != null
          && needed.equals(rightsFor(change.oldObject(), change.call()))) {
        return Future.succeededFuture();
      }
      if (needed.size() > MAX_POOLS) {
        return Future.failedFuture(
            change.forbid(
                "spec refers to %d address pools, but at most %d are allowed"
                    .formatted(needed.size(), MAX_POOLS)));
      }
      return Future.all(needed.stream().map(right -> check(change, right)).toList()).mapEmpty();
    }

    private Future<Void> check(Change change, Right right) {
      User user = change.call().user();
      return authorization
          .allows(user, right)
          .compose(allowed ->
              allowed
                  ? Future.succeededFuture()
                  : Future.failedFuture(
                      change.forbid(
                          "spec refers to the address pool %s, but %s; grant the user that permission on the pool"
                              .formatted(right.name(), right.refusal(user)))));
    }
  }
}

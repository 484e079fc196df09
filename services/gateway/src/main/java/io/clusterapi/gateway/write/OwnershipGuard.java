package io.clusterapi.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.GarbageCollector;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.model.addons.HelmChartProxy;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the host's garbage collector from deleting or orphaning an object whose owner exists. The
 * collector remembers each owner that it has seen go, and a move can bring that UID back.
 */
public final class OwnershipGuard implements UserReview, WriteReview {
  private static final String OWNERS = "/metadata/ownerReferences";

  private final Forwarding services;

  public OwnershipGuard(Forwarding services) {
    this.services = services;
  }

  @Override
  public Future<Optional<WriteReview>> find(ApiCall write) {
    return Future.succeededFuture(appliesTo(write) ? Optional.of(this) : Optional.empty());
  }

  @Override
  public boolean appliesTo(ApiCall write) {
    return GarbageCollector.hasSent(write.user().name(), write.agent());
  }

  @Override
  public Future<Void> validate(Change change) {
    Future<Void> result = Future.succeededFuture();
    if (change.operation() == Operation.CREATE) {
      return result;
    }
    Set<String> kept =
        change.operation() == Operation.DELETE
            ? Set.of()
            : change
                .object()
                .at(OWNERS)
                .valueStream()
                .map(OwnershipGuard::readUid)
                .collect(Collectors.toSet());
    for (JsonNode reference : change.oldObject().at(OWNERS)) {
      if (!kept.contains(readUid(reference))) {
        result = result.compose(_ -> checkOwner(change, reference));
      }
    }
    return result;
  }

  private Future<Void> checkOwner(Change change, JsonNode reference) {
    // Secrets, ConfigMaps and namespaces are the host's, and the services have only copies.
    Optional<Kind> served =
        Kinds.findByApiVersion(
                reference.path("apiVersion").asText(), reference.path("kind").asText())
            .filter(kind -> !kind.ofKubernetes())
            // Such an owner may be an object of upstream's add-on provider in the host.
            .filter(
                kind -> LeftVersions.ofProcess().helm() || !HelmChartProxy.isHelmKind(kind.kind()))
            .filter(kind -> !LeftVersions.ofProcess().displaces(kind));
    if (served.isEmpty()) {
      return Future.succeededFuture();
    }
    Kind kind = served.get();
    ApiCall write = change.call();
    String name = reference.path("name").asText();
    ApiPath path = ApiPaths.of(kind, kind.namespaced() ? write.namespace() : "", name);
    return services
        .send(write.read(kind, path))
        .map(owner -> {
          if (!owner.ok() && owner.code() != 404) {
            throw ApiFailure.of(503, "ServiceUnavailable", owner.message());
          }
          JsonNode metadata = owner.body().path("metadata");
          if (owner.ok()
              && readUid(metadata).equals(readUid(reference))
              && !releases(kind, metadata, change)) {
            throw change.forbid(
                ("the garbage collector is not allowed to delete or orphan this object while its owner,"
                        + " %s %s, still exists")
                    .formatted(kind.kind(), name));
          }
          return null;
        });
  }

  /** Whether the owner's deletion asks for this change of its dependants. */
  private static boolean releases(Kind kind, JsonNode metadata, Change change) {
    return metadata.has("deletionTimestamp")
        && (hasFinalizer(metadata, "foregroundDeletion")
            || (change.operation() == Operation.UPDATE
                && kind.orphanable()
                && hasFinalizer(metadata, "orphan")));
  }

  private static boolean hasFinalizer(JsonNode metadata, String finalizer) {
    return metadata
        .path("finalizers")
        .valueStream()
        .anyMatch(one -> one.asText().equals(finalizer));
  }

  private static String readUid(JsonNode holder) {
    return holder.path("uid").asText();
  }
}

package io.clusterapi.gateway.reference;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.http.ApiCall;
import io.clusterapi.gateway.http.UserReview;
import io.clusterapi.gateway.http.WriteReview;
import io.clusterapi.model.Kind;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.conversion.Conversion;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lets a user name only the Secrets and ConfigMaps that the user may read. The services read them
 * with their own rights, and send the contents to machines and servers that the writer chooses. So
 * every change of such an object's spec needs the right, except a change of the replicas.
 */
public final class ReferenceRights implements UserReview {
  private static final int MAX_REFERENCES = 1_000;

  private final Authorization authorization;
  private final NamedSources naming;

  public ReferenceRights(Authorization authorization, NamedSources naming) {
    this.authorization = authorization;
    this.naming = naming;
  }

  /** A user who may read everything that the kind can name needs no review. */
  @Override
  public Future<Optional<WriteReview>> find(ApiCall write) {
    Kind kind = write.kind();
    // A Cluster finds its certificates by its own name, and gives their contents to nobody else.
    if (!List.of("POST", "PUT", "PATCH").contains(write.method())
        || !write.path().subresource().isEmpty()
        || kind.kind().equals("Cluster")
        || !NamedSources.namesSources(kind)) {
      return Future.succeededFuture(Optional.empty());
    }
    // Only the kinds of providers can name another namespace.
    String namespace = ProviderCatalog.of(kind.owner()).isPresent() ? "" : write.namespace();
    return authorization
        .allows(write.user(), toRight(new Source(Source.SECRET, namespace, "")))
        .compose(
            secrets ->
                secrets && kind.kind().equals("ClusterResourceSet")
                    ? authorization.allows(
                        write.user(), toRight(new Source(Source.CONFIG_MAP, namespace, "")))
                    : Future.succeededFuture(secrets))
        .map(all -> all ? Optional.empty() : Optional.of(new Review()));
  }

  private static Right toRight(Source source) {
    return new Right(
        "get", "", "v1", source.kind().plural(), "", source.namespace(), source.name());
  }

  private final class Review implements WriteReview {
    @Override
    public boolean appliesTo(ApiCall write) {
      return true;
    }

    @Override
    public Future<Void> validate(Change change) {
      ObjectNode object = toComparable(change.object());
      if (change.oldObject() != null
          && object.path("spec").equals(toComparable(change.oldObject()).path("spec"))) {
        return Future.succeededFuture();
      }
      Set<Source> sources = naming.of(change.call().kind(), object);
      if (sources.size() > MAX_REFERENCES) {
        return Future.failedFuture(
            change.forbid(
                "spec names %d Secrets and ConfigMaps, at most %d are allowed"
                    .formatted(sources.size(), MAX_REFERENCES)));
      }
      List<Future<Void>> checks = sources.stream().map(source -> check(change, source)).toList();
      return Future.all(checks).mapEmpty();
    }

    private Future<Void> check(Change change, Source source) {
      User user = change.call().user();
      Right right = toRight(source);
      String remedy =
          user.ofHost()
              ? "a role with that right"
              : "a grant with \"secrets: read\" (capi.gateway.roles-file)";
      return authorization
          .allows(user, right)
          .compose(
              allowed ->
                  allowed
                      ? Future.succeededFuture()
                      : Future.failedFuture(
                          change.forbid(
                              "spec names %s, but %s; the user needs %s"
                                  .formatted(source, right.refusal(user), remedy))));
    }

    /** The object in the storage version, without its replicas. */
    private ObjectNode toComparable(ObjectNode object) {
      ObjectNode stored = Conversion.toStorage(object.deepCopy());
      if (stored.path("spec") instanceof ObjectNode spec) {
        spec.remove("replicas");
      }
      return stored;
    }
  }
}

package io.clusterapi.gateway.reference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.UsedSecrets;
import io.clusterapi.model.conversion.Conversion;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
    boolean namesInSpec = UsedSecrets.canBeNamedBy(kind) && !kind.kind().equals("Cluster");
    if (!write.storesWholeObject() || !(namesInSpec || findManagedField(kind).isPresent())) {
      return Future.succeededFuture(Optional.empty());
    }
    // Only the kinds of providers can name another namespace.
    String namespace =
        namesInSpec && ProviderCatalog.of(kind.owner()).isPresent() ? "" : write.namespace();
    return authorization
        .allows(write.user(), Source.secret(namespace, "").rightToRead())
        .compose(secrets ->
            secrets && kind.kind().equals("ClusterResourceSet")
                ? authorization.allows(
                    write.user(), new Source(Source.CONFIG_MAP, namespace, "").rightToRead())
                : Future.succeededFuture(secrets))
        .map(all -> all ? Optional.empty() : Optional.of(new Review()));
  }

  /**
   * The field in which a service records the Secret with a machine's bootstrap data. A user needs
   * the right only to put another name there.
   */
  private static Optional<String> findManagedField(Kind kind) {
    if (kind.group().equals(Groups.INFRASTRUCTURE) && kind.namespaced()) {
      return Optional.of("/metadata/annotations/" + UsedSecrets.BOOTSTRAP_DATA.replace("/", "~1"));
    }
    if (kind.group().equals(Groups.BOOTSTRAP) && !kind.kind().endsWith("Template")) {
      return Optional.of("/status/dataSecretName");
    }
    return Optional.of("/spec/bootstrap/dataSecretName").filter(_ -> kind.kind().equals("Machine"));
  }

  private final class Review implements WriteReview {
    @Override
    public boolean appliesTo(ApiCall write) {
      return true;
    }

    @Override
    public Future<Void> validate(Change change) {
      Kind kind = change.call().kind();
      ObjectNode object = toComparable(change.object());
      JsonNode old =
          change.oldObject() == null ? MissingNode.getInstance() : toComparable(change.oldObject());
      Map<Source, String> fields = new HashMap<>();
      if (!object.path("spec").equals(old.path("spec"))) {
        naming.of(kind, object).forEach(source -> fields.put(source, "spec"));
      }
      findManagedField(kind)
          .filter(field -> !object.at(field).equals(old.at(field)))
          .filter(field -> !object.at(field).asText().isEmpty())
          .ifPresent(field ->
              fields.put(
                  Source.secret(change.call().namespace(), object.at(field).asText()),
                  field.substring(1).replace('/', '.').replace("~1", "/")));
      if (fields.size() > MAX_REFERENCES) {
        return Future.failedFuture(
            change.forbid(
                "spec refers to %d Secrets and ConfigMaps, but at most %d are allowed"
                    .formatted(fields.size(), MAX_REFERENCES)));
      }
      List<Future<Void>> checks =
          fields.entrySet().stream()
              .map(named -> check(change, named.getValue(), named.getKey()))
              .toList();
      return Future.all(checks).mapEmpty();
    }

    private Future<Void> check(Change change, String field, Source source) {
      User user = change.call().user();
      Right right = source.rightToRead();
      String remedy =
          user.ofHost()
              ? "a role with that permission"
              : "a Role with that permission, or a grant with \"secrets: read\" in the gateway's roles"
                  + " file (capi.gateway.roles-file)";
      return authorization
          .allows(user, right)
          .compose(allowed ->
              allowed
                  ? Future.succeededFuture()
                  : Future.failedFuture(
                      change.forbid(
                          "%s refers to %s, but %s; the user needs %s"
                              .formatted(field, source, right.refusal(user), remedy))));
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

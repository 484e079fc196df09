package io.clusterapi.gateway.reference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderGrant;
import io.clusterapi.model.ProviderGrant.Use;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.usage.NamespaceConsent;
import io.fabric8.kubernetes.api.model.Namespace;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Lets a tenant use a provider's own credentials, files and roles only with a grant. A write needs
 * the grants for what it adds, so stored objects stay editable. Only a plan shows what a topology
 * uses, so a Cluster or class gets the list of the grants that its writer lacks (ADR 0107).
 */
public final class ProviderRights implements UserReview {
  private static final int MAX_USES = 200;

  private final Authorization authorization;
  private final Function<ApiCall, Future<Answer>> owners;

  /**
   * @param owners sends a read to the service that owns the kind, without a check of rights
   */
  public ProviderRights(Authorization authorization, Function<ApiCall, Future<Answer>> owners) {
    this.authorization = authorization;
    this.owners = owners;
  }

  /** A user who may create the kind in all namespaces is no tenant, and needs no review. */
  @Override
  public Future<Optional<WriteReview>> find(ApiCall write) {
    Kind kind = write.kind();
    if (!write.storesWholeObject() || (!shapesTopology(kind) && ProviderGrant.of(kind).isEmpty())) {
      return Future.succeededFuture(Optional.empty());
    }
    Right everywhere =
        new Right("create", kind.group(), kind.storageVersion(), kind.plural(), "", "", "");
    return authorization
        .allows(write.user(), everywhere)
        .map(all -> all ? Optional.empty() : Optional.of(new Review()));
  }

  private static boolean shapesTopology(Kind kind) {
    return kind.kind().equals("Cluster") || kind.kind().equals("ClusterClass");
  }

  /** It has no namespace, so that a wildcard in a tenant's own Role does not include it. */
  private static Right rightTo(String name) {
    return new Right(
        ProviderGrant.VERB, Groups.INFRASTRUCTURE, ProviderGrant.RESOURCE, "", "", name);
  }

  private Future<Boolean> holds(ApiCall write, ProviderGrant grant) {
    return authorization
        .allows(write.user(), rightTo(grant.name()))
        .compose(allowed ->
            allowed || grant.identity().isEmpty()
                ? Future.succeededFuture(allowed)
                : allowsNamespace(grant.identity().get(), write));
  }

  /** An identity that cannot be read allows nobody. */
  private Future<Boolean> allowsNamespace(UsedObject identity, ApiCall write) {
    Kind kind = Kinds.find(Groups.INFRASTRUCTURE, identity.kind()).orElseThrow();
    return read(write, kind, identity.name())
        .map(
            found -> found.map(one -> one.at("/spec/allowedNamespaces")).filter(JsonNode::isObject))
        .compose(allowed ->
            allowed.isEmpty()
                ? Future.succeededFuture(false)
                : read(write, Kinds.of(Namespace.class), write.namespace())
                    .map(namespace ->
                        Mapper.value(allowed.get(), NamespaceConsent.class)
                            .permits(
                                write.namespace(), () -> namespace.map(LabelSelectors::labelsOf))));
  }

  private Future<Optional<ObjectNode>> read(ApiCall write, Kind kind, String name) {
    return Future.succeededFuture(write.read(kind, ApiPaths.of(kind, "", name)))
        .compose(owners)
        .map(answer -> Optional.of(answer).filter(Answer::ok).map(Answer::body))
        .otherwise(Optional.empty());
  }

  private final class Review implements WriteReview {
    @Override
    public boolean appliesTo(ApiCall write) {
      return true;
    }

    /** A writer can remove only those grants from the list that the writer holds. */
    @Override
    public Future<Change> mutate(Change change) {
      if (!shapesTopology(change.call().kind())) {
        return Future.succeededFuture(change);
      }
      boolean changes = TopologyWriters.changesInputs(change);
      List<String> before =
          ProviderGrant.readMissing(
              change.oldObject() == null ? MissingNode.getInstance() : change.oldObject());
      List<String> written = ProviderGrant.readMissing(change.object());
      List<Future<Optional<String>>> lacking =
          ProviderGrant.all().stream()
              .filter(grant -> changes || before.contains(grant.name()))
              .filter(grant -> !written.contains(grant.name()))
              .map(grant ->
                  holds(change.call(), grant)
                      .map(held -> Optional.of(grant.name()).filter(_ -> !held)))
              .toList();
      return Future.all(lacking)
          .map(_ -> {
            Set<String> missing = new TreeSet<>(written);
            lacking.forEach(name -> name.result().ifPresent(missing::add));
            if (missing.isEmpty()) {
              return change;
            }
            ObjectNode marked = change.object().deepCopy();
            marked
                .withObject("/metadata/annotations")
                .put(ProviderGrant.MISSING, String.join(",", missing));
            return change.withObject(marked);
          });
    }

    @Override
    public Future<Void> validate(Change change) {
      Kind kind = change.call().kind();
      if (shapesTopology(kind)) {
        return Future.succeededFuture();
      }
      List<Use> uses = findUses(kind, change.object());
      if (uses.size() > MAX_USES) {
        return Future.failedFuture(
            change.forbid(
                "spec refers to %d roles, identities and files, but at most %d are allowed"
                    .formatted(uses.size(), MAX_USES)));
      }
      List<Use> stored =
          change.oldObject() == null ? List.of() : findUses(kind, change.oldObject());
      Future<Void> verdict = Future.succeededFuture();
      for (Use use : uses) {
        if (!use.isAmong(stored)) {
          verdict = verdict.compose(_ -> check(change, use));
        }
      }
      return verdict;
    }

    private static List<Use> findUses(Kind kind, ObjectNode object) {
      return ProviderGrant.findUses(kind, Conversion.toStorage(object.deepCopy()));
    }

    private Future<Void> check(Change change, Use use) {
      User user = change.call().user();
      return holds(change.call(), use.grant())
          .compose(held ->
              held || use.field().value().isEmpty()
                  ? Future.succeededFuture(held)
                  : authorization.allows(user, rightTo(use.permission())))
          .compose(allowed ->
              allowed
                  ? Future.succeededFuture()
                  : Future.failedFuture(change.forbid(explain(use, user))));
    }
  }

  private static String explain(Use use, User user) {
    String permission =
        user.ofHost()
            ? "bind the user to a ClusterRole with that permission for the name \"%s\""
            : "add \"use: ['%s']\" to the user's grant in the gateway's roles file"
                + " (capi.gateway.roles-file)";
    String alternative =
        use.grant()
            .identity()
            .map(identity ->
                ", or to allow the namespace in the %s %s"
                    .formatted(identity.kind(), identity.name()))
            .orElse("");
    return "%s, but %s; ask an administrator to %s%s"
        .formatted(
            use,
            rightTo(use.permission()).refusal(user),
            permission.formatted(use.permission()),
            alternative);
  }
}

package io.clusterapi.http.deletion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Meta;
import io.clusterapi.http.InternalCall;
import io.clusterapi.loop.persistence.ResourcePage;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.CredentialUser;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.operations.Protection;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the users of an identity or a Secret among the stored objects of this provider. */
public final class CredentialUsers implements InternalCall {
  private final Optional<ProviderDescriptor> provider;
  private final String identityNamespace;
  private final ResourceStore store;
  private final PublishedClusters clusters;
  private final NamespaceLabels labels;

  /** The labels of each Namespace by its name, as this service last heard of them. */
  @FunctionalInterface
  public interface NamespaceLabels {
    Uni<Map<String, Map<String, String>>> read();
  }

  /**
   * @param settings gives the value of a setting, if it has one
   */
  public CredentialUsers(
      Owner owner,
      Function<String, Optional<String>> settings,
      ResourceStore store,
      PublishedClusters clusters,
      NamespaceLabels labels) {
    this.provider = ProviderCatalog.of(owner);
    this.identityNamespace =
        provider
            .map(
                own ->
                    settings
                        .apply("capi." + own.name() + ".identity-namespace")
                        .orElse(own.namespace()))
            .orElse("");
    this.store = store;
    this.clusters = clusters;
    this.labels = labels;
  }

  @Override
  public String name() {
    return CredentialUser.CALL;
  }

  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    UsedObject used =
        new UsedObject(
            request.path("kind").asText(),
            request.path("namespace").asText(),
            request.path("name").asText());
    return find(used).map(users -> Mapper.valueToTree(new CredentialUser.Found(users)));
  }

  public Uni<List<CredentialUser>> find(UsedObject used) {
    Uni<List<CredentialUser>> users =
        Multi.createFrom()
            .iterable(provider.map(ProviderDescriptor::kinds).orElse(List.of()))
            .filter(kind -> kind.kind().matches(".*(Identity|Cluster|ControlPlane)"))
            .onItem()
            .transformToUniAndConcatenate(
                kind -> store.list(new ResourceQuery(kind, Optional.empty(), 0, Optional.empty())))
            .onItem()
            .transformToIterable(ResourcePage::items)
            .collect()
            .asList()
            .chain(this::indexWithConsent)
            .map(index -> follow(used, index, false));
    return used.kind().equals("Secret") ? users.chain(this::addClusterStates) : users;
  }

  /**
   * Anybody can name the identity of another namespace, so such a user counts only with consent.
   */
  private Uni<Map<UsedObject, List<StoredResource>>> indexWithConsent(
      List<StoredResource> objects) {
    Map<UsedObject, List<StoredResource>> index = indexByUsed(objects);
    List<StoredResource> lenders =
        objects.stream()
            .filter(
                object -> object.kind().namespaced() && CredentialUser.isIdentity(object.kind()))
            .filter(
                identity ->
                    index.getOrDefault(asUsed(identity), List.of()).stream()
                        .anyMatch(user -> !user.namespace().equals(identity.namespace())))
            .toList();
    if (lenders.isEmpty()) {
      return Uni.createFrom().item(index);
    }
    return labels
        .read()
        .map(
            known -> {
              for (StoredResource identity : lenders) {
                index
                    .get(asUsed(identity))
                    .removeIf(user -> !serves(identity, user.namespace(), known));
              }
              return index;
            });
  }

  private boolean serves(
      StoredResource identity, String namespace, Map<String, Map<String, String>> known) {
    JsonNode spec = identity.object().path("spec");
    return namespace.equals(identity.namespace())
        || (spec.isObject()
            && provider
                .orElseThrow()
                .mayLend(spec, namespace, Optional.ofNullable(known.get(namespace))));
  }

  private static UsedObject asUsed(StoredResource object) {
    return new UsedObject(object.kind().kind(), object.namespace(), object.name());
  }

  private Map<UsedObject, List<StoredResource>> indexByUsed(List<StoredResource> objects) {
    Map<UsedObject, List<StoredResource>> index = new HashMap<>();
    for (StoredResource object : objects) {
      provider.stream()
          .flatMap(own -> Stream.of(own.usedObjects(), own.usedSecrets()))
          .flatMap(readers -> Stream.ofNullable(readers.get(object.kind().kind())))
          .flatMap(
              reader ->
                  reader
                      .read(object.object().path("spec"), object.namespace(), identityNamespace)
                      .stream())
          .forEach(used -> index.computeIfAbsent(used, any -> new ArrayList<>()).add(object));
    }
    return index;
  }

  /**
   * Goes through identities to the clusters. It empties the index, since identities may form a
   * ring.
   */
  private static List<CredentialUser> follow(
      UsedObject used, Map<UsedObject, List<StoredResource>> index, boolean viaDeleted) {
    List<CredentialUser> users = new ArrayList<>();
    for (StoredResource object : Optional.ofNullable(index.remove(used)).orElse(List.of())) {
      Kind kind = object.kind();
      boolean deleted = viaDeleted || Holds.isDeleting(object.object());
      if (CredentialUser.isIdentity(kind)) {
        users.addAll(follow(asUsed(object), index, deleted));
      } else {
        users.add(
            new CredentialUser(
                kind.group(),
                kind.kind(),
                object.namespace(),
                object.name(),
                object.cluster(),
                deleted));
      }
    }
    return users;
  }

  private Uni<List<CredentialUser>> addClusterStates(List<CredentialUser> users) {
    return Multi.createFrom()
        .iterable(users.stream().map(CredentialUser::namespace).distinct().toList())
        .onItem()
        .transformToUniAndConcatenate(namespace -> clusters.read(ClusterKey.shared(namespace)))
        .onItem()
        .<Meta>disjoint()
        .filter(
            cluster -> cluster.getDeletedAt() != null || Protection.isOn(cluster.getAnnotations()))
        .map(cluster -> new ClusterKey(cluster.getNamespace(), cluster.getName()))
        .collect()
        .asSet()
        .map(
            keeping ->
                users.stream()
                    .map(
                        user ->
                            keeping.contains(new ClusterKey(user.namespace(), user.cluster()))
                                ? user.keepingSecret()
                                : user)
                    .toList());
  }
}

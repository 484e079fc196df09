package io.clusterapi.http.deletion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.loop.fairness.SharedAnswer;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.usage.Need;
import io.clusterapi.model.usage.ObjectReferences;
import io.clusterapi.model.usage.ObjectUser;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.model.usage.UsingCluster;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the references of this service's objects backwards, from one object to the clusters. */
public final class ReferenceSearch implements InternalCall {
  private final Owner owner;
  private final String identityNamespace;
  private final ResourceStore store;
  private final ClusterSource clusters;
  private final NamespaceLabels labels;

  /** The labels of each Namespace by its name, as this service last heard of them. */
  @FunctionalInterface
  public interface NamespaceLabels {
    Uni<Map<String, Map<String, String>>> read();
  }

  /**
   * An object that names the searched one.
   *
   * @param shared the object itself if it only leads on to clusters, as a class or an identity does
   */
  private record Referrer(ObjectUser user, Optional<StoredResource> shared) {}

  /**
   * @param settings gives the value of a setting, if it has one
   */
  public ReferenceSearch(
      Owner owner,
      Function<String, Optional<String>> settings,
      ResourceStore store,
      ClusterSource clusters,
      NamespaceLabels labels) {
    this.owner = owner;
    this.identityNamespace =
        ProviderCatalog.of(owner)
            .map(own ->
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
    return ObjectUser.CALL;
  }

  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    UsedObject used =
        new UsedObject(
            request.path("kind").asText(),
            request.path("namespace").asText(),
            request.path("name").asText());
    return find(used).map(users -> Mapper.valueToTree(new ObjectUser.Found(users)));
  }

  public Uni<List<ObjectUser>> find(UsedObject used) {
    Optional<Kind> kind = Kinds.findByArgument(used.kind());
    Optional<Need> need = kind.flatMap(ObjectReferences::findNeed);
    if (need.isEmpty()) {
      return Uni.createFrom().item(List.of());
    }
    Uni<List<ObjectUser>> users =
        Uni.createFrom().deferred(() -> new Search(need.get()).follow(kind.get(), used, false));
    // An identity stays for any user, whatever the state of its Cluster.
    return Usage.isIdentity(kind.get()) ? users : users.chain(this::addClusterStates);
  }

  private final class Search {
    private final Need need;

    /** Identities may form a ring. */
    private final Set<UsedObject> visited = new HashSet<>();

    /** Many identities may name one Secret, and all need the same scan. */
    private final Map<List<Object>, Uni<Map<UsedObject, List<Referrer>>>> scans = new HashMap<>();

    Search(Need need) {
      this.need = need;
    }

    Uni<List<ObjectUser>> follow(Kind kind, UsedObject used, boolean viaDeleted) {
      List<Kind> userKinds =
          visited.add(used)
              ? Kinds.ownedBy(owner).stream()
                  .filter(user -> ObjectReferences.canName(user, kind))
                  .toList()
              : List.of();
      return concat(userKinds, user -> scan(user, kind, used))
          .chain(referrers -> keepConsented(kind, used, referrers))
          .chain(referrers ->
              concat(
                      referrers.stream().flatMap(referrer -> referrer.shared().stream()).toList(),
                      shared -> followShared(shared, viaDeleted))
                  .map(further ->
                      Stream.concat(
                              referrers.stream()
                                  .filter(referrer -> referrer.shared().isEmpty())
                                  .map(Referrer::user)
                                  .map(user -> viaDeleted ? user.keepingSecret() : user),
                              further.stream())
                          .toList()));
    }

    private Uni<List<ObjectUser>> followShared(StoredResource shared, boolean viaDeleted) {
      return need == Need.SAFEGUARD
          ? clusters.findUsers(shared)
          : follow(shared.kind(), asUsed(shared), viaDeleted || Holds.isDeleting(shared.object()));
    }

    private Uni<List<Referrer>> scan(Kind user, Kind kind, UsedObject used) {
      boolean local = Usage.isTemplate(kind) || need == Need.SAFEGUARD;
      List<String> words = ObjectReferences.findWords(user, kind, used.name());
      return scans
          .computeIfAbsent(
              List.of(user, words),
              _ ->
                  StoreScan.collect(
                          store,
                          user,
                          Optional.of(used.namespace()).filter(_ -> local),
                          words,
                          this::readReferences)
                      .map(all ->
                          all.stream()
                              .collect(
                                  Collectors.groupingBy(
                                      Map.Entry::getKey,
                                      Collectors.mapping(
                                          Map.Entry::getValue, Collectors.toList()))))
                      .plug(SharedAnswer::of))
          .map(index -> index.getOrDefault(used, List.of()));
    }

    private Stream<Map.Entry<UsedObject, Referrer>> readReferences(StoredResource stored) {
      Kind kind = stored.kind();
      ObjectNode object = stored.object();
      boolean shared = need == Need.SAFEGUARD || ObjectReferences.findNeed(kind).isPresent();
      Referrer referrer =
          new Referrer(
              new ObjectUser(
                  kind.group(),
                  kind.kind(),
                  stored.namespace(),
                  stored.name(),
                  stored.cluster(),
                  need,
                  false,
                  Holds.isDeleting(object)),
              Optional.of(stored).filter(_ -> shared));
      return ObjectReferences.of(kind, object, identityNamespace).stream()
          .distinct()
          .map(used -> Map.entry(used, referrer));
    }
  }

  private Uni<List<Referrer>> keepConsented(Kind kind, UsedObject used, List<Referrer> referrers) {
    Predicate<Referrer> neighbor = referrer -> referrer.user().namespace().equals(used.namespace());
    if (!kind.namespaced()
        || kind.type() == Secret.class
        || referrers.stream().allMatch(neighbor)) {
      return Uni.createFrom().item(referrers);
    }
    return store
        .find(kind, used.namespace(), used.name())
        .map(found -> found.<JsonNode>map(StoredResource::object).orElse(MissingNode.getInstance()))
        .chain(lender ->
            labels
                .read()
                .map(known ->
                    referrers.stream()
                        .filter(
                            neighbor.or(referrer -> {
                              String namespace = referrer.user().namespace();
                              return ObjectReferences.consents(
                                  kind,
                                  lender,
                                  namespace,
                                  Optional.ofNullable(known.get(namespace)));
                            }))
                        .toList()));
  }

  /** A user whose Cluster is unknown here still counts. */
  private Uni<List<ObjectUser>> addClusterStates(List<ObjectUser> users) {
    Map<String, ClusterKey> reads = new TreeMap<>();
    for (ObjectUser user : users) {
      reads.merge(
          user.namespace(),
          new ClusterKey(user.namespace(), user.cluster()),
          (one, other) -> one.equals(other) ? one : ClusterKey.shared(one.namespace()));
    }
    return concat(reads.values(), clusters::read)
        .map(found -> {
          Map<ClusterKey, UsingCluster> known = new HashMap<>();
          found.forEach(
              cluster -> known.put(new ClusterKey(cluster.namespace(), cluster.name()), cluster));
          return users.stream()
              .flatMap(user -> {
                UsingCluster cluster = known.get(new ClusterKey(user.namespace(), user.cluster()));
                return cluster == null ? Stream.of(user) : user.within(cluster).stream();
              })
              .toList();
        });
  }

  static UsedObject asUsed(StoredResource object) {
    return new UsedObject(object.kind().kind(), object.namespace(), object.name());
  }

  private static <A, B> Uni<List<B>> concat(Collection<A> all, Function<A, Uni<List<B>>> read) {
    return Multi.createFrom()
        .iterable(all)
        .onItem()
        .transformToUniAndConcatenate(read::apply)
        .collect()
        .<List<B>>in(ArrayList::new, List::addAll);
  }
}

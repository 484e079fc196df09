package io.clusterapi.http.deletion;

import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.CredentialUser;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.feature.Features;
import io.clusterapi.planning.Note;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Refuses the deletion of protected objects, and holds that of credentials in use. */
public final class DeletionGuard {
  private static final Duration ANSWER_TIME = Duration.ofSeconds(2);

  private final ResourceStore store;
  private final PublishedClusters clusters;
  private final Providers providers;

  /** The way to each provider's {@link CredentialUsers}. */
  @FunctionalInterface
  public interface Providers {
    Uni<List<CredentialUser>> findUsers(String provider, UsedObject used);
  }

  public DeletionGuard(ResourceStore store, PublishedClusters clusters, Providers providers) {
    this.store = store;
    this.clusters = clusters;
    this.providers = providers;
  }

  /** Fails with 403 if a protection covers the object. */
  public Uni<Void> checkUnprotected(StoredResource object, String user) {
    return ProtectionRules.findProtector(object, user)
        .map(clusters::read)
        .orElseGet(() -> Uni.createFrom().item(List.of()))
        .invoke(
            protectors -> {
              Optional<String> refusal = ProtectionRules.findRefusal(object, protectors);
              if (refusal.isPresent()) {
                throw ApiFailure.forbidden(
                    object.kind().group(), object.kind().plural(), object.name(), refusal.get());
              }
            })
        .replaceWithVoid();
  }

  /** The state in which to delete an object: with a finalizer if it is in use. */
  public Uni<StoredResource> hold(StoredResource object) {
    List<String> candidates = Holds.findCandidates(object);
    if (candidates.isEmpty() || Holds.isDeleting(object.object())) {
      return Uni.createFrom().item(object);
    }
    // A provider that is down must not keep Secrets that it may never have used.
    Providers asked =
        CredentialUser.isIdentity(object.kind())
            ? providers
            : (provider, used) ->
                providers
                    .findUsers(provider, used)
                    .ifNoItem()
                    .after(ANSWER_TIME)
                    .fail()
                    .onFailure()
                    .recoverWithItem(List.of());
    return findUsers(asked, candidates, object)
        .map(
            users ->
                new StoredResource(
                    object.kind(),
                    object.uid(),
                    object.namespace(),
                    object.name(),
                    object.cluster(),
                    object.revision(),
                    Holds.apply(object, users, Duration.ZERO)));
  }

  /**
   * Brings a held object up to date with its users. Fails if one of its holders does not answer.
   */
  Uni<StoredResource> review(StoredResource held, Duration age) {
    return findUsers(providers, Holds.findHolders(held.object()), held)
        .map(users -> Holds.apply(held, users, age))
        .chain(
            next ->
                store.replace(
                    held,
                    next,
                    List.of(
                        Holds.isHeld(next)
                            ? new Note(HoldReason.UsersChanged, "its users have changed")
                            : new Note(HoldReason.Released, "no cluster holds it any more"))));
  }

  private Uni<Map<String, List<CredentialUser>>> findUsers(
      Providers asked, List<String> names, StoredResource object) {
    UsedObject used = new UsedObject(object.kind().kind(), object.namespace(), object.name());
    return store
        .readFeatureLevel()
        .onItem()
        .transformToMulti(
            level ->
                Multi.createFrom()
                    .iterable(
                        level < Features.HELD_CREDENTIALS.level() ? List.<String>of() : names))
        .onItem()
        .transformToUniAndMerge(
            provider -> asked.findUsers(provider, used).map(users -> Map.entry(provider, users)))
        .collect()
        .asMap(Map.Entry::getKey, Map.Entry::getValue);
  }
}

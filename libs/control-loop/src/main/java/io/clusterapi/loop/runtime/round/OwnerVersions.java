package io.clusterapi.loop.runtime.round;

import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.runtime.round.RoundEffects.Change;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives owner references the current API version of their owner's kind. Kubernetes' garbage
 * collector cannot follow a reference to a version that is no longer served. Pure.
 */
final class OwnerVersions {
  /** These versions sort by their names. */
  private static final Pattern PRERELEASE = Pattern.compile("(.+)/(v1(?:alpha|beta)[0-9])");

  private OwnerVersions() {}

  /**
   * @param whole whether to check all objects of the cluster, or only the changed objects
   */
  static List<Effect> renew(WorkingSnapshot snapshot, boolean whole, List<Change> changes) {
    Stream<LoadedObject> objects =
        whole
            ? snapshot.objects().stream()
            : changes.stream()
                .map(Change::subject)
                .filter(HasMetadata.class::isInstance)
                .map(object -> ((HasMetadata) object).getMetadata().getUid())
                .distinct()
                .flatMap(uid -> snapshot.held(uid).stream())
                // Many clusters hear of a shared object. Its own reconciliation renews it.
                .filter(held -> held.stored().cluster().equals(snapshot.cluster()))
                .filter(held -> held.stored().namespace().equals(snapshot.namespace()));
    return objects.filter(OwnerVersions::isOutdated).map(OwnerVersions::renew).toList();
  }

  private static boolean isOutdated(LoadedObject held) {
    List<OwnerReference> owners = held.typed().getMetadata().getOwnerReferences();
    return owners != null && owners.stream().anyMatch(owner -> findNewer(owner).isPresent());
  }

  private static Effect renew(LoadedObject held) {
    HasMetadata next =
        Mapper.fromTree(held.stored().object().deepCopy(), held.stored().kind().type());
    for (OwnerReference owner : next.getMetadata().getOwnerReferences()) {
      findNewer(owner).ifPresent(owner::setApiVersion);
    }
    return new Effect.Update(
        next,
        new Note(
            LoopReason.OwnerVersionRenewed,
            "an owner reference was updated to the owner's newer API version"));
  }

  private static Optional<String> findNewer(OwnerReference owner) {
    if (owner.getApiVersion() == null || owner.getKind() == null) {
      return Optional.empty();
    }
    Matcher named = PRERELEASE.matcher(owner.getApiVersion());
    return named.matches()
        ? Kinds.find(named.group(1), owner.getKind())
            .filter(kind -> named.group(2).compareTo(kind.storageVersion()) < 0)
            .map(Kind::apiVersion)
        : Optional.empty();
  }
}

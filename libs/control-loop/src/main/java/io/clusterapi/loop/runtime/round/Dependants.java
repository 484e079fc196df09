package io.clusterapi.loop.runtime.round;

import io.clusterapi.loop.persistence.Propagation;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What Kubernetes' garbage collector does before a deleted object may go. With the finalizer {@code
 * foregroundDeletion} its dependants are deleted first, with {@code orphan} they lose their owner.
 *
 * <p>It sees only dependants in this service. The finalizer of the object itself waits for those in
 * other services.
 */
final class Dependants {
  /** The deleted objects of a type that wait for their dependants. */
  private static final ClassValue<Index<?, Boolean>> WAITING =
      new ClassValue<>() {
        @Override
        protected Index<?, Boolean> computeValue(Class<?> type) {
          return Index.of(
              type.asSubclass(HasMetadata.class), object -> waits(object) ? true : null);
        }
      };

  private Dependants() {}

  /** One change to make, and why. */
  record Step(Action action, HasMetadata object, Note because) {}

  enum Action {
    UPDATE,
    DELETE
  }

  /** Steps that deleted objects of a cluster wait for; none when there is nothing to do. */
  static List<Step> steps(WorkingSnapshot snapshot) {
    List<Step> steps = new ArrayList<>();
    for (Class<?> type : snapshot.types()) {
      for (LoadedObject held : snapshot.own().find(WAITING.get(type), true)) {
        if (waitsFor(held.typed(), Propagation.ORPHAN)) {
          orphan(snapshot, held, steps);
        } else {
          deleteFirst(snapshot, held, steps);
        }
      }
    }
    return steps;
  }

  private static boolean waits(HasMetadata object) {
    return object.getMetadata().getDeletionTimestamp() != null
        && (waitsFor(object, Propagation.ORPHAN) || waitsFor(object, Propagation.FOREGROUND));
  }

  private static void orphan(WorkingSnapshot snapshot, LoadedObject owner, List<Step> steps) {
    if (!owner.stored().kind().orphanable()) {
      // A user set the finalizer beforehand. The owner needs its dependants to end them in order.
      steps.add(
          release(
              owner,
              Propagation.ORPHAN,
              "the orphan finalizer was removed, because this kind does not support orphaning dependents"));
      return;
    }
    String uid = owner.stored().uid();
    for (LoadedObject dependant : snapshot.ownedBy(uid)) {
      HasMetadata free = copy(dependant);
      free.getMetadata()
          .setOwnerReferences(
              free.getMetadata().getOwnerReferences().stream()
                  .filter(reference -> !reference.getUid().equals(uid))
                  .toList());
      steps.add(
          new Step(
              Action.UPDATE,
              free,
              new Note(
                  LoopReason.Orphaned,
                  "the owner "
                      + name(owner)
                      + " is being deleted without its dependents, so this object is kept as an orphan")));
    }
    steps.add(
        release(
            owner,
            Propagation.ORPHAN,
            "this object's dependents were orphaned, so its deletion can continue"));
  }

  private static void deleteFirst(WorkingSnapshot snapshot, LoadedObject owner, List<Step> steps) {
    String uid = owner.stored().uid();
    boolean blocked = false;
    for (LoadedObject dependant : snapshot.ownedBy(uid)) {
      boolean deleting = dependant.typed().getMetadata().getDeletionTimestamp() != null;
      if (!deleting && !hasOtherOwner(dependant, uid)) {
        steps.add(
            new Step(
                Action.DELETE,
                dependant.typed(),
                new Note(
                    LoopReason.OwnerDeleting,
                    "this object is deleted because its owner "
                        + name(owner)
                        + " is being deleted in the foreground")));
      }
      blocked |= blocks(dependant, uid);
    }
    if (!blocked) {
      steps.add(release(owner, Propagation.FOREGROUND, "no dependent blocks its deletion"));
    }
  }

  /**
   * Only dependants with {@code blockOwnerDeletion} hold their owner, and not if they have another
   * owner.
   */
  private static boolean blocks(LoadedObject dependant, String uid) {
    return !hasOtherOwner(dependant, uid)
        && dependant.typed().getMetadata().getOwnerReferences().stream()
            .anyMatch(reference ->
                reference.getUid().equals(uid)
                    && Boolean.TRUE.equals(reference.getBlockOwnerDeletion()));
  }

  private static boolean hasOtherOwner(LoadedObject dependant, String uid) {
    List<OwnerReference> owners = dependant.typed().getMetadata().getOwnerReferences();
    return owners.stream().anyMatch(reference -> !reference.getUid().equals(uid));
  }

  private static Step release(LoadedObject owner, Propagation propagation, String message) {
    HasMetadata next = copy(owner);
    List<String> finalizers = new ArrayList<>(next.getMetadata().getFinalizers());
    finalizers.remove(propagation.finalizer().orElseThrow());
    next.getMetadata().setFinalizers(finalizers);
    return new Step(Action.UPDATE, next, new Note(LoopReason.DependantsDone, message));
  }

  private static boolean waitsFor(HasMetadata object, Propagation propagation) {
    List<String> finalizers = object.getMetadata().getFinalizers();
    Optional<String> wanted = propagation.finalizer();
    return finalizers != null && wanted.isPresent() && finalizers.contains(wanted.get());
  }

  private static HasMetadata copy(LoadedObject held) {
    return Mapper.fromTree(held.stored().object().deepCopy(), held.stored().kind().type());
  }

  private static String name(LoadedObject held) {
    return held.stored().kind().kind() + " " + held.stored().name();
  }
}

package io.clusterapi.loop.runtime.round;

import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.runtime.round.RoundEffects.Change;
import io.clusterapi.loop.runtime.snapshot.ClusterObjects;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** Which objects a change affects, and in which order they are planned. */
public final class Dependencies {
  private Dependencies() {}

  /**
   * Objects that have a controller come first, so that it decides on their current state. A
   * MachineDeployment must know which Machines are available before it gives one up.
   */
  static List<String> controlledFirst(Set<String> uids, WorkingSnapshot snapshot) {
    return uids.stream()
        .sorted(
            Comparator.comparing(
                uid -> snapshot.held(uid).filter(Dependencies::isControlled).isEmpty()))
        .toList();
  }

  private static boolean isControlled(LoadedObject held) {
    List<OwnerReference> owners = held.typed().getMetadata().getOwnerReferences();
    return owners != null
        && owners.stream().anyMatch(owner -> Boolean.TRUE.equals(owner.getController()));
  }

  /**
   * The UIDs of the objects to plan after these changes. No object is planned because of a change
   * that its own plan made.
   */
  static Set<String> findAffected(
      List<Change> changes, List<Controller<?>> controllers, WorkingSnapshot snapshot) {
    Set<String> uids = new LinkedHashSet<>();
    ClusterObjects objects = snapshot.own();
    for (Change change : changes) {
      Predicate<String> isOpen = uid -> !uid.equals(change.cause()) && !uids.contains(uid);
      for (String uid : findNamed(change.subject())) {
        if (isOpen.test(uid) && isPlannedHere(uid, controllers, snapshot)) {
          uids.add(uid);
        }
      }
      if (!(change.subject() instanceof OperationState)) {
        for (Controller<?> controller : controllers) {
          uids.addAll(findReaders(controller, objects, change.before(), change.subject(), isOpen));
        }
      }
    }
    return uids;
  }

  /** The changed object and its owners. */
  private static List<String> findNamed(Object subject) {
    List<String> uids = new ArrayList<>();
    if (subject instanceof HasMetadata object) {
      uids.add(object.getMetadata().getUid());
      uids.addAll(ClusterObjects.ownerUids(object));
    } else if (subject instanceof OperationState operation) {
      uids.add(operation.intent().ownerUid());
    }
    uids.removeIf(Objects::isNull);
    return uids;
  }

  private static boolean isPlannedHere(
      String uid, List<Controller<?>> controllers, WorkingSnapshot snapshot) {
    return snapshot
        .held(uid)
        .map(LoadedObject::stored)
        .filter(stored -> stored.namespace().equals(snapshot.namespace()))
        .filter(stored -> stored.cluster().equals(snapshot.cluster()))
        .filter(stored -> controllers.stream().anyMatch(one -> one.type() == stored.kind().type()))
        .isPresent();
  }

  /**
   * The UIDs of a controller's objects that the changed object owns, or that read the change.
   *
   * @param before what the change replaced; null if that is unknown
   * @param isOpen whether an object is in question, by its UID
   */
  public static <T extends HasMetadata> List<String> findReaders(
      Controller<T> controller,
      ClusterObjects objects,
      Object before,
      Object now,
      Predicate<String> isOpen) {
    if (!objects.hasAny(controller.type()) || readsTheSame(controller, before, now)) {
      return List.of();
    }
    List<String> uids = new ArrayList<>();
    if (now instanceof HasMetadata owner) {
      for (LoadedObject held : objects.ownedBy(controller.type(), owner.getMetadata().getUid())) {
        if (isOpen.test(held.stored().uid())) {
          uids.add(held.stored().uid());
        }
      }
    }
    List<LoadedObject> candidates =
        controller
            .findCandidates(before, now)
            .map(selection -> objects.selected(selection))
            .orElseGet(() -> objects.all(controller.type()));
    for (LoadedObject held : candidates) {
      if (isOpen.test(held.stored().uid())
          && controller.isAffectedBy(controller.type().cast(held.typed()), now)) {
        uids.add(held.stored().uid());
      }
    }
    return Collections.unmodifiableList(uids);
  }

  private static boolean readsTheSame(Controller<?> controller, Object before, Object now) {
    if (before == null) {
      return false;
    }
    Object part = controller.partRead(now);
    return part != now && Objects.equals(part, controller.partRead(before));
  }
}

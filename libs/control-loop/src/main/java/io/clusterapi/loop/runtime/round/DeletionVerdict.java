package io.clusterapi.loop.runtime.round;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.DeletionProtection;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.usage.Need;
import io.clusterapi.model.usage.ObjectReferences;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.planning.Note;
import java.util.List;
import java.util.Optional;

/**
 * Decides a deletion in a planning round by what would be lost (ADR 0094). A round sees one
 * cluster, so it only marks an object that other clusters may use. The service's watch of marked
 * objects then asks for their users. Pure.
 *
 * @param update a change to make first
 * @param deletes whether the object is then deleted
 */
record DeletionVerdict(Optional<Effect.Update> update, boolean deletes) {
  private static final DeletionVerdict DELETE = new DeletionVerdict(Optional.empty(), true);
  private static final DeletionVerdict SKIP = new DeletionVerdict(Optional.empty(), false);

  /** Who wants an object deleted. */
  enum Origin {
    /** It has decided about this very object, for example to scale down. */
    PLANNER,

    /** It follows owner references, and knows nothing about the object. */
    GARBAGE_COLLECTION
  }

  static DeletionVerdict of(StoredResource stored, Origin origin, ClusterSnapshot snapshot) {
    if (stored.object().path("metadata").has("deletionTimestamp")) {
      return DELETE;
    }
    if (Usage.isRetainable(stored.kind(), stored.object())) {
      ObjectNode retained = withoutOwners(stored);
      retained.withObject("/metadata/labels").put(UsageMarks.RETAINED, "true");
      return new DeletionVerdict(
          update(
              stored,
              retained,
              LoopReason.Retained,
              "this object's owner was deleted, so the object will be deleted as soon as no cluster uses it"),
          false);
    }
    if (isProtected(stored, origin, snapshot)) {
      // A planner may have seen the Cluster's deletion before this record did, and will ask again.
      return origin == Origin.PLANNER
          ? SKIP
          : new DeletionVerdict(
              update(
                  stored,
                  withoutOwners(stored),
                  LoopReason.Orphaned,
                  "this object is not deleted with its owner, because a protected Cluster needs it"),
              false);
    }
    return origin == Origin.PLANNER ? DELETE : holdIfCredential(stored);
  }

  private static boolean isProtected(
      StoredResource stored, Origin origin, ClusterSnapshot snapshot) {
    ObjectNode object = stored.object();
    if (Protection.appliesTo(stored.kind().kind())) {
      return Protection.isOn(object);
    }
    boolean allowed =
        origin == Origin.PLANNER || Usage.isDeletionAllowed(object) || hasGuardedOwner(object);
    return DeletionProtection.findNeed(stored.kind(), object, stored.cluster(), snapshot)
        .flatMap(need -> need.findMissingStep(allowed))
        .isPresent();
  }

  /** The permission to delete a MachineDeployment, for example, covers its MachineSets. */
  private static boolean hasGuardedOwner(JsonNode object) {
    return object
        .at("/metadata/ownerReferences")
        .valueStream()
        .anyMatch(owner ->
            owner.path("apiVersion").asText().contains(Groups.CLUSTER + "/")
                && !owner.path("kind").asText().equals("Cluster"));
  }

  /** A Secret with a controller was generated for that controller alone. */
  private static DeletionVerdict holdIfCredential(StoredResource stored) {
    ObjectNode object = stored.object();
    if (!ObjectReferences.findNeed(stored.kind()).equals(Optional.of(Need.CREDENTIALS))
        || object
            .at("/metadata/ownerReferences")
            .valueStream()
            .anyMatch(owner -> owner.path("controller").asBoolean())) {
      return DELETE;
    }
    List<Owner> providers = ObjectReferences.findServices(stored.kind(), object);
    if (providers.isEmpty()) {
      return DELETE;
    }
    ObjectNode held = object.deepCopy();
    providers.forEach(provider ->
        held.withArray("/metadata/finalizers").add(UsageMarks.HOLD_PREFIX + provider.id()));
    return new DeletionVerdict(
        update(
            stored,
            held,
            LoopReason.Retained,
            "the deletion of this object is delayed for as long as a cluster needs it"),
        true);
  }

  /** Garbage collection must not return to the object, and no owner may wait for it. */
  private static ObjectNode withoutOwners(StoredResource stored) {
    ObjectNode next = stored.object().deepCopy();
    next.withObject("/metadata").remove("ownerReferences");
    return next;
  }

  private static Optional<Effect.Update> update(
      StoredResource stored, ObjectNode next, LoopReason reason, String message) {
    return Optional.of(
        new Effect.Update(Mapper.fromTree(next, stored.kind().type()), new Note(reason, message)));
  }
}

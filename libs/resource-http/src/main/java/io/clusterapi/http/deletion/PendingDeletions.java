package io.clusterapi.http.deletion;

import static io.clusterapi.model.usage.UsageMarks.LAST_APPLIED;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.clusterapi.model.usage.Need;
import io.clusterapi.model.usage.ObjectUser;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.model.usage.UsageMarks;
import java.util.List;

/**
 * A deleted object that still waits for its users has the annotation {@link UsageMarks#USED_BY}. A
 * write that removes it cancels the deletion, and so does applying the manifest again. Pure.
 */
public final class PendingDeletions {
  private static final String ANNOTATIONS = "/metadata/annotations";

  private PendingDeletions() {}

  /** Names the users on an object whose planner waits for them. Changes the object. */
  static void mark(ObjectNode object, List<ObjectUser> users) {
    List<ObjectUser> awaited =
        users.stream()
            .filter(user -> user.need() == Need.FOUNDATION || user.need() == Need.CHART)
            .toList();
    if (!awaited.isEmpty() && !object.at("/metadata/finalizers").isEmpty()) {
      object
          .withObject(ANNOTATIONS)
          .put(
              UsageMarks.USED_BY,
              ObjectUser.describeIn(object.at("/metadata/namespace").asText(), awaited));
    }
    if (isMarked(object) && object.at(ANNOTATIONS).has(LAST_APPLIED)) {
      object
          .withObject(ANNOTATIONS)
          .put(
              LAST_APPLIED, UsageMarks.outdate(object.at(ANNOTATIONS).path(LAST_APPLIED).asText()));
    }
  }

  public static boolean isMarked(JsonNode object) {
    return object.at(ANNOTATIONS).has(UsageMarks.USED_BY);
  }

  /** Whether a patch is a client-side apply. */
  public static boolean isAppliedByPatch(JsonNode live, JsonNode next) {
    JsonNode applied = next.at(ANNOTATIONS).path(LAST_APPLIED);
    return applied.isTextual() && !applied.equals(live.at(ANNOTATIONS).path(LAST_APPLIED));
  }

  /** Turns the result of an apply into a write that cancels the deletion. */
  public static void unmark(ObjectNode next) {
    if (Holds.isDeleting(next)) {
      remove(next, "annotations", UsageMarks.USED_BY);
    }
  }

  public static boolean isCanceledBy(StoredResource live, JsonNode next) {
    return Holds.isDeleting(live.object()) && isMarked(live.object()) && !isMarked(next);
  }

  /** A copy that is not being deleted. */
  public static ObjectNode withoutDeletion(ObjectNode object) {
    ObjectNode next = object.deepCopy();
    next.withObject("/metadata").remove(List.of("deletionTimestamp", "deletionGracePeriodSeconds"));
    return next;
  }

  /** Only a deletion sets the marks, but an exported manifest may contain them. */
  public static void dropNewMarks(JsonNode live, ObjectNode next) {
    if (!isMarked(live)) {
      remove(next, "annotations", UsageMarks.USED_BY);
    }
    if (!live.at("/metadata/labels").has(UsageMarks.RETAINED)) {
      remove(next, "labels", UsageMarks.RETAINED);
    }
  }

  /** The map may be shared with the stored object. */
  private static void remove(ObjectNode object, String field, String key) {
    if (object.get("metadata") instanceof ObjectNode metadata
        && metadata.get(field) instanceof ObjectNode map
        && map.has(key)) {
      ObjectNode own = metadata.deepCopy();
      if (map.size() == 1) {
        own.remove(field);
      } else {
        own.withObjectProperty(field).remove(key);
      }
      object.set("metadata", own);
    }
  }

  /** Tells the user who deletes an object what its users keep. */
  public static List<String> warn(Kind kind, JsonNode object) {
    boolean retained = object.at("/metadata/labels").has(UsageMarks.RETAINED);
    String outcome;
    if (retained) {
      outcome =
          "The object is retained until nothing uses it, so that Machines can still be added and replaced";
    } else if (Holds.isHeld(object)) {
      outcome = Holds.describeStay(kind);
    } else if (isMarked(object) && Usage.isFoundation(kind)) {
      outcome =
          "The object will not be deleted until the cluster's Machines are deleted."
              + " Until then, you can cancel the deletion by applying the object again";
    } else {
      return List.of();
    }
    String use =
        isMarked(object)
            ? "is used by " + object.at(ANNOTATIONS).path(UsageMarks.USED_BY).asText()
            : "may be in use (a service did not answer when asked whether it uses the object)";
    return List.of(
        "%s %s %s. %s".formatted(kind.kind(), object.at("/metadata/name").asText(), use, outcome));
  }
}

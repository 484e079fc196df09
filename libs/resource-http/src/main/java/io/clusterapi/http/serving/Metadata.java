package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.deletion.PendingDeletions;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiFailure.Cause;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.Kind;
import io.clusterapi.model.PlannerAnnotations;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Rules about apiVersion, kind and metadata that hold for every kind and every write. */
final class Metadata {
  private static final List<String> SERVER_SET =
      List.of(
          "uid",
          "creationTimestamp",
          "deletionTimestamp",
          "deletionGracePeriodSeconds",
          "generation",
          "selfLink");
  private static final String SUFFIX_LETTERS = "bcdfghjklmnpqrstvwxz2456789";
  private static final int SUFFIX_LENGTH = 5;
  private static final int LONGEST_GENERATED_BASE = 58;
  private static final SecureRandom RANDOM = new SecureRandom();

  private Metadata() {}

  static ObjectNode of(ObjectNode object) {
    JsonNode metadata = object.get("metadata");
    if (metadata == null || metadata.isNull()) {
      return object.putObject("metadata");
    }
    if (!metadata.isObject()) {
      throw ApiFailure.badRequest("metadata: expected an object");
    }
    return (ObjectNode) metadata;
  }

  static String text(ObjectNode object, String field) {
    return object.path("metadata").path(field).asText("");
  }

  /**
   * apiVersion, kind and namespace of a body must be those of the path; left out they are filled
   * in. The namespace of an object that lives in none is dropped: Helm and Argo CD write theirs
   * into everything they send.
   */
  static void matchPath(Call call, ObjectNode object) {
    Kind kind = call.kind();
    Bodies.matchType(object, call.path().apiVersion(), kind.kind());
    ObjectNode metadata = of(object);
    String namespace = metadata.path("namespace").asText("");
    if (!kind.namespaced()) {
      metadata.remove("namespace");
    } else if (namespace.isEmpty()) {
      metadata.put("namespace", call.namespace());
    } else if (!namespace.equals(call.namespace())) {
      throw ApiFailure.badRequest(
          "the namespace of the provided object (%s) does not match the namespace sent on the request (%s)"
              .formatted(namespace, call.namespace()));
    }
    String name = metadata.path("name").asText("");
    if (!call.name().isEmpty()) {
      if (name.isEmpty()) {
        metadata.put("name", call.name());
      } else if (!name.equals(call.name())) {
        throw ApiFailure.badRequest(
            "the name of the object (%s) does not match the name on the URL (%s)"
                .formatted(name, call.name()));
      }
    }
  }

  /** Reads the body of a PUT. A stray {@code {}} must not empty a Secret, or scale to zero. */
  static ObjectNode readReplacement(Call call, byte[] body) {
    ObjectNode sent = Bodies.object(body, call.contentType());
    if (sent.path("kind").asText("").isEmpty() && !text(sent, "name").equals(call.name())) {
      throw ApiFailure.badRequest(
          "metadata.name: expected %s, the name in the path, found \"%s\"; send the whole object"
              .formatted(call.name(), text(sent, "name")));
    }
    return sent;
  }

  /** Gives a new object its name if it only has a prefix. */
  static void generateName(ObjectNode object) {
    ObjectNode metadata = of(object);
    String prefix = metadata.path("generateName").asText("");
    if (metadata.path("name").asText("").isEmpty() && !prefix.isEmpty()) {
      StringBuilder name =
          new StringBuilder(prefix.substring(0, Math.min(prefix.length(), LONGEST_GENERATED_BASE)));
      for (int i = 0; i < SUFFIX_LENGTH; i++) {
        name.append(SUFFIX_LETTERS.charAt(RANDOM.nextInt(SUFFIX_LETTERS.length())));
      }
      metadata.put("name", name.toString());
    }
  }

  /** Drops what only the server says about a new object. */
  static void clearServerSet(ObjectNode object) {
    ObjectNode metadata = of(object);
    metadata.remove(SERVER_SET);
    metadata.remove("resourceVersion");
    if (metadata.get("annotations") instanceof ObjectNode annotations) {
      annotations.remove(PlannerAnnotations.ALL);
    }
    PendingDeletions.dropNewMarks(MissingNode.getInstance(), object);
  }

  /** Whether resource version and UID that a change names, if any, are those of the live object. */
  static void checkPreconditions(Kind kind, ObjectNode live, String version, String uid) {
    String name = text(live, "name");
    if (!uid.isEmpty() && !uid.equals(text(live, "uid"))) {
      throw ApiFailure.conflict(
          kind,
          name,
          ("Operation cannot be fulfilled on %s \"%s\": Precondition failed: UID in precondition:"
                  + " %s, UID in object meta: %s")
              .formatted(kind.resourceName(), name, uid, text(live, "uid")));
    }
    if (!version.isEmpty() && !version.equals(text(live, "resourceVersion"))) {
      throw ApiFailure.stale(kind, name);
    }
  }

  /**
   * A request that replaces a custom resource has to name the version it replaces. Core kinds can
   * always be replaced.
   */
  static void requireVersion(Kind kind, ObjectNode next) {
    if (!kind.ofKubernetes() && text(next, "resourceVersion").isEmpty()) {
      throw ApiFailure.invalid(
          kind,
          text(next, "name"),
          List.of(
              new Cause(
                  "FieldValueInvalid",
                  "Invalid value: 0x0: must be specified for an update",
                  "metadata.resourceVersion")));
    }
  }

  /** Carries over what a client cannot change, whatever it sent. */
  static void keepServerSet(ObjectNode live, ObjectNode next) {
    ObjectNode from = of(live);
    ObjectNode to = of(next);
    for (String field : SERVER_SET) {
      keep(from, to, field);
    }
    keep(from, to, "resourceVersion");
    keep(from, to, "name");
    keep(from, to, "namespace");
    for (String annotation : PlannerAnnotations.ALL) {
      JsonNode stored = from.path("annotations").get(annotation);
      if (stored != null && !to.hasNonNull("annotations")) {
        to.putObject("annotations");
      }
      if (to.get("annotations") instanceof ObjectNode sent) {
        keep(from.path("annotations"), sent, annotation);
      }
    }
    PendingDeletions.dropNewMarks(live, next);
  }

  /** An object that is being deleted takes no new finalizers. */
  static void refuseNewFinalizers(Kind kind, ObjectNode live, ObjectNode next) {
    if (!live.path("metadata").has("deletionTimestamp")) {
      return;
    }
    Set<String> known = new HashSet<>();
    live.path("metadata").path("finalizers").forEach(value -> known.add(value.asText()));
    for (JsonNode finalizer : next.path("metadata").path("finalizers")) {
      if (!known.contains(finalizer.asText())) {
        throw ApiFailure.invalid(
            kind,
            text(live, "name"),
            List.of(
                new Cause(
                    "FieldValueForbidden",
                    "Forbidden: no new finalizers can be added if the object is being deleted,"
                        + " found "
                        + finalizer.asText(),
                    "metadata.finalizers")));
      }
    }
  }

  /** Empty is the same as absent here, as in Kubernetes: {@code kubectl diff} would show it. */
  static void dropEmpty(ObjectNode object) {
    ObjectNode metadata = of(object);
    for (String field : List.of("labels", "annotations", "finalizers", "ownerReferences")) {
      JsonNode value = metadata.get(field);
      if (value != null && (value.isNull() || (value.isContainerNode() && value.isEmpty()))) {
        metadata.remove(field);
      }
    }
  }

  private static void keep(JsonNode from, ObjectNode to, String field) {
    JsonNode value = from.get(field);
    if (value == null) {
      to.remove(field);
    } else {
      to.set(field, value);
    }
  }
}

package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;

/**
 * The special rules of Namespaces. A finalizer that users cannot remove keeps them until everything
 * in them is gone, and their phase shows it. The gateway empties a namespace and then calls {@code
 * /finalize}.
 *
 * <p>Kubernetes keeps this finalizer in the specification. Here it is there for clients, and also
 * in the metadata, where the store reads it.
 */
final class NamespaceObjects {
  static final String FINALIZE = "finalize";

  private static final String FINALIZER = "kubernetes";
  private static final String NAME_LABEL = "kubernetes.io/metadata.name";

  /** Where events about objects outside namespaces are filed; Kubernetes protects it too. */
  private static final String DEFAULT = "default";

  private NamespaceObjects() {}

  static boolean isNamespace(Kind kind) {
    return kind.group().equals(Groups.CORE) && kind.kind().equals("Namespace");
  }

  /** Completes a new Namespace. */
  static void complete(ObjectNode namespace) {
    finalizers(namespace, true);
    describe(namespace);
  }

  /** The next state after a write of the object: the finalizer stays as it was. */
  static void keep(ObjectNode live, ObjectNode next) {
    finalizers(next, isHeld(live));
    describe(next);
  }

  /** The next state after a write of {@code /finalize}, which changes nothing else. */
  static ObjectNode finalized(ObjectNode live, ObjectNode sent) {
    ObjectNode next = live.deepCopy();
    finalizers(next, contains(sent.path("spec").path("finalizers")));
    return next;
  }

  /** The Namespace as the state before its deletion, so that one write says both. */
  static StoredResource terminating(StoredResource live) {
    if (live.name().equals(DEFAULT)) {
      throw ApiFailure.forbidden(
          Groups.CORE, live.kind().plural(), DEFAULT, "this namespace may not be deleted");
    }
    ObjectNode last = live.object().deepCopy();
    own(last, "status").put("phase", "Terminating");
    return live.with(last);
  }

  private static void describe(ObjectNode namespace) {
    ObjectNode metadata = Metadata.of(namespace);
    own(metadata, "labels").put(NAME_LABEL, metadata.path("name").asText());
    own(namespace, "status")
        .put("phase", metadata.has("deletionTimestamp") ? "Terminating" : "Active");
  }

  /** A field to change: what stands there may be shared with the stored object. */
  private static ObjectNode own(ObjectNode parent, String field) {
    ObjectNode node =
        parent.get(field) instanceof ObjectNode known ? known.deepCopy() : parent.objectNode();
    parent.set(field, node);
    return node;
  }

  private static boolean isHeld(ObjectNode namespace) {
    return contains(namespace.path("metadata").path("finalizers"));
  }

  private static boolean contains(JsonNode finalizers) {
    for (JsonNode finalizer : finalizers) {
      if (finalizer.asText().equals(FINALIZER)) {
        return true;
      }
    }
    return false;
  }

  private static void finalizers(ObjectNode namespace, boolean held) {
    ObjectNode metadata = Metadata.of(namespace);
    ArrayNode others = metadata.arrayNode();
    for (JsonNode finalizer : metadata.path("finalizers")) {
      if (!finalizer.asText().equals(FINALIZER)) {
        others.add(finalizer);
      }
    }
    ObjectNode spec = own(namespace, "spec");
    if (held) {
      others.add(FINALIZER);
      spec.putArray("finalizers").add(FINALIZER);
    } else {
      spec.remove("finalizers");
    }
    metadata.set("finalizers", others);
    Metadata.dropEmpty(namespace);
  }
}

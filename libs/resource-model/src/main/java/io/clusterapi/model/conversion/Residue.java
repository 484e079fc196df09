package io.clusterapi.model.conversion;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The values that a conversion loses, stored in the annotation {@code
 * cluster.x-k8s.io/conversion-data} of its result.
 *
 * <p>Each entry contains the original value at a path, and the value that converting back gives
 * there. The original is restored only if converting back still gives that value, so later changes
 * by others win.
 */
final class Residue {
  static final String ANNOTATION = "cluster.x-k8s.io/conversion-data";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String RESTORE = "restore";
  private static final Set<String> IDENTITY = Set.of("apiVersion", "kind", "metadata");

  private final List<Entry> entries;

  private Residue(List<Entry> entries) {
    this.entries = entries;
  }

  /** {@code found} and {@code value} are null for an absent value. */
  private record Entry(JsonPointer path, JsonNode found, JsonNode value) {}

  /** The differences that lead from {@code found} to {@code original}, except for metadata. */
  static Residue between(ObjectNode found, ObjectNode original) {
    List<Entry> entries = new ArrayList<>();
    for (String key : keys(found, original)) {
      if (!IDENTITY.contains(key)) {
        differences(
            JsonPointer.empty().appendProperty(key), found.get(key), original.get(key), entries);
      }
    }
    return new Residue(entries);
  }

  private static void differences(
      JsonPointer path, JsonNode found, JsonNode original, List<Entry> into) {
    if (Trees.same(found, original)) {
      return;
    }
    if (found instanceof ObjectNode a && original instanceof ObjectNode b) {
      for (String key : keys(a, b)) {
        differences(path.appendProperty(key), a.get(key), b.get(key), into);
      }
    } else if (found instanceof ArrayNode a
        && original instanceof ArrayNode b
        && a.size() == b.size()) {
      for (int i = 0; i < a.size(); i++) {
        // Whole elements: after an insertion, a part of an element would be restored into another
        // one.
        if (!Trees.same(a.get(i), b.get(i))) {
          into.add(new Entry(path.appendIndex(i), a.get(i), b.get(i)));
        }
      }
    } else {
      into.add(new Entry(path, Trees.present(found), Trees.present(original)));
    }
  }

  private static Set<String> keys(ObjectNode a, ObjectNode b) {
    Set<String> keys = new TreeSet<>();
    a.fieldNames().forEachRemaining(keys::add);
    b.fieldNames().forEachRemaining(keys::add);
    return keys;
  }

  /** Leaves out the namespaces that the conversion added to references. */
  Residue withoutAddedNamespaces(String namespace) {
    return new Residue(
        entries.stream()
            .filter(entry ->
                entry.value() != null
                    || !"namespace".equals(entry.path().last().getMatchingProperty())
                    || !entry.found().asText().equals(namespace))
            .toList());
  }

  /** Restores the values whose place still has the converted value. */
  void restore(ObjectNode object) {
    for (Entry entry : entries) {
      JsonNode parent = object.at(entry.path().head());
      if (!Trees.same(object.at(entry.path()), entry.found())) {
        restoreInWorkerClass(entry, parent);
        continue;
      }
      String last = entry.path().last().getMatchingProperty();
      if (parent instanceof ObjectNode owner) {
        if (entry.value() == null) {
          owner.remove(last);
        } else {
          owner.set(last, entry.value().deepCopy());
        }
      } else if (parent instanceof ArrayNode list && entry.value() != null) {
        list.set(entry.path().last().getMatchingIndex(), entry.value().deepCopy());
      }
    }
  }

  /** A class of workers has a name, so it is recognized after it was edited or moved. */
  private static void restoreInWorkerClass(Entry entry, JsonNode list) {
    if (!(entry.found() instanceof ObjectNode found)
        || !(entry.value() instanceof ObjectNode original)
        || !entry.path().head().toString().startsWith("/spec/workers/")
        || !found.has("class")) {
      return;
    }
    for (JsonNode element : list) {
      if (element instanceof ObjectNode edited && found.get("class").equals(edited.get("class"))) {
        between(found, original).restore(edited);
      }
    }
  }

  /** Writes the annotation, unless there is nothing to store. */
  void annotate(ObjectNode object) {
    JsonNode annotations = Trees.present(object.path("metadata").get("annotations"));
    if (entries.isEmpty() || (annotations != null && !annotations.isObject())) {
      return;
    }
    ObjectNode data = JsonNodeFactory.instance.objectNode();
    ArrayNode list = data.putArray(RESTORE);
    for (Entry entry : entries) {
      ObjectNode written = list.addObject();
      written.put("path", entry.path().toString());
      if (entry.found() != null) {
        written.set("found", entry.found());
      }
      if (entry.value() != null) {
        written.set("value", entry.value());
      }
    }
    object
        .withObjectProperty("metadata")
        .withObjectProperty("annotations")
        .put(ANNOTATION, data.toString());
  }

  /**
   * Removes the annotation from the object and reads it. Upstream's form, which contains the whole
   * stored object, is accepted too.
   *
   * @param convertBack from the version of a whole object in the annotation to that version again
   *     through the other one
   */
  static Optional<Residue> take(ObjectNode object, UnaryOperator<ObjectNode> convertBack) {
    JsonNode text = object.path("metadata").path("annotations").get(ANNOTATION);
    if (text == null) {
      return Optional.empty();
    }
    ObjectNode metadata = (ObjectNode) object.get("metadata");
    ObjectNode annotations = (ObjectNode) metadata.get("annotations");
    annotations.remove(ANNOTATION);
    if (annotations.isEmpty()) {
      metadata.remove("annotations");
    }
    try {
      if (!(JSON.readTree(text.asText()) instanceof ObjectNode data)) {
        return Optional.empty();
      }
      return Optional.of(
          data.has(RESTORE) ? read(data) : between(convertBack.apply(data.deepCopy()), data));
    } catch (JsonProcessingException | IllegalArgumentException | ConversionRefused _) {
      // Anyone can edit the annotation. A broken one is ignored, so that the object stays usable.
      return Optional.empty();
    }
  }

  private static Residue read(ObjectNode data) {
    List<Entry> entries = new ArrayList<>();
    for (JsonNode written : data.path(RESTORE)) {
      JsonPointer path = JsonPointer.compile(written.path("path").asText());
      if (!path.matches() && !IDENTITY.contains(path.getMatchingProperty())) {
        entries.add(
            new Entry(
                path, Trees.present(written.get("found")), Trees.present(written.get("value"))));
      }
    }
    return new Residue(entries);
  }
}

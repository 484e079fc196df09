package io.clusterapi.model.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.text.TextFiles;
import java.io.CharConversionException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads manifests: YAML or JSON, with one document or many. Input that Kubernetes accepts has the
 * same meaning here (quoted numbers stay text, {@code key: null} stays null, merge keys work).
 * Duplicate keys are refused, except in {@link #readAddOn}.
 */
public final class Manifests {
  private static final int BYTE_ORDER_MARK = 0xFEFF;

  private Manifests() {}

  /**
   * Every object of the input in order. Empty documents are skipped and {@code kind: List} is
   * replaced by its items.
   *
   * @throws ManifestTooLarge when a limit is exceeded
   * @throws ManifestInvalid when the input is not YAML or JSON, or a document is not an object with
   *     apiVersion and kind
   */
  public static List<ManifestObject> read(byte[] input, Limits limits) {
    return objectsOf(parse(decode(input, limits), limits, Strictness.STRICT), Strictness.STRICT);
  }

  private static String decode(byte[] input, Limits limits) {
    if (input.length > limits.maxBytes()) {
      throw tooLarge(input.length, limits);
    }
    try {
      return TextFiles.decode(input);
    } catch (CharConversionException e) {
      throw new ManifestInvalid(0, 0, 0, e.getMessage());
    }
  }

  /**
   * Reads the body of a request whose path tells the version and the kind. A single object may
   * leave both out.
   */
  public static List<ManifestObject> readBody(byte[] input, Limits limits) {
    List<Document> documents = parse(decode(input, limits), limits, Strictness.STRICT);
    if (documents.size() == 1
        && documents.getFirst().root() instanceof ObjectNode object
        && (isUnset(object.path("apiVersion")) || isUnset(object.path("kind")))) {
      return List.of(new ManifestObject(documents.getFirst().index(), object));
    }
    return objectsOf(documents, Strictness.STRICT);
  }

  private static boolean isUnset(JsonNode field) {
    return !field.isContainerNode() && field.asText("").isEmpty();
  }

  /** Like {@link #read(byte[], Limits)}; the size limit counts UTF-8 bytes. */
  public static List<ManifestObject> read(String input, Limits limits) {
    return read(input, limits, Strictness.STRICT);
  }

  /**
   * Reads objects for a workload cluster, as upstream's ClusterResourceSets do. A document may be
   * an array of objects, the last value of a repeated key counts, a local tag is ignored, and
   * {@code 0o644} is a number.
   */
  public static List<ManifestObject> readAddOn(String input, Limits limits) {
    return read(input, limits, Strictness.LENIENT);
  }

  private static List<ManifestObject> read(String input, Limits limits, Strictness strictness) {
    // A char is at most 3 bytes of UTF-8, so a short text needs no counting.
    if (input.length() > limits.maxBytes() / 3) {
      int size = input.getBytes(StandardCharsets.UTF_8).length;
      if (size > limits.maxBytes()) {
        throw tooLarge(size, limits);
      }
    }
    return objectsOf(parse(input, limits, strictness), strictness);
  }

  /**
   * One value of any kind, written as YAML or JSON; null for an empty text.
   *
   * @throws ManifestInvalid when it is neither, or more than one document
   */
  public static JsonNode value(String text, Limits limits) {
    List<Document> documents = YamlReading.read(text, limits, Strictness.STRICT);
    if (documents.size() > 1) {
      throw new ManifestInvalid(2, 0, 0, "expected one value, found several documents");
    }
    return documents.isEmpty() ? NullNode.getInstance() : documents.getFirst().root();
  }

  private static ManifestTooLarge tooLarge(int size, Limits limits) {
    return new ManifestTooLarge(
        0,
        0,
        0,
        "the manifest has "
            + size
            + " bytes and at most "
            + limits.maxBytes()
            + " are accepted: split it and send the parts one after the other");
  }

  private static List<Document> parse(String input, Limits limits, Strictness strictness) {
    String text =
        !input.isEmpty() && input.charAt(0) == BYTE_ORDER_MARK ? input.substring(1) : input;
    return startsLikeJson(text, strictness)
        ? JsonReading.read(text, limits, strictness)
        : YamlReading.read(text, limits, strictness);
  }

  private static List<ManifestObject> objectsOf(List<Document> documents, Strictness strictness) {
    List<ManifestObject> objects = new ArrayList<>();
    for (Document document : documents) {
      JsonNode root = document.root();
      if (root.isArray() && strictness == Strictness.LENIENT) {
        for (int i = 0; i < root.size(); i++) {
          expand(document, root.get(i), "[" + i + "]", objects);
        }
      } else {
        expand(document, root, null, objects);
      }
    }
    return List.copyOf(objects);
  }

  private static boolean startsLikeJson(String text, Strictness strictness) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (!Character.isWhitespace(c)) {
        return c == '{' || (c == '[' && strictness == Strictness.LENIENT);
      }
    }
    return false;
  }

  private static void expand(
      Document document, JsonNode node, String listed, List<ManifestObject> into) {
    String where = listed == null ? "" : listed + ": ";
    if (!(node instanceof ObjectNode object)) {
      throw document.invalid(
          where
              + "expected an object with apiVersion, kind and metadata but found "
              + Described.type(node)
              + ": check the indentation and that '---' separates the documents");
    }
    requireText(document, object, "apiVersion", "cluster.x-k8s.io/v1beta2", where);
    String kind = requireText(document, object, "kind", "Cluster", where);
    if (kind.endsWith("List") && object.get("items") != null) {
      expandItems(document, object, kind, into);
      return;
    }
    JsonNode metadata = object.get("metadata");
    if (metadata != null && !metadata.isNull() && !metadata.isObject()) {
      throw document.invalid(
          where
              + "metadata of this "
              + kind
              + " must be an object but is "
              + Described.type(metadata));
    }
    into.add(new ManifestObject(document.index(), object));
  }

  private static void expandItems(
      Document document, ObjectNode list, String kind, List<ManifestObject> into) {
    JsonNode items = list.get("items");
    if (items.isNull()) {
      return;
    }
    if (!items.isArray()) {
      throw document.invalid(
          "items of " + kind + " must be a list but is " + Described.type(items));
    }
    String itemKind = kind.substring(0, kind.length() - "List".length());
    for (int i = 0; i < items.size(); i++) {
      JsonNode item = items.get(i);
      // A typed list (ClusterList) names the kind of its items once; in a "List" each item has its
      // own.
      if (!itemKind.isEmpty() && item instanceof ObjectNode object && object.get("kind") == null) {
        object.set("apiVersion", list.get("apiVersion"));
        object.put("kind", itemKind);
      }
      expand(document, item, "items[" + i + "]", into);
    }
  }

  private static String requireText(
      Document document, ObjectNode object, String field, String example, String where) {
    JsonNode value = object.get(field);
    if (value == null || value.isNull()) {
      throw document.invalid(
          ""
              + where
              + field
              + " is missing: every object needs this field, for example \""
              + field
              + ": "
              + example
              + "\"");
    }
    if (!value.isTextual() || value.asText().isBlank()) {
      throw document.invalid(
          where + field + " must be text such as " + example + " but is " + Described.type(value));
    }
    return value.asText();
  }
}

package io.clusterapi.model.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The objects of clusters that come from upstream or go there, in their storage versions. The steps
 * of a translation change them in place, and note what forbids the move.
 */
public final class MovingObjects {
  private final Map<String, ObjectNode> objects = new LinkedHashMap<>();
  private final List<String> problems = new ArrayList<>();

  /** Takes copies of the objects. */
  public MovingObjects(Collection<ObjectNode> given) {
    given.forEach(object -> add(object.deepCopy()));
  }

  public List<ObjectNode> all() {
    return List.copyOf(objects.values());
  }

  public List<ObjectNode> ofKind(String kind) {
    return objects.values().stream().filter(object -> kind(object).equals(kind)).toList();
  }

  /** The object of this kind and name in the namespace of another object. */
  public Optional<ObjectNode> beside(JsonNode other, String kind, String name) {
    return find(kind, namespace(other), name);
  }

  /** The object that a reference of another object names by kind and name. */
  public Optional<ObjectNode> referredTo(JsonNode from, String pointer) {
    return beside(from, from.at(pointer + "/kind").asText(), from.at(pointer + "/name").asText());
  }

  public Optional<ObjectNode> find(String kind, String namespace, String name) {
    return Optional.ofNullable(objects.get(MoveEntry.key(kind, namespace, name)));
  }

  /** The first owner of this kind. */
  public Optional<ObjectNode> owner(JsonNode object, String kind) {
    return owners(object)
        .filter(owner -> kind(owner).equals(kind))
        .findFirst()
        .flatMap(owner -> beside(object, kind, owner.path("name").asText()));
  }

  public void add(ObjectNode object) {
    objects.put(key(object), object);
  }

  public void remove(JsonNode object) {
    objects.remove(key(object));
  }

  /**
   * @param text follows the object's key; a second line says what to do
   */
  public void refuse(JsonNode object, String text) {
    problems.add(key(object) + " " + text);
  }

  public List<String> problems() {
    return List.copyOf(problems);
  }

  public static String key(JsonNode object) {
    return MoveEntry.key(kind(object), namespace(object), name(object));
  }

  public static String kind(JsonNode object) {
    return object.path("kind").asText();
  }

  public static String namespace(JsonNode object) {
    return object.at("/metadata/namespace").asText();
  }

  public static String name(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  public static String uid(JsonNode object) {
    return object.at("/metadata/uid").asText();
  }

  /** Empty text if the object lacks it. */
  public static String annotation(JsonNode object, String name) {
    return object.at("/metadata/annotations").path(name).asText();
  }

  public static void annotate(ObjectNode object, String name, String value) {
    object.withObject("/metadata/annotations").put(name, value);
  }

  public static Stream<JsonNode> owners(JsonNode object) {
    return object.at("/metadata/ownerReferences").valueStream();
  }

  /** Makes this the object's only owner. Returns the reference. */
  public static ObjectNode setOwner(ObjectNode object, JsonNode owner) {
    return object
        .withObject("/metadata")
        .putArray("ownerReferences")
        .addObject()
        .put("apiVersion", owner.path("apiVersion").asText())
        .put("kind", kind(owner))
        .put("name", name(owner))
        .put("uid", uid(owner));
  }
}

package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/**
 * The conversion between a kind's older version and the stored one.
 *
 * @param group API group of both versions
 */
public record VersionPair(String group, String kind, String older, String stored, Step steps) {

  public static VersionPair of(String group, String kind, Step... steps) {
    return new VersionPair(group, kind, "v1beta1", "v1beta2", Step.all(steps));
  }

  public String olderApiVersion() {
    return group + "/" + older;
  }

  public String storedApiVersion() {
    return group + "/" + stored;
  }

  public ObjectNode toStored(ObjectNode object) {
    ObjectNode source = object.deepCopy();
    Optional<Residue> residue = Residue.take(source, whole -> up(down(whole)));
    ObjectNode result = up(source);
    residue.ifPresent(kept -> kept.restore(result));
    Residue.between(down(result), source)
        .withoutAddedNamespaces(scope(source).namespace())
        .annotate(result);
    return result;
  }

  public ObjectNode toOlder(ObjectNode object) {
    ObjectNode source = object.deepCopy();
    Optional<Residue> residue = Residue.take(source, whole -> down(up(whole)));
    ObjectNode result = down(source);
    residue.ifPresent(kept -> kept.restore(result));
    Residue.between(up(result), source).annotate(result);
    return result;
  }

  private ObjectNode up(ObjectNode source) {
    ObjectNode object = source.deepCopy();
    object.put("apiVersion", storedApiVersion());
    steps.up(scope(object));
    return object;
  }

  public ObjectNode down(ObjectNode source) {
    ObjectNode object = source.deepCopy();
    object.put("apiVersion", olderApiVersion());
    steps.down(scope(object));
    return object;
  }

  private static Scope scope(ObjectNode object) {
    return new Scope(object, "", object.path("metadata").path("namespace").asText(""));
  }
}

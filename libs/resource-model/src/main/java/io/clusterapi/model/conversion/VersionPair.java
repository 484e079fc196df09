package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.schema.EmptyField;
import java.util.Optional;

/**
 * The conversion between one of a kind's older versions and the stored one.
 *
 * @param group API group of both versions
 * @param allOrNothing whether the older fields are shown as they were written only while all of
 *     them together still give the stored object
 */
public record VersionPair(
    String group, String kind, String older, String stored, boolean allOrNothing, Step steps) {

  public static VersionPair of(String group, String kind, Step... steps) {
    return new VersionPair(group, kind, "v1beta1", "v1beta2", false, Step.all(steps));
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
    return residue
        .flatMap(kept -> asWritten(source, kept))
        .orElseGet(() -> {
          ObjectNode result = down(source);
          Residue.between(up(result), source).annotate(result);
          return result;
        });
  }

  /**
   * Empty if the residue no longer fits, comes from another older version, or has a value that an
   * earlier release took although Go cannot decode it.
   */
  private Optional<ObjectNode> asWritten(ObjectNode source, Residue residue) {
    ObjectNode written = down(source);
    residue.restore(written);
    try {
      ObjectNode back = up(written);
      if (allOrNothing && !Trees.same(back, up(down(source)))) {
        return Optional.empty();
      }
      Residue.between(back, source).annotate(written);
      return Optional.of(written);
    } catch (ConversionRefused _) {
      return Optional.empty();
    }
  }

  private ObjectNode up(ObjectNode source) {
    ObjectNode object = source.deepCopy();
    object.put("apiVersion", storedApiVersion());
    steps.up(scope(object));
    // The older version takes these as "not set", and the stored one would refuse them.
    Schemas.of(Kinds.find(group, kind).orElseThrow())
        .removeEmpty(
            object,
            MissingNode.getInstance(),
            field ->
                field.verdict() == EmptyField.Verdict.TOO_SMALL
                    || field.verdict() == EmptyField.Verdict.ZERO);
    return object;
  }

  public ObjectNode down(ObjectNode source) {
    ObjectNode object = source.deepCopy();
    object.put("apiVersion", olderApiVersion());
    steps.down(scope(object));
    return object;
  }

  private Scope scope(ObjectNode object) {
    return new Scope(object, "", object.path("metadata").path("namespace").asText(""), this);
  }
}

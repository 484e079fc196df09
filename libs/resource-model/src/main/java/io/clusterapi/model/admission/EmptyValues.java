package io.clusterapi.model.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.schema.EmptyField;
import java.util.Set;

/**
 * In a provider's kinds, an empty string, list or map means "not set", as it does in Go. So the
 * field gets its default, and planners only test for null. The sets hold the exceptions, each as
 * the last steps of a path that begins with the kind.
 *
 * <p>Templates keep empty values for patches and hashes, and stored objects for their revisions.
 *
 * @param meaningful fields, with all below them, in which empty differs from unset
 * @param tolerated fields that upstream takes empty, while the schema here lacks or restricts them
 * @param inert objects that do nothing upstream while all their fields are empty. The mere presence
 *     of any other object counts, as that of {@code spotMarketOptions}
 */
public record EmptyValues(Set<String> meaningful, Set<String> tolerated, Set<String> inert) {
  public static final EmptyValues WITHOUT_EXCEPTIONS =
      new EmptyValues(Set.of(), Set.of(), Set.of());

  /**
   * Removes the empty values that are not to be stored. Those of the stored object stay, since the
   * revision of a running pool may include them. A template keeps all that its schema takes:
   * patches replace them, and its hash includes them.
   *
   * @param stored a missing node for a new object
   */
  public void removeBeforeStoring(Kind kind, ObjectNode object, JsonNode stored) {
    boolean template = kind.kind().endsWith("Template");
    Schemas.of(kind)
        .removeEmpty(
            object, stored, field -> meansUnset(kind, field) && !(template && isValid(field)));
  }

  private static boolean isValid(EmptyField field) {
    return field.verdict() == EmptyField.Verdict.VALID
        || field.verdict() == EmptyField.Verdict.VALID_OBJECT;
  }

  /** Returns whether the object had a value that means "not set". */
  public boolean removeAll(Kind kind, ObjectNode object) {
    return Schemas.of(kind)
        .removeEmpty(object, MissingNode.getInstance(), field -> meansUnset(kind, field));
  }

  private boolean meansUnset(Kind kind, EmptyField field) {
    String path = "." + kind.kind() + "." + field.path() + ".";
    return switch (field.verdict()) {
      case VALID -> meaningful.stream().noneMatch(steps -> path.contains("." + steps + "."));
      case VALID_OBJECT -> inert.stream().anyMatch(steps -> path.endsWith("." + steps + "."));
      case TOO_SMALL, ZERO, REFUSED ->
          tolerated.stream().anyMatch(steps -> path.endsWith("." + steps + "."));
    };
  }
}

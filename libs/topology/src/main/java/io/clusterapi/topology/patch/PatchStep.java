package io.clusterapi.topology.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.zjsonpatch.JsonPatch;
import java.util.Set;

/**
 * One operation of a patch, with its value computed.
 *
 * @param patch the name of the patch
 * @param field the place of the operation in the patch
 * @param path the JSON pointer that the operation writes
 * @param value ignored by a removal
 * @param variables the names of the variables that the value is made from
 */
public record PatchStep(
    String patch, String field, String op, String path, JsonNode value, Set<String> variables) {

  /**
   * Returns a patched copy of the template.
   *
   * @throws PatchFailure if the path does not fit the template
   */
  public ObjectNode applyTo(ObjectNode template) {
    ObjectNode source = ImplicitParents.addFor(template, op, path);
    ArrayNode operations = JsonNodeFactory.instance.arrayNode();
    ObjectNode operation = operations.addObject().put("op", op).put("path", path);
    try {
      if (op.equals("remove")) {
        source.requiredAt(path); // the library would ignore a missing field
      } else {
        operation.set("value", value.deepCopy());
      }
      return (ObjectNode) JsonPatch.apply(operations, source);
    } catch (RuntimeException _) {
      // The library's message quotes values of the template.
      throw new PatchFailure(
          patch,
          field + ".path",
          "cannot %s %s in %s %s: %s does not exist"
              .formatted(
                  op,
                  path,
                  template.path("kind").asText(),
                  template.at("/metadata/name").asText(),
                  op.equals("add") ? "its parent" : "the field"),
          null);
    }
  }

  /** Whether it writes all labels or all annotations below {@code spec.template} at once. */
  public boolean overwritesMetadata() {
    // An extension's merge patch arrives as a whole spec, which has the earlier values.
    return path.equals("/spec")
        ? !field.startsWith(GeneratedPatch.FIELD)
        : path.matches("/spec/template(/metadata(/labels|/annotations)?)?");
  }
}

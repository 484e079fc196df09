package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * An object in the stored version, for a user's file: without the annotation for the way back.
 *
 * @param dropped the paths of the original's values that the stored version has no place for
 */
public record ConvertedManifest(ObjectNode object, List<String> dropped) {
  /**
   * @throws ConversionRefused as {@link Conversion#toStorage} does
   */
  public static ConvertedManifest of(ObjectNode original) {
    ObjectNode converted = Conversion.toStorage(original);
    if (converted.at("/metadata/annotations") instanceof ObjectNode annotations
        && annotations.remove(Residue.ANNOTATION) != null
        && annotations.isEmpty()) {
      converted.withObjectProperty("metadata").remove("annotations");
    }
    ObjectNode back = Conversion.to(converted, original.path("apiVersion").asText());
    List<String> dropped = new ArrayList<>();
    collectDropped("spec", original.path("spec"), back.path("spec"), dropped);
    return new ConvertedManifest(converted, List.copyOf(dropped));
  }

  private static void collectDropped(
      String path, JsonNode before, JsonNode after, List<String> dropped) {
    if (before.isObject()) {
      before.forEachEntry(
          (key, value) -> collectDropped(path + "." + key, value, after.path(key), dropped));
    } else if (before.isArray()) {
      for (int i = 0; i < before.size(); i++) {
        collectDropped(path + "[" + i + "]", before.get(i), after.path(i), dropped);
      }
    } else if (after.isMissingNode()
        && !Set.of("", "0", "false", "null").contains(before.asText())) {
      dropped.add(path);
    }
  }
}

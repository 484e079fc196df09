package io.clusterapi.topology.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ClusterClassSpec.Patch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads one item of an extension's answer to GeneratePatches. Only the spec, the labels and the
 * annotations can change.
 */
final class GeneratedPatch {
  static final String FIELD = "external.generatePatchesExtension";
  private static final int MAX_PATH = 512;
  private static final List<String> OPEN =
      List.of("/spec", "/metadata/labels", "/metadata/annotations");

  private GeneratedPatch() {}

  /**
   * @param template as the earlier patches have left it
   * @throws PatchFailure naming the extension
   */
  static List<PatchStep> readSteps(Patch patch, JsonNode item, ObjectNode template) {
    String field = FIELD + " " + patch.external.generatePatchesExtension;
    JsonNode content = decode(patch, field, item.path("patch").asText(""));
    String type = item.path("patchType").asText();
    if (content.isMissingNode() || content.isNull()) {
      return List.of();
    }
    if (type.equals("JSONMergePatch") && content.isObject()) {
      return OPEN.stream()
          .filter(path -> !content.at(path).isMissingNode())
          .map(path ->
              new PatchStep(
                  patch.name,
                  field,
                  "add",
                  path,
                  merge(template.at(path).deepCopy(), content.at(path)),
                  Set.of()))
          .toList();
    }
    if (!type.equals("JSONPatch") || !content.isArray()) {
      throw new PatchFailure(
          patch.name,
          field,
          "patchType: expected JSONPatch if the patch is a list, or JSONMergePatch if the patch is an object",
          null);
    }
    List<PatchStep> steps = new ArrayList<>();
    for (JsonNode operation : content) {
      String op = operation.path("op").asText();
      String path = operation.path("path").asText();
      if (!Set.of("add", "replace", "remove").contains(op)
          || path.length() > MAX_PATH
          || !(op.equals("remove") || operation.has("value"))) {
        throw new PatchFailure(
            patch.name,
            field,
            "each patch operation must be add, replace or remove; add and replace require a value,"
                + " and a path may have at most "
                + MAX_PATH
                + " characters",
            null);
      }
      if (OPEN.stream().anyMatch(open -> path.equals(open) || path.startsWith(open + "/"))) {
        steps.add(new PatchStep(patch.name, field, op, path, operation.path("value"), Set.of()));
      }
    }
    return Collections.unmodifiableList(steps);
  }

  private static JsonNode decode(Patch patch, String field, String base64) {
    try {
      return Mapper.json().readTree(Base64.getDecoder().decode(base64));
    } catch (IOException | IllegalArgumentException _) {
      throw new PatchFailure(patch.name, field, "items[].patch: expected JSON in Base64", null);
    }
  }

  /** RFC 7386. The target is changed. */
  private static JsonNode merge(JsonNode target, JsonNode patch) {
    if (!patch.isObject()) {
      return patch;
    }
    ObjectNode merged =
        target instanceof ObjectNode object ? object : Mapper.json().createObjectNode();
    for (Map.Entry<String, JsonNode> field : patch.properties()) {
      if (field.getValue().isNull()) {
        merged.remove(field.getKey());
      } else {
        merged.set(field.getKey(), merge(merged.path(field.getKey()), field.getValue()));
      }
    }
    return merged;
  }
}

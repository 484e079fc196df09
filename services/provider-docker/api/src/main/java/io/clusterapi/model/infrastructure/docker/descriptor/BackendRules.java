package io.clusterapi.model.infrastructure.docker.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import java.util.regex.Pattern;

/** Checks that DevClusters and DevMachines share. */
final class BackendRules {
  private static final Pattern IMAGE = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.:/@-]{0,511}");

  private BackendRules() {}

  static void requireOneBackend(JsonNode object, String spec, Problems problems) {
    JsonNode backend = Trees.at(object, spec + ".backend");
    if (!backend.has("docker") && !backend.has("inMemory")) {
      problems.required(
          spec + ".backend.docker", "must be set; an empty object, {}, is sufficient");
    }
  }

  /** The name of an image becomes a part of the path of a call to the engine. */
  static void checkImage(JsonNode object, String path, Problems problems) {
    String image = Trees.text(object, path);
    if (!image.isEmpty() && (!IMAGE.matcher(image).matches() || image.contains(".."))) {
      problems.invalid(
          path,
          image,
          "must be a valid image repository, tag or full reference, such as kindest/node:v1.34.3");
    }
  }
}

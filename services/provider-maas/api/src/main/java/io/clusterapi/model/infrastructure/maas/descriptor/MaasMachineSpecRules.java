package io.clusterapi.model.infrastructure.maas.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Problems;
import java.util.regex.Pattern;

/** Rules for the spec of a MaasMachine, in the object and in its template. */
final class MaasMachineSpecRules {
  private static final Pattern TAG = Pattern.compile("[A-Za-z0-9_-]+");

  private MaasMachineSpecRules() {}

  static void check(JsonNode spec, String path, Problems problems) {
    String image = spec.path("image").asText("");
    if (image.startsWith("/")
        || image.endsWith("/")
        || image.chars().filter(c -> c == '/').count() > 1) {
      problems.invalid(
          path + ".image",
          image,
          "must be the name of a custom image, or an operating system and release in the form"
              + " system/series, such as ubuntu/noble");
    }
    JsonNode tags = spec.path("tags");
    for (int i = 0; i < tags.size(); i++) {
      String tag = tags.get(i).asText();
      if (!TAG.matcher(tag).matches()) {
        problems.invalid(
            path + ".tags[" + i + "]",
            tag,
            "MAAS allows only letters, digits, hyphens and underscores in a tag");
      }
    }
  }
}

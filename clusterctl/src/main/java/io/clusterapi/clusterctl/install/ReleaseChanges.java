package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The plan of an upgrade, as text. */
final class ReleaseChanges {
  private static final String ROW = "%-18s %-18s %s";

  private ReleaseChanges() {}

  /** Versions, migrations, and the objects and settings that differ. */
  static List<String> between(Release from, Release to) {
    List<String> lines = new ArrayList<>();
    lines.add("Upgrade from %s to %s".formatted(from.title(), to.title()));
    lines.add("");
    lines.add(ROW.formatted("NAME", "CURRENT VERSION", "NEXT VERSION"));
    Map<String, String> current = tags(from);
    tags(to)
        .forEach(
            (name, tag) -> lines.add(ROW.formatted(name, current.getOrDefault(name, "-"), tag)));
    lines.add("");
    List<String> migrations = to.format().after(from.format().migrations());
    lines.add("Migrations:    " + (migrations.isEmpty() ? "none" : String.join(", ", migrations)));
    lines.add(
        "Event schemas: "
            + (from.format().events().equals(to.format().events()) ? "the same" : "newer"));
    lines.add("Changes:");
    Map<String, JsonNode> before = parts(from);
    parts(to)
        .forEach((name, part) -> {
          JsonNode old = before.remove(name);
          if (!part.equals(old)) {
            lines.add(
                (old == null ? "  add    " : "  change ")
                    + name
                    + (part.isTextual() ? "=" + part.asText() : ""));
          }
        });
    before.keySet().forEach(name -> lines.add("  remove " + name));
    return lines;
  }

  private static Map<String, String> tags(Release release) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (ObjectNode object : release.objects()) {
      if (ObjectId.of(object).runsPods()) {
        tags.put(
            ObjectId.of(object).name(),
            Release.images(List.of(object)).getFirst().replaceFirst(".*:", ""));
      }
    }
    return tags;
  }

  private static Map<String, JsonNode> parts(Release release) {
    Map<String, JsonNode> parts = new TreeMap<>();
    for (ObjectNode object : release.applied()) {
      ObjectId id = ObjectId.of(object);
      if (id.name().startsWith(Release.SETTINGS)) {
        object.path("data").forEachEntry((key, value) -> parts.put("setting " + key, value));
      } else {
        parts.put(id.toString(), object);
      }
    }
    return parts;
  }
}

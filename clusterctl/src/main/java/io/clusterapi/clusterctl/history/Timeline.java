package io.clusterapi.clusterctl.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Renders a timeline of the API as text, oldest entry first. Pure. */
public final class Timeline {
  private static final String INDENT = "    ";
  private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cc}\\p{Cf}]+");

  private Timeline() {}

  /**
   * @param withStatus whether to show the fields of a status that controllers changed
   * @param howToSeeMore the remedy if the timeline has earlier entries
   */
  public static List<String> render(JsonNode timeline, boolean withStatus, String howToSeeMore) {
    List<String> lines = new ArrayList<>();
    JsonNode cluster = timeline.path("cluster");
    lines.add(
        "Cluster %s/%s, %s. The history goes back to %s, and is kept for at most %s."
            .formatted(
                timeline.at("/metadata/namespace").asText(),
                timeline.at("/metadata/name").asText(),
                describeLife(cluster),
                timeline.path("keptSince").asText(),
                timeline.path("retention").asText()));
    for (JsonNode other : timeline.path("clusters")) {
      if (!other.equals(cluster)) {
        lines.add(
            "Another cluster had this name %s. To see its history, add --uid %s."
                .formatted(describeLife(other), other.path("uid").asText()));
      }
    }
    if (timeline.path("metadata").has("continue")) {
      lines.add("There are earlier entries: " + howToSeeMore);
    }
    lines.add("");
    JsonNode entries = timeline.path("entries");
    for (int i = entries.size() - 1; i >= 0; i--) {
      addEntry(lines, entries.get(i), withStatus);
    }
    // Users choose names and messages. They must not steer the terminal or forge lines.
    return lines.stream().map(line -> CONTROL_CHARACTERS.matcher(line).replaceAll(" ")).toList();
  }

  static String describeLife(JsonNode cluster) {
    String begin = cluster.path("createdAt").asText();
    return cluster.has("deletedAt")
        ? "from " + begin + " to " + cluster.path("deletedAt").asText()
        : "since " + begin;
  }

  private static void addEntry(List<String> lines, JsonNode entry, boolean withStatus) {
    JsonNode by = entry.path("by");
    JsonNode cause = entry.path("cause");
    String actor =
        by.has("user")
            ? userOf(by) + " with " + by.path("manager").asText()
            : by.path("controller").asText();
    if (cause.isObject()) {
      actor +=
          ", for %s (%s %s)".formatted(userOf(cause), cause.path("reason").asText(), nameOf(cause));
    }
    String verb =
        switch (entry.path("type").asText()) {
          case "Created" -> "created by";
          case "Deleted" -> "deleted by";
          case "Found" -> "first reported by";
          case "Left" -> "removed from this cluster or management plane by";
          default -> "changed by";
        };
    lines.add("%s  %s %s %s".formatted(entry.path("at").asText(), nameOf(entry), verb, actor));
    for (JsonNode act : entry.path("acts")) {
      // The message of a request repeats the user.
      String message = act.path("message").asText();
      boolean repeats = by.has("user") || by.path("controller").asText().startsWith("system:capi:");
      lines.add(INDENT + act.path("reason").asText() + (repeats ? "" : ": " + message));
    }
    boolean all = withStatus || by.has("user");
    boolean shown = true;
    for (JsonNode change : entry.path("changes")) {
      shown = all || !change.path("path").asText().startsWith("status");
      if (shown) {
        lines.add(INDENT + describeChange(change));
      }
    }
    if (shown && entry.has("moreChanges")) {
      lines.add(INDENT + "and " + entry.path("moreChanges").asInt() + " more fields");
    }
  }

  /** People choose their display names, so the user name is shown too. */
  private static String userOf(JsonNode author) {
    String user = author.path("user").asText();
    return author.has("displayName")
        ? author.path("displayName").asText() + " (" + user + ")"
        : user;
  }

  private static String describeChange(JsonNode change) {
    String values =
        change.path("hidden").asBoolean()
            ? "changed (the history does not show this field's value)"
            : valueOf(change.path("before")) + " -> " + valueOf(change.path("after"));
    return change.path("path").asText() + ": " + values;
  }

  private static String valueOf(JsonNode value) {
    return value.isMissingNode() ? "none" : value.toString();
  }

  private static String nameOf(JsonNode entry) {
    return entry.at("/object/kind").asText() + "/" + entry.at("/object/name").asText();
  }
}

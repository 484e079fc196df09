package io.clusterapi.clusterctl.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The first file of a bundle: enough for a stranger to name the fault. Pure. */
final class Summary {
  private static final int MOST_ITEMS = 8;
  private static final int LONGEST_LINE = 600;

  private final List<String> lines = new ArrayList<>();

  void addLine(String line) {
    lines.add(line);
  }

  /** Adds the first items of a list, if it has any. */
  void addSection(String title, List<String> items, String restIsIn) {
    if (items.isEmpty()) {
      return;
    }
    lines.add("");
    lines.add(title);
    items.stream().limit(MOST_ITEMS).forEach(item -> lines.add("- " + cut(item, LONGEST_LINE)));
    if (items.size() > MOST_ITEMS) {
      lines.add("- %d more: see %s".formatted(items.size() - MOST_ITEMS, restIsIn));
    }
  }

  void addCluster(ClusterFiles.Result cluster) {
    lines.add("");
    lines.add(cluster.cluster().toString());
    cluster.answer().forEach(line -> lines.add("  " + cut(line, LONGEST_LINE)));
    List<String> problems = cluster.problems();
    problems.stream().limit(MOST_ITEMS).forEach(item -> lines.add("- " + cut(item, LONGEST_LINE)));
    if (problems.size() > MOST_ITEMS) {
      lines.add("- %d more: see its objects.yaml".formatted(problems.size() - MOST_ITEMS));
    }
  }

  void addFailures(PlaneReport plane) {
    addSection(
        "Failed cloud calls (the newest example of each error code)",
        firstOfEach(plane.failedCalls(), "code").map(Summary::describeCall).toList(),
        "failed-calls.yaml");
    addSection(
        "Failing operations (one example of each reason)",
        firstOfEach(plane.failingOperations(), "reason").map(Summary::describeOperation).toList(),
        "operations.yaml");
  }

  /** Fifty Machines that fail in the same way take one line. */
  private static Stream<ObjectNode> firstOfEach(List<ObjectNode> items, String field) {
    Map<String, ObjectNode> first = new LinkedHashMap<>();
    items.forEach(item -> first.putIfAbsent(placeOf(item) + " " + item.path(field).asText(), item));
    return first.values().stream();
  }

  private static String describeCall(JsonNode call) {
    List<String> facts = new ArrayList<>();
    if (call.has("status")) {
      facts.add("status " + call.path("status").asText());
    }
    if (!call.path("code").asText().isEmpty()) {
      facts.add(call.path("code").asText());
    }
    call.path("requestIDs").forEachEntry((name, id) -> facts.add(name + " " + id.asText()));
    facts.add("count " + call.path("count").asInt());
    return "%s %s (%s): %s"
        .formatted(
            call.path("time").asText(),
            placeOf(call),
            String.join(", ", facts),
            call.path("message").asText());
  }

  private static String describeOperation(JsonNode operation) {
    return "%s, %s, try %d since %s: %s: %s"
        .formatted(
            placeOf(operation),
            operation.path("type").asText(),
            operation.path("tries").asInt(),
            operation.path("since").asText(),
            operation.path("reason").asText(),
            operation.path("message").asText());
  }

  private static String placeOf(JsonNode item) {
    String cluster = item.path("cluster").asText();
    return "%s for %s%s"
        .formatted(
            item.path("service").asText(),
            item.path("namespace").asText(),
            cluster.isEmpty() ? "" : "/" + cluster);
  }

  static String cut(String text, int longest) {
    String line = text.stripTrailing().replaceAll("\\s*\n\\s*", " ");
    return line.length() <= longest ? line : line.substring(0, longest - 3) + "...";
  }

  List<String> lines() {
    return lines.stream().map(BundleArchive::safeLine).toList();
  }
}

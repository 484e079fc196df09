package io.clusterapi.azure.material;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Compares two answers. A null, an empty text and an empty container count as absent. */
final class Differences {
  private static final String ABSENT = "-";
  private static final List<String> HEADERS =
      List.of(Replay.OPERATION, "location", "etag", "retry-after");

  /** Azure makes these values up, or the recorder masks them. Only their presence counts. */
  private static final Set<String> MADE_UP =
      Set.of(
          "fqdn",
          "privateFQDN",
          "azurePortalFQDN",
          "resourceUID",
          "principalId",
          "tenantId",
          "tenantID",
          "clientId",
          "objectId",
          "issuerURL",
          "nodeImageVersion",
          "latestNodeImageVersion",
          "message",
          "ip",
          "value");

  private static final Pattern RANDOM =
      Pattern.compile("\\p{XDigit}{8}-[-\\p{XDigit}]{27}|\\d{8}(?=-vmss)|^fd[:\\p{XDigit}]+(?=/)");

  private Differences() {}

  /** Each as {@code /path: Azure's value | the simulator's value}. */
  static List<String> between(Exchange real, Exchange ours) {
    if (real.status() != ours.status()) {
      return List.of(
          "status: %d | %d %s"
              .formatted(real.status(), ours.status(), ours.answer().findPath("message").asText()));
    }
    Map<String, String> expected = flatten(real);
    Map<String, String> found = flatten(ours);
    Set<String> paths = new TreeSet<>(expected.keySet());
    paths.addAll(found.keySet());
    return paths.stream()
        .filter(
            path -> !expected.getOrDefault(path, ABSENT).equals(found.getOrDefault(path, ABSENT)))
        .map(path ->
            path
                + ": "
                + expected.getOrDefault(path, ABSENT)
                + " | "
                + found.getOrDefault(path, ABSENT))
        .toList();
  }

  private static Map<String, String> flatten(Exchange exchange) {
    Map<String, String> fields = new TreeMap<>();
    HEADERS.stream()
        .filter(exchange.headers()::containsKey)
        .forEach(name -> fields.put("header " + name, "*"));
    flatten("", exchange.answer(), fields);
    return fields;
  }

  private static void flatten(String path, JsonNode node, Map<String, String> fields) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    // The versions on offer depend on the day: only the form of their lists counts.
    boolean offer = path.startsWith("/values") || path.contains("/upgrades");
    if (node.isObject()) {
      node.forEachEntry((key, value) ->
          flatten(path + "/" + (name.equals("patchVersions") ? "*" : key), value, fields));
    } else if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        flatten(
            path + "/" + (offer ? "*" : mask(node.get(i).path("name").asText(Integer.toString(i)))),
            node.get(i),
            fields);
      }
    } else if (!node.asText("").isEmpty()) {
      boolean madeUp =
          offer || MADE_UP.contains(name) || path.equals("/startTime") || path.equals("/endTime");
      fields.put(
          path,
          madeUp
              ? "*"
              : mask(
                  node.isNumber()
                      ? node.decimalValue().stripTrailingZeros().toPlainString()
                      : node.asText()));
    }
  }

  private static String mask(String text) {
    return RANDOM.matcher(text).replaceAll("*");
  }
}

package io.clusterapi.azure.planning.aks;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.planning.ChildNames;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Compares declared values with a document of Resource Manager, and writes them into it. Fields
 * that nobody declares stay. A declared list counts as a whole, in any order.
 */
public final class ArmDifferences {
  /** AKS adds its own entries to these lists. */
  private static final Pattern EXTENDED = Pattern.compile(".*/(noProxy|podCidrs|serviceCidrs)");

  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT.*");
  private static final int NAMED = 5;

  private ArmDifferences() {}

  /** The paths of the wanted values that the document lacks. */
  public static List<String> between(JsonNode found, JsonNode wanted) {
    return List.copyOf(compare(found, wanted, "").keySet());
  }

  /** The first differing paths, and a digest of all differing values; empty if there are none. */
  public static String summarize(JsonNode found, JsonNode wanted) {
    Map<String, String> all = compare(found, wanted, "");
    return all.isEmpty()
        ? ""
        : all.keySet().stream()
                .limit(NAMED)
                .map(path -> path.replaceFirst("^/(properties/)?", "").replace('/', '.'))
                .collect(Collectors.joining(", "))
            + "#"
            + ChildNames.token(all.toString());
  }

  static String pathsOf(String summary) {
    return summary.substring(0, summary.lastIndexOf('#'));
  }

  private static Map<String, String> compare(JsonNode found, JsonNode wanted, String path) {
    Map<String, String> all = new TreeMap<>();
    if (wanted.isObject() && !(found.isMissingNode() && isEntry(path))) {
      wanted
          .propertyStream()
          .filter(field -> !isDropped(field.getKey(), wanted))
          .forEach(field ->
              all.putAll(
                  compare(
                      found.path(spelling(found, field.getKey())),
                      field.getValue(),
                      below(path, field.getKey()))));
    } else if (!matches(found, wanted, path)) {
      all.put(path, found + " " + wanted);
    }
    return all;
  }

  /** AKS forgets the settings of a service mesh that is switched off. */
  private static boolean isDropped(String field, JsonNode holder) {
    return field.equals("istio") && holder.path("mode").asText().equals("Disabled");
  }

  /** In these maps a key counts even if its value is empty. */
  private static boolean isEntry(String path) {
    return path.matches(".*/(tags|nodeLabels|userAssignedIdentities)/[^/]+");
  }

  private static boolean matches(JsonNode found, JsonNode wanted, String path) {
    if (isEntry(path)) {
      return wanted.equals(found);
    }
    if (wanted.isArray()) {
      return (found.size() <= wanted.size() || EXTENDED.matcher(path).matches())
          && wanted
              .valueStream()
              .allMatch(element ->
                  found.valueStream().anyMatch(other -> compare(other, element, path).isEmpty()));
    }
    if (found.isMissingNode() || found.isNull()) {
      return Set.of("", "false", "0", "none", "disabled")
          .contains(wanted.asText().toLowerCase(Locale.ROOT));
    }
    if (wanted.isNumber()) {
      return found.isNumber() && wanted.decimalValue().compareTo(found.decimalValue()) == 0;
    }
    return normalize(wanted.asText(), path).equalsIgnoreCase(normalize(found.asText(), path));
  }

  private static String normalize(String text, String path) {
    if (path.equals("/location")) {
      return text.replace(" ", "");
    }
    try {
      return TIME.matcher(text).matches()
          ? OffsetDateTime.parse(text).toInstant().toString()
          : text.strip();
    } catch (DateTimeParseException _) {
      return text;
    }
  }

  /**
   * A copy of the document with the wanted values.
   *
   * @param removed the paths that have left the declaration
   */
  public static ObjectNode apply(ObjectNode found, ObjectNode wanted, List<String> removed) {
    ObjectNode result = without(found, removed);
    merge(result, wanted, "");
    return result;
  }

  /**
   * A copy without these paths. A list that loses anything becomes empty, since AKS keeps an
   * omitted list.
   */
  public static ObjectNode without(ObjectNode found, List<String> removed) {
    ObjectNode result = found.deepCopy();
    removed.forEach(path -> remove(result, JsonPointer.compile(path)));
    return result;
  }

  private static void remove(ObjectNode from, JsonPointer path) {
    String name = spelling(from, path.getMatchingProperty());
    if (path.tail().matches()) {
      from.remove(name);
    } else if (from.get(name) instanceof ArrayNode list) {
      list.removeAll();
    } else if (from.get(name) instanceof ObjectNode inner) {
      remove(inner, path.tail());
      if (inner.isEmpty() && !Set.of("properties", "tags", "nodeLabels").contains(name)) {
        from.remove(name);
      }
    }
  }

  private static void merge(ObjectNode into, JsonNode wanted, String path) {
    for (Map.Entry<String, JsonNode> field : wanted.properties()) {
      String name = spelling(into, field.getKey());
      JsonNode value = field.getValue();
      if (into.get(name) instanceof ObjectNode inner && value.isObject()) {
        merge(inner, value, below(path, name));
      } else if (!into.has(name) || !compare(into.get(name), value, below(path, name)).isEmpty()) {
        into.set(name, value.deepCopy());
      }
    }
  }

  /** Azure may change the case of keys, such as the names of add-ons and the IDs of identities. */
  private static String spelling(JsonNode object, String key) {
    return object.has(key)
        ? key
        : object.properties().stream()
            .map(Map.Entry::getKey)
            .filter(key::equalsIgnoreCase)
            .findFirst()
            .orElse(key);
  }

  private static String below(String path, String name) {
    return path + "/" + name.replace("~", "~0").replace("/", "~1");
  }
}

package io.clusterapi.clusterctl.kustomize;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Strategic merge patches of Pod templates. As in Kustomize, a patch's list items come first. */
final class StrategicMerge {
  private static final Map<String, String> MERGE_KEYS =
      Map.of(
          "containers",
          "name",
          "env",
          "name",
          "volumes",
          "name",
          "volumeMounts",
          "mountPath",
          "ports",
          "containerPort");

  private StrategicMerge() {}

  static void apply(ObjectNode target, JsonNode patch) {
    for (var field : patch.properties()) {
      String name = field.getKey();
      JsonNode value = field.getValue();
      if (value.isNull()) {
        target.remove(name);
      } else if (value.isObject()) {
        apply(target.withObjectProperty(name), value);
      } else if (value.isArray() && MERGE_KEYS.containsKey(name)) {
        merge(target.withArrayProperty(name), value, MERGE_KEYS.get(name));
      } else {
        target.set(name, value.deepCopy());
      }
    }
  }

  private static void merge(ArrayNode list, JsonNode patches, String key) {
    Map<JsonNode, ObjectNode> untouched = new LinkedHashMap<>();
    list.forEach(item -> untouched.put(item.path(key), (ObjectNode) item));
    list.removeAll();
    for (JsonNode patch : patches) {
      ObjectNode item =
          Objects.requireNonNullElseGet(untouched.remove(patch.path(key)), list::objectNode);
      if (!patch.path("$patch").asText().equals("delete")) {
        apply(item, patch);
        list.add(item);
      }
    }
    list.addAll(untouched.values());
  }
}

package io.clusterapi.provider.lifecycle;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.rollout.PoolSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.TreeMap;

/**
 * An infrastructure pool changes in place. While its rollout is held, new instances get the
 * settings from before the edit.
 */
final class HeldSettings {
  private HeldSettings() {}

  /** Remembers the declared settings unless they are held. */
  static Parts follow(HasMetadata pool, PoolInstancesDesired request, Parts parts) {
    Map<String, String> annotations = request.getMeta().getAnnotations();
    if (!annotations.containsKey(PoolSettings.RELEASED)) {
      return parts.withSettings(null);
    }
    return parts.settings() != null && PoolSettings.isHeld(annotations, parts.asMarked(pool))
        ? parts
        : parts.withSettings(read(Mapper.toTree(pool)));
  }

  /** The pool with the remembered settings. The result must not be stored. */
  static <P extends HasMetadata> P apply(P pool, Class<P> type, Parts parts) {
    if (parts.settings() == null) {
      return pool;
    }
    ObjectNode tree = Mapper.toTree(pool);
    read(tree).keySet().forEach(path -> write(tree, path, tree.nullNode()));
    parts.settings().forEach((path, value) -> write(tree, path, value));
    return Mapper.fromTree(tree, type);
  }

  private static void write(ObjectNode pool, String path, JsonNode value) {
    JsonPointer field = JsonPointer.compile("/spec/" + path);
    ObjectNode holder = pool.withObject(field.head());
    if (value.isNull()) {
      holder.remove(field.last().getMatchingProperty());
    } else {
      holder.set(field.last().getMatchingProperty(), value);
    }
  }

  /** The values by their paths below the spec. An absent field has a null node. */
  private static Map<String, JsonNode> read(ObjectNode pool) {
    Map<String, JsonNode> settings = new TreeMap<>();
    ReplacingFields.pointers(pool)
        .forEach(pointer ->
            settings.put(
                pointer.substring("/spec/".length()),
                pool.at(pointer).isMissingNode() ? pool.nullNode() : pool.at(pointer)));
    return settings;
  }
}

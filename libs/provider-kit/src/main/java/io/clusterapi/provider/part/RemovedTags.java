package io.clusterapi.provider.part;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the keys that leave the map {@code tags} of a part's parameters, and the {@linkplain
 * DocumentPaths paths} that leave their document {@code body}. A driver removes only these from the
 * resource, so other people's values stay.
 */
final class RemovedTags {
  /** The keys add up while updates fail. The earliest are kept, since they reached the cloud. */
  static final int MOST = 200;

  private RemovedTags() {}

  /**
   * @param removed the keys that have left before, and may still be on the resource
   * @param before the parameters that were applied or tried
   * @param after the parameters that replace them; empty if unknown
   */
  static List<String> after(List<String> removed, String before, String after) {
    Set<String> keys = new LinkedHashSet<>(removed);
    keys.addAll(keys(before));
    keys.removeAll(keys(after));
    return keys.stream().filter(key -> !isWithin(keys, key)).limit(MOST).toList();
  }

  /** The contents of a removed list element need no paths of their own. */
  private static boolean isWithin(Set<String> removed, String key) {
    int end = key.lastIndexOf('/');
    return key.startsWith("/")
        && end > 0
        && (removed.contains(key.substring(0, end)) || isWithin(removed, key.substring(0, end)));
  }

  private static Set<String> keys(String parameters) {
    Set<String> keys = new LinkedHashSet<>();
    try {
      JsonNode tree = Mapper.json().readTree(parameters);
      tree.path("tags").fieldNames().forEachRemaining(keys::add);
      keys.addAll(DocumentPaths.of(tree.findPath("body")));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the parameters of a cloud resource are unreadable", e);
    }
    return keys;
  }
}

package io.clusterapi.provider.part;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.model.Mapper;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the keys that leave the map {@code tags} of a part's parameters. A driver removes only
 * these keys from the resource, so other people's tags stay.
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
    return keys.stream().limit(MOST).toList();
  }

  private static Set<String> keys(String parameters) {
    Set<String> keys = new LinkedHashSet<>();
    try {
      Mapper.json().readTree(parameters).path("tags").fieldNames().forEachRemaining(keys::add);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the parameters of a part are unreadable", e);
    }
    return keys;
  }
}

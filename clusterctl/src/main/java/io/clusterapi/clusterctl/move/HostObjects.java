package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.model.move.MoveEntry;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds Secrets and ConfigMaps by the ordinary API. The services store those of a host cluster only
 * while an object names them, so their tables do not show every name that is taken.
 */
final class HostObjects {
  private HostObjects() {}

  /** The objects that have the names of these Secrets and ConfigMaps. */
  static Map<MoveEntry, ObjectNode> namedLike(ApiClient api, List<MoveEntry> entries) {
    Map<List<String>, Set<String>> taken = new HashMap<>();
    Map<MoveEntry, ObjectNode> found = new LinkedHashMap<>();
    for (MoveEntry entry : entries) {
      if (taken
          .computeIfAbsent(List.of(entry.kind(), entry.namespace()), _ -> names(api, entry))
          .contains(entry.name())) {
        api.get("v1", entry.kind(), entry.namespace(), entry.name())
            .ifPresent(object -> found.put(entry, object));
      }
    }
    return found;
  }

  private static Set<String> names(ApiClient api, MoveEntry beside) {
    try {
      return Set.copyOf(api.names("v1", beside.kind(), beside.namespace()));
    } catch (ApiFailure refusal) {
      if (refusal.code() == 404) {
        return Set.of();
      }
      throw refusal;
    }
  }
}

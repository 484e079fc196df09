package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import java.util.List;

/**
 * An installed foreign provider. Each has a ConfigMap, which is written before its objects.
 *
 * @param label such as {@code infrastructure-proxmox}
 * @param version empty if its location named none
 * @param objects all that may exist, also of an earlier version
 */
record ForeignRecord(String label, String version, List<ObjectId> objects) {
  private static final String PREFIX = "capi-foreign-";
  private static final String KEY = "provider.json";

  static List<ForeignRecord> list(Host host) {
    return host.list("v1", "ConfigMap", Release.NAMESPACE).stream()
        .filter(map -> ObjectId.of(map).name().startsWith(PREFIX))
        .map(ForeignRecord::read)
        .toList();
  }

  private static ForeignRecord read(ObjectNode map) {
    try {
      return Mapper.json().readValue(map.path("data").path(KEY).asText(), ForeignRecord.class);
    } catch (JsonProcessingException _) {
      throw Text.failure(
          "The key %s of %s in capi-system is unreadable.".formatted(KEY, ObjectId.of(map)),
          "Delete the unreadable ConfigMap, and install the provider again.");
    }
  }

  ObjectId id() {
    return ObjectId.own("v1", "ConfigMap", PREFIX + label);
  }

  void save(Host host) {
    ObjectNode map = id().manifest();
    map.putObject("data").put(KEY, Mapper.json().valueToTree(this).toString());
    host.api().applyOnServer(map);
  }

  List<ObjectId> ofKind(String kind) {
    return objects.stream().filter(id -> id.kind().equals(kind)).toList();
  }
}

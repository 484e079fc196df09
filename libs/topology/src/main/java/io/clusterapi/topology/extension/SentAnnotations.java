package io.clusterapi.topology.extension;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** An extension gets all annotations of an object, except the two that repeat the object. */
final class SentAnnotations {
  private static final List<String> COPIES =
      List.of(
          "kubectl.kubernetes.io/last-applied-configuration", "cluster.x-k8s.io/conversion-data");

  private SentAnnotations() {}

  /** Go drops an empty map, and an extension's patch would then report that as a change. */
  static void trim(ObjectNode metadata) {
    if (metadata.get("annotations") instanceof ObjectNode annotations
        && annotations.remove(COPIES).isEmpty()) {
      metadata.remove("annotations");
    }
  }
}

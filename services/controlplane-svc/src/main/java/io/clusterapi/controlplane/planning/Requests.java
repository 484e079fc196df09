package io.clusterapi.controlplane.planning;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.time.Duration;

/** Requests of operations: which cluster, and the object on whose behalf. */
final class Requests {
  /** When an act that failed for good is tried anew: something may have been repaired. */
  static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

  private Requests() {}

  static ObjectNode of(KnownCluster cluster, HasMetadata owner) {
    return of(cluster, Metadata.controllerReference(owner));
  }

  /** On behalf of the Cluster itself. */
  static ObjectNode of(KnownCluster cluster) {
    return of(
        cluster,
        Metadata.controllerReference(
            "cluster.x-k8s.io/v1beta2", "Cluster", cluster.name(), cluster.uid()));
  }

  private static ObjectNode of(KnownCluster cluster, OwnerReference owner) {
    ObjectNode request = Mapper.json().createObjectNode();
    request.put("namespace", cluster.namespace());
    request.put("cluster", cluster.name());
    request
        .putObject("owner")
        .put("apiVersion", owner.getApiVersion())
        .put("kind", owner.getKind())
        .put("name", owner.getName())
        .put("uid", owner.getUid());
    return request;
  }
}

package io.clusterapi.controlplane.planning.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.time.Duration;

/** Builds operation requests, which name the cluster and the owner of the operation. */
public final class Requests {
  /** The pause before a failed operation begins again; its cause may have been repaired by then. */
  public static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

  private Requests() {}

  public static ObjectNode of(KnownCluster cluster, HasMetadata owner) {
    return of(cluster, Metadata.controllerReference(owner));
  }

  /** A request whose owner is the Cluster itself. */
  public static ObjectNode of(KnownCluster cluster) {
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

  /** Reads the result of an operation. */
  public static JsonNode parse(String result) {
    try {
      return Mapper.json().readTree(result);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the result of an operation is not valid JSON", e);
    }
  }
}

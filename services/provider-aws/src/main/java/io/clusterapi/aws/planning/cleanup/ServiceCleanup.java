package io.clusterapi.aws.planning.cleanup;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.PoolParams;
import io.clusterapi.model.infrastructure.aws.CleanupAnnotations;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Which resources of its Services the deletion of a cluster removes. */
public final class ServiceCleanup {
  private static final String FIELD = "cleanup";

  /** The drivers of these parts remove such resources, or name them as obstacles. */
  private static final Set<String> KINDS =
      Set.of(
          PartKinds.VPC,
          PartKinds.SUBNET,
          PartKinds.SECURITY_GROUP,
          PartKinds.INTERNET_GATEWAY,
          PartKinds.SERVICES);

  private ServiceCleanup() {}

  /**
   * Only the deletion of a cluster has this parameter, so no edit removes anything of a Service.
   */
  public static Parts addTo(Parts parts, HasMetadata cluster) {
    Map<String, String> annotations =
        Objects.requireNonNullElse(cluster.getMetadata().getAnnotations(), Map.of());
    return parts.withDeletionParameter(KINDS, FIELD, CleanupAnnotations.tasks(annotations));
  }

  /** The tasks in a part's parameters; empty unless its cluster is being deleted. */
  public static Optional<List<String>> findTasks(String parameters) {
    return PoolParams.read(parameters, JsonNode.class)
        .filter(all -> all.has(FIELD))
        .map(all -> all.get(FIELD).valueStream().map(JsonNode::asText).toList());
  }
}

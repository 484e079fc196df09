package io.clusterapi.model.usage;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.operations.Protection;
import java.util.List;
import java.util.Map;

/**
 * The facts of a Cluster that decide which objects it uses.
 *
 * @param references the objects that its spec names
 */
public record UsingCluster(
    String namespace,
    String name,
    Map<String, String> labels,
    boolean isProtected,
    boolean deleting,
    List<UsedObject> references) {
  public static UsingCluster of(JsonNode cluster) {
    JsonNode metadata = cluster.path("metadata");
    return new UsingCluster(
        metadata.path("namespace").asText(),
        metadata.path("name").asText(),
        LabelSelectors.labelsOf(cluster),
        Protection.isOn(cluster),
        metadata.has("deletionTimestamp"),
        ObjectReferences.ofCluster(cluster));
  }
}

package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The next changes of a Cluster's topology.
 *
 * @param apply the objects to apply, with the fields that the topology decides
 * @param delete the objects to delete
 * @param upgrade the progress of an upgrade
 * @param waits whether a later plan may hold more changes without an edit of the topology
 * @param sources the templates that the objects are made from
 */
public record TopologyPlan(
    List<ObjectNode> apply,
    List<Unwanted> delete,
    UpgradeSteps upgrade,
    boolean waits,
    List<PatchedTemplate> sources) {

  /** An object to delete, with the reason. */
  public record Unwanted(String kind, String name, String because) {}

  /** The warnings of the patches, each once. */
  public List<String> warnings() {
    return sources.stream().flatMap(source -> source.warnings().stream()).distinct().toList();
  }
}

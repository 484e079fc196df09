package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * What a Cluster's topology asks for now.
 *
 * @param apply objects in the order in which they are applied, with the fields the topology decides
 * @param delete objects that are to go
 * @param upgrade how far an upgrade is
 * @param waits whether a later plan may ask for more though nobody changes the topology
 * @param sources the templates that the objects are made from
 */
public record TopologyPlan(
    List<ObjectNode> apply,
    List<Unwanted> delete,
    UpgradeSteps upgrade,
    boolean waits,
    List<PatchedTemplate> sources) {

  /** An object that is to go, and why. */
  public record Unwanted(String kind, String name, String because) {}
}

package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * The plan of one {@link TopologyPart}.
 *
 * @param object empty if the stored object stays as it is
 * @param copies the templates, or a pool's infrastructure and configuration, to apply for the
 *     object
 * @param sources the patched templates that the object and the copies are made from
 * @param templatesInUse the names of the templates that must not be deleted
 * @param waits whether the part needs another plan when its Machines are gone
 */
record PartPlan(
    Optional<ObjectNode> object,
    List<ObjectNode> copies,
    List<PatchedTemplate> sources,
    List<String> templatesInUse,
    boolean waits) {

  static PartPlan applying(
      ObjectNode object, List<ObjectNode> copies, List<PatchedTemplate> sources) {
    return new PartPlan(
        Optional.of(object), copies, sources, copies.stream().map(Metadata::name).toList(), false);
  }

  static PartPlan keeping(List<String> templates, boolean waits) {
    return new PartPlan(Optional.empty(), List.of(), List.of(), templates, waits);
  }
}

package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.topology.patch.PatchStep;
import java.util.List;

/**
 * A template of the class with the patches for one Cluster applied.
 *
 * @param workers the key of the topology's entry that uses it; empty for other parts
 * @param original in the API version in which the class refers to it
 * @param start the original with the labels and annotations of the Cluster's object; the steps
 *     apply to it
 * @param result in the stored API version
 */
public record PatchedTemplate(
    String workers,
    ObjectNode original,
    ObjectNode start,
    List<PatchStep> steps,
    ObjectNode result,
    List<String> warnings) {}

package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.topology.patch.PatchStep;
import java.util.List;

/**
 * How a template of the class became the one of a Cluster.
 *
 * @param deployment name in the topology of the MachineDeployment that uses it; empty for none
 * @param original as the class refers to it
 */
public record PatchedTemplate(String deployment, ObjectNode original, List<PatchStep> steps) {}

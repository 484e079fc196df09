package io.clusterapi.topology.patch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;

/**
 * One operation of a patch that was applied to a template.
 *
 * @param patch its name
 * @param field where the patch has the operation
 * @param path the JSON pointer that it writes
 * @param variables names of the variables that its value is made from
 * @param result the template after it
 */
public record PatchStep(
    String patch, String field, String path, Set<String> variables, ObjectNode result) {}

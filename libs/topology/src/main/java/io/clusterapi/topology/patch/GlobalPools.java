package io.clusterapi.topology.patch;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps patches from taking addresses of other tenants' pools. The gateway checks that the writer
 * of a template may read its global pools. Nobody can check that for the result of a patch.
 *
 * @param allowed group and name of the global pools that the unpatched template names
 */
record GlobalPools(Set<String> allowed) {
  static GlobalPools of(JsonNode template) {
    return new GlobalPools(findNames(template));
  }

  /** Fails if a step has added another global pool to the template. */
  void requireNoOther(JsonNode patched, PatchStep step) {
    if (!allowed.containsAll(findNames(patched))) {
      throw new PatchFailure(
          step.patch(),
          step.field(),
          "the patch adds a GlobalInClusterIPPool to addressesFromPools, which is allowed only if"
              + " the unpatched template already references that pool; reference the pool in the"
              + " template, or use an InClusterIPPool",
          null);
    }
  }

  private static Set<String> findNames(JsonNode template) {
    return template.path("spec").findValues("addressesFromPools").stream()
        .flatMap(JsonNode::valueStream)
        .filter(pool -> pool.path("kind").asText().equals("GlobalInClusterIPPool"))
        .map(pool -> pool.path("apiGroup").asText() + "/" + pool.path("name").asText())
        .collect(Collectors.toSet());
  }
}

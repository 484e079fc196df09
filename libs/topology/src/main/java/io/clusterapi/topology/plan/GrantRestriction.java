package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.ProviderGrant;
import io.clusterapi.model.ProviderGrant.Use;
import io.clusterapi.model.conversion.Conversion;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps variables, patches and inline templates from using a provider's credentials, files or roles
 * that a writer of the Cluster or its class has no grant for. The gateway lists those grants on the
 * two objects, and checks the writers of templates itself.
 */
public final class GrantRestriction {
  private GrantRestriction() {}

  /**
   * @param planned the objects that the plan applies
   * @param inputs the Cluster, its class and the templates
   * @param stored the stored objects of the topology, which keep what they use
   * @throws TopologyFailure if an object begins to use something without the grant
   */
  public static void check(
      List<ObjectNode> planned, List<ObjectNode> inputs, List<ObjectNode> stored) {
    for (ObjectNode input : inputs) {
      List<String> missing = ProviderGrant.readMissing(input);
      if (missing.isEmpty()) {
        continue;
      }
      List<Use> approved =
          Stream.concat(inputs.stream(), stored.stream())
              .flatMap(GrantRestriction::findUses)
              // A template cannot approve an account, because leaving a field out selects it.
              .filter(use -> !use.field().value().isEmpty())
              .toList();
      for (ObjectNode object : planned) {
        findUses(object)
            .filter(use -> missing.contains(use.grant().name()))
            .filter(use -> !use.isAmong(approved) && !use.isAmong(findStoredUses(object, stored)))
            .findFirst()
            .ifPresent(use -> {
              throw refuse(object, use, input);
            });
      }
    }
  }

  private static List<Use> findStoredUses(ObjectNode object, List<ObjectNode> stored) {
    return stored.stream()
        .filter(old -> old.path("kind").equals(object.path("kind")))
        .filter(old -> Metadata.name(old).equals(Metadata.name(object)))
        .flatMap(GrantRestriction::findUses)
        .toList();
  }

  private static Stream<Use> findUses(ObjectNode object) {
    if (ForeignKinds.isForeign(object)) {
      return Stream.empty();
    }
    Kind kind = CurrentTopology.kindOf(object);
    return ProviderGrant.of(kind).isEmpty()
        ? Stream.empty()
        : ProviderGrant.findUses(kind, Conversion.toStorage(object.deepCopy())).stream();
  }

  private static TopologyFailure refuse(ObjectNode object, Use use, JsonNode input) {
    return new TopologyFailure(
        ("in %s %s, %s, but %s %s/%s was changed by a user without the grant %s; a user with that"
                + " grant can review the change and remove the annotation %s")
            .formatted(
                object.path("kind").asText(),
                Metadata.name(object),
                use,
                input.path("kind").asText(),
                input.at("/metadata/namespace").asText(),
                input.at("/metadata/name").asText(),
                use.grant().name(),
                ProviderGrant.MISSING));
  }
}

package io.clusterapi.loop.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;

/** A service cannot orphan dependants that another service runs, so the kind must say so. */
final class OwnersCheck {
  private OwnersCheck() {}

  static void run(Transition.ResourceWrite write) {
    Kind dependant = write.kind();
    if (!dependant.statusSubresource() || dependant.kind().endsWith("Template")) {
      return;
    }
    for (JsonNode reference : write.object().at("/metadata/ownerReferences")) {
      Kinds.findByApiVersion(reference.path("apiVersion").asText(), reference.path("kind").asText())
          .filter(owner -> owner.owner() != dependant.owner() && owner.orphanable())
          .filter(_ -> reference.path("controller").asBoolean())
          .ifPresent(owner -> {
            throw new AssertionError(
                "%s controls %s of another service: declare it notOrphanable()"
                    .formatted(owner, dependant));
          });
    }
  }
}

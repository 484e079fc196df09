package io.clusterapi.model.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;

/** Rules that the providers' identities share. */
public final class IdentityRules {
  private IdentityRules() {}

  /** Adds the label by which clusterctl finds identities, since no Cluster owns them. */
  public static void addMoveLabel(ObjectNode object) {
    ObjectNode metadata = Trees.objectAt(object, "metadata");
    if (metadata != null && !metadata.has("labels")) {
      metadata.putObject("labels").put(Groups.MOVE_HIERARCHY_LABEL, "");
    }
  }

  /** Checks the namespaces that may use an identity. */
  public static void checkAllowedNamespaces(JsonNode spec, Problems problems) {
    Selectors.check(
        Trees.at(spec, "allowedNamespaces.selector"), "spec.allowedNamespaces.selector", problems);
  }
}

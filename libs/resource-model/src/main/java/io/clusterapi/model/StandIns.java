package io.clusterapi.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * CustomResourceDefinitions that stand in for our kinds in a host cluster. Upstream's libraries
 * read a kind's API version from the labels of its definition, and dashboards detect Cluster API by
 * a definition. A stand-in serves no version, so the host stores no object for it.
 *
 * <p>The gateway only creates stand-ins, so it cannot harm a real definition. As manifests they
 * would overwrite upstream's, and the garbage collector would delete its clusters' keys. They have
 * no owner reference, which would stay on a real definition that is applied over them. They serve
 * no version, or a host without the APIService would answer 404 for every owner.
 */
public final class StandIns {
  public static final String LABEL = "capi.clusterapi.io/stand-in";

  private StandIns() {}

  /** It has no short names, since those could conflict with the definitions of others. */
  public static ObjectNode define(Kind kind) {
    ObjectNode definition = Mapper.json().createObjectNode();
    definition.put("apiVersion", "apiextensions.k8s.io/v1").put("kind", "CustomResourceDefinition");
    ObjectNode labels =
        definition.putObject("metadata").put("name", kind.resourceName()).putObject("labels");
    ProviderCatalog.of(kind.owner())
        .map(provider -> provider.definitionLabels(kind))
        .orElseGet(kind::contractLabels)
        .forEach(labels::put);
    labels.properties().removeIf(label -> !label.getKey().startsWith(Groups.CLUSTER + "/"));
    labels.put(LABEL, "true");
    ObjectNode spec = definition.putObject("spec");
    spec.put("group", kind.group()).put("scope", kind.namespaced() ? "Namespaced" : "Cluster");
    spec.putObject("names").put("kind", kind.kind()).put("plural", kind.plural());
    spec.putArray("versions")
        .addObject()
        .put("name", kind.storageVersion())
        .put("served", false)
        .put("storage", true)
        .putObject("schema")
        .putObject("openAPIV3Schema")
        .put("type", "object");
    return definition;
  }

  /** The label does not suffice: it stays when somebody applies a real definition over it. */
  public static boolean isStandIn(JsonNode definition) {
    return definition.at("/metadata/labels").has(LABEL)
        && definition
            .at("/spec/versions")
            .valueStream()
            .noneMatch(version -> version.path("served").asBoolean());
  }
}

package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.ProviderCatalog;

/**
 * References to other objects. v1beta1 has apiVersion, kind, namespace and name. v1beta2 has group,
 * kind and name: the namespace is the object's own, and the version is determined when the
 * reference is read.
 */
final class References {
  private static final String GROUP = "apiGroup";
  private static final String VERSION = "apiVersion";

  private References() {}

  static Step reference(String path) {
    return Step.all(
        Steps.dropIfEmpty(path),
        Steps.within(path, Steps.special(References::toGroup, References::toVersion)));
  }

  /** A Machine's Node: v1beta2 keeps only the name of the reference. */
  static Step nodeReference(String path) {
    return Steps.within(
        path,
        Steps.special(
            scope -> scope.node().retain("name"),
            scope -> scope.node().put(VERSION, "v1").put("kind", "Node")));
  }

  private static void toGroup(Scope scope) {
    scope.refuseIfPresent(GROUP, ", and in this version it is part of " + scope.path() + VERSION);
    ObjectNode reference = scope.node();
    JsonNode version = scope.get(VERSION);
    if (version != null && version.isTextual()) {
      reference.remove(VERSION);
      int slash = version.asText().indexOf('/');
      if (slash > 0) {
        reference.put(GROUP, version.asText().substring(0, slash));
      }
    }
    for (String field : new String[] {"namespace", "uid", "resourceVersion", "fieldPath"}) {
      reference.remove(field);
    }
  }

  private static void toVersion(Scope scope) {
    ObjectNode reference = scope.node();
    JsonNode group = reference.remove(GROUP);
    if (group != null && group.isTextual()) {
      reference.put(
          VERSION, group.asText() + "/" + version(group.asText(), reference.path("kind").asText()));
    }
    if (!scope.namespace().isEmpty() && reference.hasNonNull("name")) {
      reference.put("namespace", scope.namespace());
    }
  }

  /** The version of the referenced kind for readers of v1beta1. */
  private static String version(String group, String kind) {
    Kind known = Kinds.find(group, kind).orElse(null);
    if (known == null) {
      return "v1beta1";
    }
    if (ProviderCatalog.of(known.owner()).orElse(null) instanceof ProviderConversions provider) {
      return provider.referencedVersion();
    }
    return known.serves("v1beta1") ? "v1beta1" : known.storageVersion();
  }
}

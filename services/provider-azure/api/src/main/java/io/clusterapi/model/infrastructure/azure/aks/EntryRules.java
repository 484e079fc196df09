package io.clusterapi.model.infrastructure.azure.aks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource.Policy;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedSchema;
import io.clusterapi.model.schema.FieldError;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks each entry of a list by itself: its kind, its metadata and the fields of its table.
 *
 * @param complete false in a template
 */
record EntryRules(AsoKind holder, boolean complete, Problems problems) {
  /** The schema refuses a longer list. */
  private static final int MOST_ENTRIES = 64;

  /** Returns the entries whose kinds belong into the list. */
  List<EmbeddedResource> check(ObjectNode object, String path) {
    JsonNode entries = Trees.at(object, path);
    if (entries.size() > MOST_ENTRIES) {
      return List.of();
    }
    for (int i = 0; i < entries.size(); i++) {
      checkKind(entries.get(i), path + "[" + i + "]");
    }
    List<EmbeddedResource> resources =
        EmbeddedResource.listOf(entries, path).stream()
            .filter(resource -> holder.mayEmbed(resource.kind()))
            .toList();
    for (EmbeddedResource resource : resources) {
      checkApiVersion(resource);
      EmbeddedSchema.check(resource, complete, problems);
      JsonNode namespace = resource.entry().at("/metadata/namespace");
      if (complete
          && namespace.isTextual()
          && !namespace.equals(object.at("/metadata/namespace"))) {
        problems.invalid(
            resource.field("metadata.namespace"),
            namespace,
            "must match the namespace of the enclosing object: remove the field");
      }
      resource
          .entry()
          .at("/metadata/annotations")
          .forEachEntry((key, value) -> checkAnnotation(resource, key, value));
    }
    return resources;
  }

  static String annotationField(EmbeddedResource resource, String key) {
    return resource.field("metadata.annotations[" + key + "]");
  }

  private void checkKind(JsonNode entry, String path) {
    String name = entry.path("kind").asText("");
    Optional<EmbeddedKind> kind = EmbeddedKind.find(name);
    String served =
        Stream.of(EmbeddedKind.values())
            .filter(holder::mayEmbed)
            .map(EmbeddedKind::kind)
            .collect(Collectors.joining(", "));
    if (!entry.isObject()) {
      problems.add(
          FieldError.wrongType(
              path, entry, "must be an object with apiVersion, kind, metadata and spec"));
    } else if (name.isEmpty()) {
      if (complete) {
        problems.required(path + ".kind", "choose from " + served);
      }
    } else if (kind.isEmpty()) {
      problems.forbidden(
          path + ".kind",
          ("the kind %.64s is not supported here: create the resource in Azure yourself, and refer"
                  + " to it by armId. The supported kinds are %s")
              .formatted(name, served));
    } else if (!holder.mayEmbed(kind.get())) {
      problems.forbidden(
          path + ".kind",
          "move the %s into an %s".formatted(name, AsoKind.homeOf(kind.get()).kind()));
    }
  }

  private void checkApiVersion(EmbeddedResource resource) {
    EmbeddedKind kind = resource.kind();
    JsonNode version = resource.entry().path("apiVersion");
    if (!version.isTextual() || version.asText().equals(kind.apiVersion())) {
      return;
    }
    if (kind.apiVersions().contains(version.asText())) {
      problems.warn(
          "%s: the provider treats this entry as version %s, and uses that version's fields and defaults"
              .formatted(resource.field("apiVersion"), kind.apiVersion()));
    } else {
      problems.invalid(
          resource.field("apiVersion"),
          version,
          "this version is not supported: use " + kind.apiVersion());
    }
  }

  private void checkAnnotation(EmbeddedResource resource, String key, JsonNode value) {
    String field = annotationField(resource, key);
    boolean ofAks = resource.kind().isOfAks();
    if (key.equals(EmbeddedResource.CREDENTIAL_FROM)) {
      if (Names.dnsSubdomain(value.asText()).isPresent()) {
        problems.invalid(field, value, "must be the name of a Secret in this namespace");
      }
    } else if (key.equals(EmbeddedResource.POLICY)) {
      checkPolicy(field, value, ofAks ? List.of(Policy.MANAGE) : List.of(Policy.values()));
    } else if (key.equals(EmbeddedResource.POLICY_IF_EXISTS) && !ofAks) {
      checkPolicy(field, value, List.of(Policy.SKIP));
    } else if (key.startsWith(EmbeddedResource.ANNOTATIONS)) {
      problems.forbidden(
          field,
          "a %s does not support this annotation: remove it".formatted(resource.kind().kind()));
    }
  }

  private void checkPolicy(String field, JsonNode value, List<Policy> served) {
    List<String> texts = served.stream().map(Policy::text).toList();
    if (!texts.contains(value.asText())) {
      problems.add(FieldError.notSupported(field, value, texts));
    }
  }
}

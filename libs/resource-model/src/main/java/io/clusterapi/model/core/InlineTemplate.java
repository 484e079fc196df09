package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.ArrayList;
import java.util.List;

/** A template that a ClusterClass declares without an object. It is empty until patches fill it. */
public class InlineTemplate {
  @JsonPropertyDescription("Kind of the template.")
  @Required
  @Size(min = 1, max = 63)
  @Pattern("^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$")
  public String kind;

  @JsonPropertyDescription("API version of the template, as group/version.")
  @Required
  @Size(min = 1, max = 317)
  @Pattern(
      "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\\/[a-z]([-a-z0-9]*[a-z0-9])?$")
  public String apiVersion;

  /** The template of one place in a class. An inline template has an empty name, as upstream's. */
  static TemplateRef orReference(InlineTemplate inline, TemplateRef reference) {
    if (inline == null) {
      return reference;
    }
    TemplateRef unnamed = new TemplateRef();
    unnamed.apiVersion = inline.apiVersion;
    unnamed.kind = inline.kind;
    unnamed.name = "";
    return unnamed;
  }

  /** The name of the field that gives one place in a class its template. */
  public static String fieldOf(JsonNode holder) {
    return holder.has("template") ? "template" : "templateRef";
  }

  /** The inline template or the reference of one place in a class; both have a kind. */
  public static JsonNode sourceOf(JsonNode holder) {
    return holder.path(fieldOf(holder));
  }

  /** The kind of a manifest. A ClusterClass also stands for the kinds of its inline templates. */
  public static List<String> kindsIn(JsonNode object) {
    List<String> kinds = new ArrayList<>(List.of(object.path("kind").asText()));
    if (!kinds.contains("ClusterClass")) {
      return kinds;
    }
    JsonNode spec = object.path("spec");
    List<JsonNode> holders =
        new ArrayList<>(
            List.of(
                spec.path("infrastructure"),
                spec.path("controlPlane"),
                spec.at("/controlPlane/machineInfrastructure")));
    for (WorkerKind workers : WorkerKind.values()) {
      for (JsonNode worker : workers.entries(spec)) {
        holders.addAll(List.of(worker.path("bootstrap"), worker.path("infrastructure")));
      }
    }
    holders.stream()
        .map(holder -> holder.at("/template/kind"))
        .filter(JsonNode::isTextual)
        .forEach(kind -> kinds.add(kind.asText()));
    return kinds;
  }
}

package io.clusterapi.model.infrastructure.azure.managed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.NotCreated;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.TemplateRules;
import io.clusterapi.model.infrastructure.azure.aks.SpecRules;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedSchema;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The rules that a deprecated kind shares with its template. As upstream, a template may change
 * where its objects may. An AzureManagedCluster needs no further rules.
 */
public class DeprecatedRules implements Rules {
  DeprecatedRules() {}

  /** The rules of the three kinds and their templates. */
  public static Map<String, Rules> byKind() {
    Map<String, Rules> rules = new HashMap<>();
    for (String ending : List.of("", "Template")) {
      rules.put("AzureManagedCluster" + ending, new DeprecatedRules());
      rules.put("AzureManagedControlPlane" + ending, new ControlPlaneRules());
      rules.put("AzureManagedMachinePool" + ending, new PoolRules());
    }
    return rules;
  }

  static boolean isTemplate(JsonNode object) {
    return object.path("kind").asText().endsWith("Template");
  }

  static String specPath(JsonNode object) {
    return isTemplate(object) ? "spec.template.spec" : "spec";
  }

  void check(SpecCheck spec) {}

  void checkChange(SpecCheck spec, SpecCheck stored) {}

  /** Checks the values for which a template may have placeholders. */
  void checkComplete(SpecCheck spec) {}

  List<EmbeddedResource> map(ObjectNode object) {
    return List.of();
  }

  @Override
  public final void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    String kind = object.path("kind").asText();
    problems.warn(
        "%s is deprecated: use %s for new clusters"
            .formatted(kind, kind.replace("Azure", "AzureASO")));
    SpecCheck spec = new SpecCheck(object, specPath(object), problems);
    check(spec);
    existing
        .filter(NotCreated::mayHaveAny)
        .ifPresent(old -> checkChange(spec, new SpecCheck(old, spec.path(), problems)));
    if (isTemplate(object)) {
      TemplateRules.metadata(object, problems);
      for (String field : List.of("controlPlaneEndpoint", "providerIDList")) {
        spec.refuse(field, "the provider sets this field on each object created from the template");
      }
    } else {
      checkComplete(spec);
      checkMapped(object, problems);
    }
  }

  /** Adds Azure's limits. A field may go into several resources, and gets only one error. */
  private void checkMapped(ObjectNode object, Problems problems) {
    Problems found = new Problems();
    for (EmbeddedResource resource : map(object)) {
      EmbeddedSchema.check(resource, false, found);
      new SpecRules(resource, found).check();
    }
    Set<String> refused = new HashSet<>();
    problems.errors().forEach(error -> refused.add(error.path()));
    found.errors().stream().filter(error -> refused.add(error.path())).forEach(problems::add);
  }
}

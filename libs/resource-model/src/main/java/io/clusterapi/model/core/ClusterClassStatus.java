package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** What is true of a ClusterClass. */
@MinProperties(1)
public class ClusterClassStatus {
  @JsonPropertyDescription("Conditions of the object, one for each type.")
  @Size(max = 32)
  @ListMap("type")
  public List<Condition> conditions;

  @JsonPropertyDescription("The variables, sorted by name.")
  @Size(max = 1000)
  public List<StatusVariable> variables;

  @JsonPropertyDescription("Generation of the spec that this status describes.")
  @Min(1)
  public Long observedGeneration;

  @JsonPropertyDescription(
      "Status fields for clients of v1beta1; they will be removed with that version.")
  public DeprecatedConditions deprecated;

  public static class StatusVariable {
    @JsonPropertyDescription("Name of the variable.")
    @Required
    @Size(min = 1, max = 256)
    public String name;

    @JsonPropertyDescription("Whether the variable has conflicting definitions.")
    public Boolean definitionsConflict;

    @JsonPropertyDescription("The definitions of the variable.")
    @Required
    @Size(min = 1, max = 100)
    public List<Definition> definitions;
  }

  public static class Definition {
    @JsonPropertyDescription("The patch that defines it, or inline for spec.variables.")
    @Required
    @Size(min = 1, max = 256)
    public String from;

    @JsonPropertyDescription("Whether every Cluster must have a value for it.")
    @Required
    public Boolean required;

    @JsonPropertyDescription(
        "Labels and annotations of the variable, kept for compatibility with v1beta1.")
    public TemplateMetadata deprecatedV1Beta1Metadata;

    @JsonPropertyDescription("Schema of the variable's values.")
    @Required
    public ClusterClassSpec.VariableSchema schema;
  }
}

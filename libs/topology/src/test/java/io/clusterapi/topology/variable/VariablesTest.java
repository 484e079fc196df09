package io.clusterapi.topology.variable;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.limit.Budget;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariablesTest {
  private static final ClusterClassSpec CLASS =
      Mapper.value(
          yaml(
              """
              variables:
              - {name: region, required: true, schema: {openAPIV3Schema: {type: string, enum: [a, b], default: a}}}
              - name: worker
                required: false
                schema:
                  openAPIV3Schema:
                    type: object
                    required: [type]
                    properties:
                      type: {type: string, pattern: '^m[0-9]$'}
                      disk: {type: integer, minimum: 10, default: 20}
                    x-kubernetes-validations:
                    - {rule: "self.disk >= 30 || self.type != 'm9'", message: m9 needs a disk of 30}
                    - {rule: "self.disk >= oldSelf.disk", messageExpression: "'disks do not shrink from ' + string(oldSelf.disk)"}
              - {name: key, required: true, schema: {openAPIV3Schema: {type: string}}}
              """),
          ClusterClassSpec.class);

  @Test
  void defaultsAreFilledInWhereAValueIsOrMustBe() {
    ObjectNode topology =
        yaml("{variables: [{name: worker, value: {type: m1}}, {name: key, value: k}]}");
    assertThat(Variables.complete(CLASS, topology, Optional.empty(), new Budget())).isEmpty();
    assertThat(topology)
        .isEqualTo(
            yaml(
                "{variables: [{name: worker, value: {type: m1, disk: 20}}, {name: key, value: k},"
                    + " {name: region, value: a}]}"));
    ObjectNode again = topology.deepCopy();
    Variables.complete(CLASS, again, Optional.of(topology), new Budget());
    assertThat(again).isEqualTo(topology);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '§',
      value = {
        "[] | spec.topology.variables: Required value: the class requires a value for the variable"
            + " key",
        "[{name: key, value: 1}] | spec.topology.variables[key].value: Invalid value: 1: must be a"
            + " string, found an integer",
        "[{name: key, value: k}, {name: region, value: c}] | spec.topology.variables[region].value:"
            + " Unsupported value: \"c\": supported values: \"a\", \"b\"",
        "[{name: key, value: k}, {name: other, value: c}] | spec.topology.variables[other]: Invalid"
            + " value: \"other\": is not a variable of the ClusterClass, which defines region, worker, key",
        "[{name: key, value: k}, {name: worker, value: {type: m1, disk: 5}}] |"
            + " spec.topology.variables[worker].value.disk: Invalid value: 5: must be at least 10",
        "[{name: key, value: k}, {name: worker, value: {type: m1, dusk: 5}}] | unknown field"
            + " \"spec.topology.variables[worker].value.dusk\", did you mean \"disk\"?",
        "[{name: key, value: k}, {name: worker, value: {type: m9}}] |"
            + " spec.topology.variables[worker].value: Invalid value:"
            + " {\"type\":\"m9\",\"disk\":20}: m9 needs a disk of 30",
      })
  void wrongValuesAreNamed(String variables, String error) {
    ObjectNode topology = yaml("{variables: " + variables + "}");
    List<FieldError> errors = Variables.complete(CLASS, topology, Optional.empty(), new Budget());
    assertThat(errors).extracting(FieldError::answer).containsExactly(error);
  }

  @Test
  void aRuleMayCompareWithTheValueBefore() {
    JsonNode old =
        yaml("{variables: [{name: worker, value: {type: m1, disk: 50}}, {name: key, value: k}]}");
    ObjectNode next =
        yaml("{variables: [{name: worker, value: {type: m1, disk: 40}}, {name: key, value: k}]}");
    assertThat(Variables.complete(CLASS, next, Optional.of(old), new Budget()))
        .singleElement()
        .satisfies(error -> assertThat(error.detail()).isEqualTo("disks do not shrink from 50"));
  }

  @Test
  void overridesAreCheckedAndNotCreated() {
    ObjectNode topology =
        yaml(
            """
            variables: [{name: key, value: k}]
            controlPlane: {variables: {overrides: [{name: worker, value: {type: m2}}]}}
            workers: {machineDeployments: [{name: md, variables: {overrides: [{name: region, value: c}]}}]}
            """);
    assertThat(Variables.complete(CLASS, topology, Optional.empty(), new Budget()))
        .extracting(FieldError::path)
        .containsExactly(
            "spec.topology.workers.machineDeployments[0].variables.overrides[region].value");
    assertThat(topology.at("/controlPlane/variables/overrides/0/value/disk").asInt()).isEqualTo(20);
    assertThat(topology.at("/controlPlane/variables/overrides")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '§',
      value = {
        "{type: text} | .type",
        "{description: a} | .type",
        "{type: array} | .items",
        "{type: string, patern: a} | .patern",
        "{type: string, pattern: '('} | .pattern",
        "{type: integer, default: a} | .default",
        "{type: integer, enum: [a]} | .enum[0]",
        "{type: integer, example: a} | .example",
        "{type: string, pattern: '(a{1000}){1000}'} | .pattern",
        "{type: object, properties: {a: {type: integer, minimum: 8, default: 4}}} | .properties[a].default",
        "{type: object, properties: {a: {type: string}}, x-kubernetes-validations: [{rule: 'has(self.b)'}]} | .x-kubernetes-validations[0].rule",
        "{type: string, x-kubernetes-validations: [{rule: 'self > 1'}]} | .x-kubernetes-validations[0].rule",
        "{type: string, x-kubernetes-validations: [{rule: 'self'}]} | .x-kubernetes-validations[0].rule",
        "{type: object, properties: {a: {}}} | .properties[a].type",
        "{type: string, x-kubernetes-validations: [{rule: 'self ='}]} |"
            + " .x-kubernetes-validations[0].rule",
        "{type: string, x-kubernetes-validations: [{rule: 'nosuch(self)'}]} |"
            + " .x-kubernetes-validations[0].rule",
      })
  void wrongSchemasAreNamed(String schema, String field) {
    ClusterClassSpec.Variable variable = new ClusterClassSpec.Variable();
    variable.name = "v";
    variable.schema = new ClusterClassSpec.VariableSchema();
    variable.schema.openAPIV3Schema = yaml(schema);
    assertThat(VariableType.problems(variable, "v", new Budget()))
        .extracting(FieldError::path)
        .containsExactly("v.schema.openAPIV3Schema" + field);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "self.max__dash__pods == 110",
        "self.__namespace__ == 'a'",
        "self.?absent.orValue('b') == 'b'",
        "self.timeout > duration('1m')",
        "self.since < timestamp('2030-01-01T00:00:00Z')",
        "self.disks.all(disk, has(disk.size) && disk.size > 1) && self.tags['a'] == 'b'",
      })
  void rulesSeeValuesAsInKubernetes(String rule) {
    ObjectNode tree =
        yaml(
            """
            variables:
            - name: v
              schema:
                openAPIV3Schema:
                  type: object
                  properties:
                    max-pods: {type: integer}
                    namespace: {type: string}
                    absent: {type: string}
                    timeout: {type: string, format: duration}
                    since: {type: string, format: date}
                    tags: {type: object, additionalProperties: {type: string}}
                    disks:
                      type: array
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys: [size]
                      items: {type: object, properties: {size: {type: integer}}}
            """);
    tree.withArray("/variables/0/schema/openAPIV3Schema/x-kubernetes-validations")
        .addObject()
        .put("rule", rule);
    ClusterClassSpec spec = Mapper.value(tree, ClusterClassSpec.class);
    ObjectNode topology =
        yaml(
            """
            variables:
            - name: v
              value: {max-pods: 110, namespace: a, timeout: 90s, since: '2024-05-01', tags: {a: b}, disks: [{size: 2}, {size: 2}]}
            """);

    assertThat(VariableType.problems(spec.variables.getFirst(), "v", new Budget())).isEmpty();
    assertThat(Variables.complete(spec, topology, Optional.empty(), new Budget())).isEmpty();
  }

  @Test
  void aRuleOfAListVariableIsChecked() {
    ClusterClassSpec spec =
        Mapper.value(
            yaml(
                """
                variables:
                - name: zones
                  required: true
                  schema:
                    openAPIV3Schema:
                      type: array
                      items: {type: string}
                      x-kubernetes-validations: [{rule: "self.all(zone, zone != 'x')"}]
                """),
            ClusterClassSpec.class);

    assertThat(
            Variables.complete(
                spec,
                yaml("{variables: [{name: zones, value: [a]}]}"),
                Optional.empty(),
                new Budget()))
        .isEmpty();
    assertThat(
            Variables.complete(
                spec,
                yaml("{variables: [{name: zones, value: [a, x]}]}"),
                Optional.empty(),
                new Budget()))
        .hasSize(1);
  }

  private static ObjectNode yaml(String text) {
    return (ObjectNode) Manifests.value(text, Limits.DEFAULT);
  }
}

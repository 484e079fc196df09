package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.topology.extension.Answers;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The failure of a plan becomes a condition. It names the field, but not a variable's value. */
class VariableValuesStayInsideTest {
  private static final String SECRET = "hunter2";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '§',
      value = {
        "{type: integer} | must be an integer",
        "{type: string, enum: [a]} | supported values: \"a\"",
        "{type: string, x-kubernetes-validations: [{rule: 'false', message: too weak,"
            + " messageExpression: \"self + ' is weak'\"}]} | too weak",
        "{type: string, x-kubernetes-validations: [{rule: 'int(self) > 0'}]} | cannot be evaluated",
      })
  void aVariableBreaksItsSchema(String schema, String rule) throws IOException {
    ExampleClass world = new ExampleClass();
    world.clusterClass.getSpec().variables.getFirst().schema.openAPIV3Schema = yaml(schema);

    assertThat(failureOf(world)).contains("spec.topology.variables[region].value", rule);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '§',
      value = {
        "{a: {{ .region }} } | spec.region: Invalid value: must be a string",
        "*{{ .region }} | the output is not YAML: document 1, line 1",
        "!{{ .region }} a | the output is not YAML: document 1, line 1",
        "{ {{ .region }}: 1, {{ .region }}: 2} | the output is not YAML",
        "{\"a\": {{ .region }} ] | the output is not YAML",
        "{{ fail (printf \"%s is too short\" .region) }} | is too short",
        "{{ semverCompare .region \"1.0.0\" }} | (reading .region)",
      })
  void aPatchCannotUseAVariable(String template, String problem) throws IOException {
    ExampleClass world = new ExampleClass();
    var source =
        world
            .clusterClass
            .getSpec()
            .patches
            .getFirst()
            .definitions
            .getFirst()
            .jsonPatches
            .getFirst();
    source.valueFrom.variable = null;
    source.valueFrom.template = template;

    assertThat(failureOf(world)).contains(problem);
  }

  @Test
  void aPatchedTemplateOfTheOlderVersionCannotBeConverted() throws IOException {
    String older = "controlplane.cluster.x-k8s.io/v1beta1";
    String example = Files.readString(Path.of("../../examples/aws-topology.yaml"));
    ExampleClass world =
        new ExampleClass(
            example
                + """
                ---
                apiVersion: %s
                kind: KubeadmControlPlaneTemplate
                metadata: {name: older}
                spec: {template: {spec: {kubeadmConfigSpec: {preKubeadmCommands: [a]}}}}
                """
                    .formatted(older));
    ClusterClassSpec spec = world.clusterClass.getSpec();
    spec.controlPlane.templateRef.apiVersion = older;
    spec.controlPlane.templateRef.name = "older";
    String patch =
        """
        name: drain
        definitions:
        - selector: {apiVersion: %s, kind: KubeadmControlPlaneTemplate, matchResources: {controlPlane: true}}
          jsonPatches:
          - {op: add, path: /spec/template/spec/machineTemplate, valueFrom: {template: "nodeDrainTimeout: {{ .region }}"}}
        """;
    spec.patches.set(2, Mapper.value(yaml(patch.formatted(older)), ClusterClassSpec.Patch.class));

    assertThat(failureOf(world)).contains("nodeDrainTimeout: must be a duration");
  }

  @Test
  void anExtensionQuotesItsRequest() {
    JsonNode request =
        yaml(
            """
            settings: {login: swordfish}
            variables: [{name: pin, value: {a: [hunter2]}}, {name: builtin, value: {cluster: {name: shop}}}]
            """);
    JsonNode answer = yaml("{status: Failure, message: 'shop: pin hunter2 fails for swordfish'}");

    Answers.redactMessage(answer, request);

    assertThat(Answers.describeMessage(answer))
        .isEqualTo(": shop: pin [hidden] fails for [hidden]");
  }

  /** The message of the plan's failure. Neither it nor a cause shows the secret. */
  private static String failureOf(ExampleClass world) {
    world.cluster.getSpec().topology.variables.getFirst().value = TextNode.valueOf(SECRET);
    TopologyFailure failure = catchThrowableOfType(TopologyFailure.class, world::plan);
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    assertThat(trace.toString()).doesNotContain(SECRET);
    return failure.getMessage();
  }

  private static JsonNode yaml(String text) {
    return Manifests.value(text, Limits.DEFAULT);
  }
}

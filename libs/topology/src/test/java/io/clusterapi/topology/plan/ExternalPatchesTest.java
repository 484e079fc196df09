package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.topology.ClassCheck;
import io.clusterapi.topology.extension.ClassVariables;
import io.clusterapi.topology.extension.ExtensionFailure;
import io.clusterapi.topology.extension.ExternalPatches;
import io.clusterapi.topology.extension.ExternalPatches.Call;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExternalPatchesTest {
  private final ExampleClass world;
  private final List<Call> calls = new ArrayList<>();

  ExternalPatchesTest() throws IOException {
    world = new ExampleClass();
    world
        .clusterClass
        .getSpec()
        .patches
        .add(
            Mapper.value(
                Manifests.value(
                    "{name: outside, external: {generatePatchesExtension: g.x, validateTopologyExtension: v.x, settings: {a: b}}}",
                    Limits.DEFAULT),
                ClusterClassSpec.Patch.class));
    world.external = new ExternalPatches(world.clusterClass);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "JSONPatch | [{op: replace, path: /spec/template/spec/instanceType, value: c5.large}, {op: add, path: /kind, value: Secret}]",
        "JSONMergePatch | {kind: Secret, spec: {template: {spec: {instanceType: c5.large}}}}"
      })
  void anAnswerChangesTheSpecAfterTheEarlierPatches(String type, String patch) {
    TopologyPlan plan = plan(type, patch);

    assertThat(plan.apply())
        .filteredOn(object -> object.path("kind").asText().equals("AWSMachineTemplate"))
        .extracting(copy -> copy.at("/spec/template/spec/instanceType").asText())
        .containsExactly("c5.large", "c5.large");
    assertThat(calls).hasSize(2);
    JsonNode request = calls.getFirst().request();
    assertThat(request.at("/settings/a").asText()).isEqualTo("b");
    assertThat(
            request.path("variables").valueStream().map(variable -> variable.path("name").asText()))
        .containsExactly("region", "machineType", "builtin");
    JsonNode worker = request.at("/items/2");
    assertThat(worker.at("/object/spec/template/spec/instanceType").asText()).isEqualTo("m5.large");
    assertThat(worker.at("/variables/0/value").fieldNames())
        .toIterable()
        .containsExactly("machineDeployment");
    assertThat(world.external.listValidations())
        .singleElement()
        .satisfies(validation ->
            assertThat(
                    validation
                        .request()
                        .path("items")
                        .valueStream()
                        .map(item ->
                            item.at("/holderReference/kind").asText()
                                + " "
                                + item.at("/holderReference/fieldPath").asText()))
                .containsExactly(
                    "Cluster spec.infrastructureRef",
                    "KubeadmControlPlane spec.machineTemplate.spec.infrastructureRef",
                    "Cluster spec.controlPlaneRef",
                    "MachineDeployment spec.template.spec.infrastructureRef",
                    "MachineDeployment spec.template.spec.bootstrap.configRef"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "JSONPatch | [{op: copy, from: /spec, path: /spec/a}] | g.x: each patch operation must be add, replace or remove; add and replace require a value",
        "JSONPatch | [{op: remove, path: /spec/none}] | cannot remove /spec/none",
        "Strategic | {spec: {}} | g.x: patchType",
        "JSONMergePatch | {spec: {template: {spec: {colour: red}}}} | the patched AWSMachineTemplate",
        "JSONMergePatch | {spec: {addressesFromPools: [{kind: GlobalInClusterIPPool, name: theirs}]}} | only if the unpatched template already references"
      })
  void aBadAnswerFailsThePlan(String type, String patch, String failure) {
    assertThatThrownBy(() -> plan(type, patch))
        .isInstanceOf(TopologyFailure.class)
        .hasMessageContaining(failure);
  }

  @Test
  void anExtensionSeesTheAnnotationsOfATemplateButNoCopyOfIt() {
    String name = world.clusterClass.getSpec().infrastructure.templateRef.name;
    world
        .template("AWSClusterTemplate", name)
        .withObject("/metadata/annotations")
        .put("example.com/tier", "gold")
        .put("kubectl.kubernetes.io/last-applied-configuration", "{}");

    plan("JSONMergePatch", "{spec: {}}");

    JsonNode items = calls.getFirst().request().path("items");
    assertThat(items.at("/0/object/metadata/annotations"))
        .isEqualTo(Manifests.value("{example.com/tier: gold}", Limits.DEFAULT));
    assertThat(items.at("/1/object/metadata/annotations").fieldNames())
        .toIterable()
        .containsExactly(TopologyLabels.CLONED_FROM_NAME, TopologyLabels.CLONED_FROM_KIND);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "JSONPatch | [{op: replace, path: /metadata/labels, value: {a: b}}, {op: add, path: /metadata/annotations/c, value: d}, {op: replace, path: /metadata/name, value: x}]",
        "JSONMergePatch | {metadata: {name: x, labels: {a: b, cluster.x-k8s.io/cluster-name: other}, annotations: {c: d}}}"
      })
  void anAnswerLabelsACopyWithoutReplacingIt(String type, String patch) {
    List<String> names = plan("JSONPatch", "[]").apply().stream().map(Metadata::name).toList();
    world.external = new ExternalPatches(world.clusterClass);

    List<ObjectNode> planned = plan(type, patch).apply();

    assertThat(planned).map(Metadata::name).isEqualTo(names);
    assertThat(planned)
        .filteredOn(object -> object.path("kind").asText().equals("AWSMachineTemplate"))
        .hasSize(2)
        .allSatisfy(copy -> {
          assertThat(copy.at("/metadata/labels/a").asText()).isEqualTo("b");
          assertThat(copy.at("/metadata/annotations/c").asText()).isEqualTo("d");
          assertThat(copy.at("/metadata/labels/cluster.x-k8s.io~1cluster-name").asText())
              .isEqualTo("shop");
        });
  }

  @Test
  void aDisabledPatchAsksNothing() {
    ClassVariables.findExternal(world.clusterClass.getSpec()).getFirst().enabledIf =
        "{{ eq .region \"none\" }}";

    assertThat(world.plan().apply()).isNotEmpty();
    assertThat(world.external.listValidations()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[{name: a, required: true}] | variables[0].schema",
        "[{name: a, required: true, schema: {openAPIV3Schema: {type: integer, default: x}}}] | default",
        "{a: b} | variables"
      })
  void discoveredVariablesAreCheckedLikeThoseOfAClass(String variables, String failure) {
    assertThatThrownBy(() -> ClassCheck.readDiscovered(Manifests.value(variables, Limits.DEFAULT)))
        .isInstanceOf(ExtensionFailure.class)
        .hasMessageContaining(failure);
  }

  /** Answers each machine template with the patch. */
  private TopologyPlan plan(String type, String patch) {
    while (true) {
      try {
        return world.plan();
      } catch (ExternalPatches.Unanswered _) {
        Call call = world.external.takeCalls().getFirst();
        calls.add(call);
        ObjectNode answer = Mapper.json().createObjectNode();
        for (JsonNode item : call.request().path("items")) {
          if (item.at("/object/kind").asText().equals("AWSMachineTemplate")) {
            answer
                .withArrayProperty("items")
                .addObject()
                .put("uid", item.path("uid").asText())
                .put("patchType", type)
                .put(
                    "patch",
                    Base64.getEncoder()
                        .encodeToString(Mapper.toBytes(Manifests.value(patch, Limits.DEFAULT))));
          }
        }
        world.external.accept(call, answer);
      }
    }
  }
}

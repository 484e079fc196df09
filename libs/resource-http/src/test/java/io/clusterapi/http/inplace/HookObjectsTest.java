package io.clusterapi.http.inplace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.Patches;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an extension is sent, how its patches count, and how a clone follows a new template. */
class HookObjectsTest {
  private static final HookObjects CURRENT =
      objects("{version: v1, minReadySeconds: 1}", "{files: [{content: old}], users: []}");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
JSONMergePatch | {spec: {files: [{content: new}]}} | v1 |
JSONPatch | [{op: replace, path: /spec/files/0/content, value: new}, {op: add, path: /status, value: {a: 1}}, {op: add, path: /spec/ntp, value: {}}] | v1 |
JSONMergePatch | {spec: {files: [{content: new}]}} | v2 | Machine spec.version
JSONMergePatch | {spec: {files: [{content: new}], format: x}} | v1 | KubeadmConfig spec.format
JSONPatch | [] | v1 | KubeadmConfig spec.files[0].content
""")
  void onlyPatchesThatReachTheDesiredSpecsAllowAnUpdate(
      String type, String patch, String version, String uncovered) {
    HookObjects desired = objects("{version: %s}".formatted(version), "{files: [{content: new}]}");

    assertThat(
            CURRENT
                .judge(answer(type, yaml("patch: " + patch).get("patch").toString()), desired)
                .obstacle())
        .isEqualTo(
            uncovered == null
                ? ""
                : "the extension cannot update these fields in place: " + uncovered);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
Strategic | {"a": "hunter2"} | patchType: expected
JSONPatch | hunter2 | expected JSON in Base64
JSONPatch | [{"op": "test", "path": "/kind", "value": "hunter2"}] | cannot be applied
""")
  void anUnusablePatchFailsWithoutBeingQuoted(String type, String patch, String problem) {
    assertThatThrownBy(() -> CURRENT.judge(answer(type, patch), CURRENT))
        .hasMessageContainingAll("bootstrapConfigPatch", problem)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void objectsAreSentWithoutStatusAndUid() {
    assertThat(CURRENT.toTree().get("infrastructureMachine"))
        .isEqualTo(yaml("{kind: AWSMachine, metadata: {name: a}, spec: {}}"));
  }

  @Test
  void aCloneLosesTheOldTemplatesFieldsAndKeepsThoseOfItsProvider() {
    ObjectNode clone = yaml("spec: {providerID: p, chosen: c, tags: {a: one, b: two}}");
    ObjectNode old = yaml("spec: {template: {spec: {tags: {a: one, b: two}}}}");
    ObjectNode next =
        yaml("{metadata: {name: next}, spec: {template: {spec: {tags: {b: three}}}}}");

    assertThat(Patches.merge(clone, Clones.computePatch(clone, Optional.of(old), next)).get("spec"))
        .isEqualTo(yaml("{providerID: p, chosen: c, tags: {b: three}}"));
    assertThat(Patches.merge(clone, Clones.computePatch(clone, Optional.empty(), next)).get("spec"))
        .isEqualTo(yaml("{providerID: p, tags: {b: three}}"));
  }

  private static ObjectNode answer(String type, String patch) {
    return yaml(
        "bootstrapConfigPatch: {patchType: %s, patch: '%s'}"
            .formatted(
                type, Base64.getEncoder().encodeToString(patch.getBytes(StandardCharsets.UTF_8))));
  }

  private static HookObjects objects(String machine, String config) {
    return new HookObjects(
        yaml("{kind: Machine, spec: %s}".formatted(machine)),
        yaml("{kind: AWSMachine, metadata: {name: a, uid: u}, spec: {}, status: {ready: true}}"),
        Optional.of(yaml("{kind: KubeadmConfig, spec: %s}".formatted(config))));
  }

  private static ObjectNode yaml(String text) {
    return (ObjectNode) Manifests.value(text, Limits.DEFAULT);
  }
}

package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterClassSpec.Patch;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.ClassCheck;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A malformed constraint rejects a class only if no Cluster could use that class. */
class VersionConstraintsTest {
  private static final String MISTAKE = "{{ semverCompare `>=1.2.3-01` `1.2.3` }}";

  private final ExampleClass world;
  private final ClusterClassSpec spec;

  /** It patches the infrastructure cluster. */
  private final Patch region;

  VersionConstraintsTest() throws IOException {
    world = new ExampleClass();
    spec = world.clusterClass.getSpec();
    region = spec.patches.getFirst();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        MISTAKE,
        "{{ semverCompare `soon` `1.2.3` }}",
        "{{ .builtin.cluster.topology.version | semverCompare `>=1.2.3-01 || >1` }}",
        "{{ if and (not (semverCompare `1.2.3-a..b` `1.2.3`)) false }}true{{ end }}"
      })
  void aConstraintThatFailsForEveryClusterIsRejectedWithItsFieldAndLine(String condition) {
    region.enabledIf = "\n" + condition;

    assertThat(problems())
        .singleElement()
        .asString()
        .contains("spec.patches[0].enabledIf", "patch region, line 2: semverCompare expects");
    assertThatThrownBy(world::plan)
        .hasMessageContaining("patch region, enabledIf: line 2: semverCompare expects");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{{ if false }}" + MISTAKE + "{{ end }}true",
        "{{ if true }}true{{ else if semverCompare `soon` `1.2.3` }}{{ end }}",
        "{{ or true (semverCompare `soon` `1.2.3`) }}",
        "{{ define `unused` }}" + MISTAKE + "{{ end }}true",
        "{{ semverCompare `>1.0.0 || >=1.2.3-01` `1.2.3` }}",
        "{{ semverCompare `*-01` `1.2.3` }}"
      })
  void aConstraintThatMayNeverBeReadIsAccepted(String condition) {
    region.enabledIf = condition;

    assertThat(problems()).isEmpty();
    world.plan();
  }

  @Test
  void aValueIsCheckedUnlessItsPatchHasACondition() {
    var source = region.definitions.getFirst().jsonPatches.getFirst().valueFrom;
    source.variable = null;
    source.template = MISTAKE;
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("spec.patches[0].definitions[0].jsonPatches[0].valueFrom.template", "line 1");

    region.enabledIf = "false";
    assertThat(problems()).isEmpty();
  }

  @Test
  void aPatchForWorkersFailsOnlyTheClustersThatHaveThem() {
    Patch machines = spec.patches.get(1);
    machines.enabledIf = MISTAKE;
    assertThat(problems()).hasSize(1);

    machines.definitions = List.of(machines.definitions.getFirst());
    machines.definitions.getFirst().selector.matchResources.controlPlane = false;
    assertThat(problems()).isEmpty();
    assertThatThrownBy(world::plan)
        .hasMessageContaining("patch machines, enabledIf: line 1: semverCompare expects");
    world.cluster.getSpec().topology.workers = null;
    world.plan();
  }

  private List<String> problems() {
    return ClassCheck.problems(spec).stream().map(FieldError::answer).toList();
  }
}

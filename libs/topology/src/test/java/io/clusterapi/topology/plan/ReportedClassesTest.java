package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.ClassCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Small classes that people's own were reduced to. */
class ReportedClassesTest {
  private static final Path INPUTS = Path.of("../../e2e/src/test/resources/reported/classes");

  /** It has no class. The tests of provider-azure cover clusters that share a resource group. */
  private static final String AZURE = "azure-shared-resource-group.yaml";

  @TestFactory
  Stream<DynamicTest> eachFileHasItsRightOutcome() throws IOException {
    try (Stream<Path> files = Files.list(INPUTS)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.equals(AZURE))
          .sorted()
          .toList()
          .stream()
          .map(name ->
              DynamicTest.dynamicTest(
                  name, () -> check(name, Files.readString(INPUTS.resolve(name)))));
    }
  }

  private static void check(String name, String manifest) throws IOException {
    switch (name) {
      case "class-cel-range.yaml" ->
          assertThat(admitted(manifest).checkCluster())
              .singleElement()
              .asString()
              .contains(
                  "variables[count].value", "is too expensive to evaluate", "the limit is 2 MiB");
      case "class-cel-unique-100.yaml" -> assertThat(admitted(manifest).checkCluster()).isEmpty();
      case "class-optional-variable-unset.yaml" -> {
        TopologyPlan plan = admitted(manifest).plan();
        assertThat(plan.apply().toString()).contains("\"sshAuthorizedKeys\":[\"<no value>\"]");
        assertThat(plan.warnings())
            .singleElement()
            .asString()
            .contains("ClusterClass login, patch p", "line 1: .sshKey has no value");
      }
      case "class-schema-list-type.yaml" -> admitted(manifest);
      case "class-schema-wrong-inside.yaml" ->
          assertThat(
                  ClassCheck.problems(new ExampleClass(manifest).clusterClass.getSpec()).stream()
                      .map(FieldError::answer)
                      .toList()
                      .toString())
              .contains(
                  "properties[size].default: Invalid value: 4",
                  "[1].schema.openAPIV3Schema.enum[0]",
                  "undefined field 'ulr'");
      case "class-template-doubles-text.yaml" ->
          assertThatThrownBy(admitted(manifest)::plan)
              .hasMessageContainingAll(
                  "ClusterClass banner, patch p", "line 1", "too long: the limit is 2 MiB");
      case "class-template-long-work.yaml" ->
          assertThatThrownBy(admitted(manifest)::plan)
              .hasMessageContainingAll(
                  "ClusterClass busy, patch p", "line 1", "100 million units of work");
      case "class-v1beta1-patch-parent.yaml" ->
          assertThat(admitted(manifest).plan().apply().toString())
              .contains("\"dns\":{\"imageTag\":\"v1.12.1\"}");
      case "deferred-workers-health-check.yaml" -> checkDeferredWorkers(manifest);
      case "replicas-million.yaml" ->
          assertThatThrownBy(() -> new ExampleClass().applyCluster(manifest))
              .hasMessageContainingAll("shop", "machineDeployments[0].replicas", "at most 5000");
      case "upgrade-two-minors-correction.yaml" -> checkCorrection(admitted(manifest));
      default -> throw new AssertionError("state the right outcome of " + name);
    }
  }

  private static ExampleClass admitted(String manifest) {
    ExampleClass world = new ExampleClass(manifest);
    assertThat(ClassCheck.problems(world.clusterClass.getSpec())).isEmpty();
    return world;
  }

  private static void checkDeferredWorkers(String manifest) throws IOException {
    ExampleClass world = new ExampleClass();
    world.run();
    world.applyCluster(manifest);
    world.run();

    assertThat(world.plan().upgrade().reason()).isEqualTo("MachineDeploymentsUpgradeDeferred");
    assertThat(
            world.all(MachineHealthCheck.class).getFirst().getSpec().checks.unhealthyNodeConditions)
        .singleElement()
        .satisfies(condition -> assertThat(condition.timeoutSeconds).isEqualTo(60));
  }

  private static void checkCorrection(ExampleClass world) {
    world.run();
    world.cluster.getSpec().topology.version = "v1.35.3";
    for (String size : List.of("m5.lrage", "m5.large")) {
      world.cluster.getSpec().topology.variables.getFirst().value = TextNode.valueOf(size);
      world.apply();
      assertThat(world.controlPlaneInstanceType()).isEqualTo(size);
    }
    world.controlPlaneIsReady();
    world.run();

    assertThat(world.all(KubeadmControlPlane.class).getFirst().getSpec().version)
        .isEqualTo("v1.35.3");
    assertThat(world.plan().upgrade().reason()).isEmpty();
  }
}

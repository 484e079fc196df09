package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderGrant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GrantRestrictionTest {
  private static final String PATCH =
      """
        patches:
        - name: profile
          definitions:
          - selector: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, matchResources: {machineDeploymentClass: {names: ["*"]}}}
            jsonPatches:
            - {op: add, path: /spec/template/spec/iamInstanceProfile, valueFrom: {variable: region}}
      """;

  @Test
  void aTemplateWithoutAnIdentityDoesNotLendTheProvidersAccount() throws IOException {
    ExampleClass example = new ExampleClass();
    ObjectNode template = example.template("AWSClusterTemplate", "aws");

    assertThatThrownBy(() -> check(example, "aws", List.of(), template))
        .isInstanceOf(TopologyFailure.class)
        .hasMessageContainingAll(
            "in AWSCluster shop",
            "spec.identityRef selects the provider's own AWS credentials",
            "Cluster default/shop was changed by a user without the grant aws",
            ProviderGrant.MISSING);
    check(example, "aws-role,maas", List.of(), template);
    check(example, "aws", example.plan().apply(), template);
  }

  @Test
  void aVariableSelectsOnlyARoleThatATemplateOrTheClusterAlreadyHas() throws IOException {
    ExampleClass example =
        new ExampleClass(
            Files.readString(Path.of("../../examples/aws-topology.yaml"))
                .replace("  patches:\n", PATCH));
    ObjectNode template = example.template("AWSMachineTemplate", "aws-worker").deepCopy();

    assertThatThrownBy(() -> check(example, "aws-role", List.of(), template))
        .hasMessageContaining("spec.template.spec.iamInstanceProfile selects an IAM role");
    template.withObject("/spec/template/spec").put("iamInstanceProfile", "eu-central-1");
    check(example, "aws-role", List.of(), template);
    check(example, "aws-role", List.of(template));
  }

  private static void check(
      ExampleClass example, String missing, List<ObjectNode> stored, ObjectNode... templates) {
    ObjectNode cluster = Mapper.toTree(example.cluster);
    cluster.withObject("/metadata/annotations").put(ProviderGrant.MISSING, missing);
    List<ObjectNode> inputs = new ArrayList<>(List.of(templates));
    inputs.addFirst(cluster);
    GrantRestriction.check(example.plan().apply(), inputs, stored);
  }
}

package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MachinePoolRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "MachinePool | spec.replicas | 1001 | must be at most 1000",
        "MachinePool | spec.replicas | -1 | must be at least 0",
        "MachinePool | spec.template.spec.clusterName | other | must be the same",
        "MachinePool | spec.template.spec.infrastructureRef.kind | AWSMachineTemplate | must not be a template",
        "MachinePool | spec.template.spec.bootstrap.configRef.kind | KubeadmConfigTemplate | must not be a template",
        "AWSMachinePoolTemplate | spec.template.spec.minSize | 2 | spec.template.spec.minSize: Invalid",
        "AWSMachinePoolTemplate | spec.template.spec.providerID | a | each pool needs its own value",
        "AWSMachinePoolTemplate | spec.template.spec.awsLaunchTemplate.instanceMetadataOptions.instanceMetadataTags | enabled | EC2 cannot launch instances",
        "AzureMachinePoolTemplate | spec.template.spec.orchestrationMode | Flexible | spec.template.spec.orchestrationMode: Forbidden",
        "AWSMachinePool | spec.minSize | 2 | must be at most spec.maxSize, which is 1",
        "AWSMachinePool | spec.defaultCoolDown | soon | must be a duration",
        "AWSMachinePool | spec.suspendProcesses | {all: true} | spec.suspendProcesses: Forbidden: not supported",
        "AWSMachinePool | spec.subnets | [{id: a, filters: [{name: a, values: [b]}]}] | only one of id and filters",
        "AWSMachinePool | spec.mixedInstancesPolicy.overrides | [{instanceType: aa}, {instanceType: aa}] | overrides[1].instanceType: Duplicate",
        "AWSMachinePool | spec | {mixedInstancesPolicy: {overrides: [{instanceType: aa}]}, awsLaunchTemplate: {instanceType: aa, spotMarketOptions: {}}} | cannot be set together with mixedInstancesPolicy",
        "AWSMachinePool | spec.lifecycleHooks | [{name: a, lifecycleTransition: autoscaling:EC2_INSTANCE_TERMINATING, heartbeatTimeout: 3h}] | from 30s to 2h",
        "AWSMachinePool | spec.lifecycleHooks | [{name: a, lifecycleTransition: autoscaling:EC2_INSTANCE_TERMINATING, roleARN: a}] | lifecycleHooks[0].notificationTargetARN: Required",
        "AWSMachinePool | spec.lifecycleHooks | [{name: a, lifecycleTransition: autoscaling:EC2_INSTANCE_TERMINATING}, {name: a, lifecycleTransition: autoscaling:EC2_INSTANCE_TERMINATING}] | lifecycleHooks[1].name: Duplicate",
        "AWSMachinePool | spec.ignition.proxy.httpProxy | http://proxy | spec.ignition.proxy: Forbidden: needs ignition.version 3.1",
        "AWSMachinePool | spec.awsLaunchTemplate.rootVolume | {size: 20, type: io1} | spec.awsLaunchTemplate.rootVolume.iops"
      })
  void aWrongFieldIsRefused(String kind, String path, String value, String message) {
    assertThat(Objects.refusals(Objects.with(kind, path, value)))
        .singleElement()
        .asString()
        .contains(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"AWSMachinePoolTemplate", "AzureMachinePoolTemplate"})
  void aPoolTemplateCannotChange(String kind) {
    assertThat(
            Objects.refusals(
                Objects.valid(kind),
                Objects.with(kind, "spec.template.spec.additionalTags", "{a: b}")))
        .singleElement()
        .asString()
        .contains("templates are immutable");
  }

  @ParameterizedTest
  @CsvSource({"MachinePool, 0", "Machine, 1"})
  void onlyAPoolFollowsAnEditOfItsRenderedKubeadmConfig(String owner, int warnings) {
    ObjectNode owned =
        Objects.with(
            "KubeadmConfig",
            "metadata.ownerReferences",
            "[{apiVersion: cluster.x-k8s.io/v1beta2, kind: %s, name: a, uid: b}]".formatted(owner));
    ObjectNode stored = Objects.with(Objects.create(owned).object(), "status.dataSecretName", "a");

    assertThat(Objects.update(stored, Objects.with(stored, "spec.verbosity", "7")).warnings())
        .hasSize(warnings)
        .allMatch(warning -> warning.startsWith("spec.verbosity has no effect on the instance"));
  }

  @Test
  void theInfrastructurePoolCannotBeExchanged() {
    assertThat(
            Objects.refusals(
                Objects.valid("MachinePool"),
                Objects.with("MachinePool", "spec.template.spec.infrastructureRef.name", "other")))
        .singleElement()
        .asString()
        .contains("field is immutable, stored is AWSMachinePool mp1");
  }

  @Test
  void aManifestWithoutReplicasKeepsTheSizeThatAnAutoscalerChose() {
    ObjectNode declared =
        Objects.with(
            "MachinePool",
            "metadata.annotations",
            "{cluster.x-k8s.io/replicas-managed-by: autoscaler}");
    ObjectNode stored = Objects.create(Objects.with(declared, "spec.replicas", "7")).object();

    assertThat(Objects.update(stored, declared).object().at("/spec/replicas").asInt()).isEqualTo(7);
  }
}

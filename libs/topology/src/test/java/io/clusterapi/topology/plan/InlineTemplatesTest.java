package io.clusterapi.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.util.List;
import org.junit.jupiter.api.Test;

class InlineTemplatesTest {
  private static final String MANIFEST =
      """
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata: {name: shop}
      spec:
        topology:
          classRef: {name: inline}
          version: v1.34.6
          workers:
            machineDeployments: [{class: worker, name: md, replicas: 1}]
            machinePools: [{class: pool, name: mp, replicas: 1}]
      ---
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: ClusterClass
      metadata: {name: inline}
      spec:
        infrastructure:
          template: {apiVersion: &aws infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterTemplate}
        controlPlane:
          template: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate}
          machineInfrastructure: &hosts
            template: {apiVersion: *aws, kind: AWSMachineTemplate}
        workers:
          machineDeployments:
          - class: worker
            infrastructure: *hosts
            bootstrap: &kubeadm
              template: {apiVersion: bootstrap.cluster.x-k8s.io/%s, kind: KubeadmConfigTemplate}
          machinePools:
          - class: pool
            bootstrap: *kubeadm
            infrastructure:
              template: {apiVersion: *aws, kind: AWSMachinePoolTemplate}
        patches:
        - name: content
          definitions:
          - selector: {apiVersion: *aws, kind: AWSClusterTemplate, matchResources: {infrastructureCluster: true}}
            jsonPatches: [{op: add, path: /spec, value: {template: {spec: {region: eu-central-1}}}}]
          - selector: {apiVersion: *aws, kind: AWSMachinePoolTemplate, matchResources: {machinePoolClass: {names: [pool]}}}
            jsonPatches: [{op: add, path: /spec/template/spec, value: {minSize: 1, maxSize: 3, awsLaunchTemplate: {instanceType: m5.large}}}]
        - name: size
          definitions:
          - selector: {apiVersion: *aws, kind: AWSMachineTemplate, matchResources: {controlPlane: true, machineDeploymentClass: {names: [worker]}}}
            jsonPatches: [{op: add, path: /spec/template/spec/instanceType, value: m5.large}]
      """;

  private final ExampleClass world = new ExampleClass(MANIFEST.formatted("v1beta2"));

  @Test
  void patchesFillAllSevenPlacesAndUnpatchedTemplatesStayEmpty() {
    world.run();

    assertThat(TemplateKey.all(world.clusterClass.getSpec())).isEmpty();
    assertThat(world.plan().apply())
        .map(object -> object.path("kind").asText())
        .contains("AWSCluster", "AWSMachinePool", "KubeadmConfig", "KubeadmConfigTemplate");
    assertThat(world.controlPlaneInstanceType()).isEqualTo("m5.large");
    assertThat(world.all(MachinePool.class)).hasSize(1);
    assertThat(world.all(KubeadmControlPlane.class).getFirst().getMetadata().getAnnotations())
        .containsEntry(TopologyLabels.CLONED_FROM_NAME, "");
    assertThat(world.apply()).isEmpty();
  }

  @Test
  void anInlineTemplateMayHaveTheOlderVersion() {
    ExampleClass older = new ExampleClass(MANIFEST.formatted("v1beta1"));

    older.run();

    assertThat(older.apply()).isEmpty();
  }

  @Test
  void aChangedPatchCreatesNewCopies() {
    world.run();

    world
            .clusterClass
            .getSpec()
            .patches
            .get(1)
            .definitions
            .getFirst()
            .jsonPatches
            .getFirst()
            .value =
        Manifests.value("m5.xlarge", Limits.DEFAULT);

    assertThat(world.apply()).filteredOn(id -> id.startsWith("AWSMachineTemplate/")).hasSize(2);
    assertThat(world.controlPlaneInstanceType()).isEqualTo("m5.xlarge");
  }

  @Test
  void aFieldThatNoPatchSetsIsNamed() {
    world.clusterClass.getSpec().patches.remove(1);

    assertThatThrownBy(world::plan)
        .isInstanceOf(TopologyFailure.class)
        .hasMessageContaining("the patched inline AWSMachineTemplate is invalid")
        .hasMessageContaining("instanceType");
  }

  @Test
  void anEmptyTemplateObjectAndAnInlineTemplateGiveTheSameCopy() {
    String inline = "template: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2,";
    String referring =
        MANIFEST.formatted("v1beta2").replace(inline, inline.replace(": {", "Ref: {name: empty, "))
            + """
            ---
            apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
            kind: KubeadmConfigTemplate
            metadata: {name: empty}
            """;
    ExampleClass switched = new ExampleClass(referring);
    switched.run();
    List<String> before = specs(switched);

    switched.clusterClass = world.clusterClass;

    assertThat(specs(switched)).isEqualTo(before);
  }

  private static List<String> specs(ExampleClass of) {
    return of.plan().apply().stream()
        .map(object -> Metadata.name(object) + " " + object.path("spec"))
        .toList();
  }
}

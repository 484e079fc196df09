package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Yaml;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.core.InlineTemplate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fields that Cluster API 1.15 adds to its core kinds. */
class NewerCoreFieldsTest {
  private static final String OLDER = "cluster.x-k8s.io/v1beta1";
  private static final String EXPRESSIONS = "[{expression: 'true', message: always}]";

  private final ObjectNode inline =
      Yaml.tree(
          """
          apiVersion: cluster.x-k8s.io/v1beta2
          kind: ClusterClass
          metadata: {name: inline, namespace: default}
          spec:
            infrastructure: {template: {apiVersion: %1$s, kind: AWSClusterTemplate}}
            controlPlane:
              template: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate}
              machineInfrastructure: {template: {apiVersion: %1$s, kind: AWSMachineTemplate}}
            workers:
              machineDeployments:
              - class: worker
                bootstrap: {template: {apiVersion: %2$s, kind: KubeadmConfigTemplate}}
                infrastructure: {template: {apiVersion: %1$s, kind: AWSMachineTemplate}}
                healthCheck: {checks: {unhealthyExpressions: %3$s}}
              machinePools:
              - class: pool
                bootstrap: {template: {apiVersion: %2$s, kind: KubeadmConfigTemplate}}
                infrastructure: {template: {apiVersion: %1$s, kind: AWSMachinePoolTemplate}}
          """
              .formatted(
                  "infrastructure.cluster.x-k8s.io/v1beta2",
                  "bootstrap.cluster.x-k8s.io/v1beta2",
                  EXPRESSIONS));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/infrastructure",
        "/controlPlane",
        "/controlPlane/machineInfrastructure",
        "/workers/machineDeployments/0/bootstrap",
        "/workers/machineDeployments/0/infrastructure",
        "/workers/machinePools/0/bootstrap",
        "/workers/machinePools/0/infrastructure"
      })
  void eachPlaceOfAClassHasExactlyOneTemplateOfAFittingKind(String place) {
    String path = "spec" + place.replace("/0", "[0]").replace('/', '.');
    ObjectNode edited = inline.deepCopy();
    ObjectNode holder = edited.withObject("/spec" + place);
    ObjectNode template = holder.withObject("/template").deepCopy();

    holder.set("templateRef", template.deepCopy().put("name", "t"));
    assertThat(Objects.refusals(edited)).singleElement().asString().contains(path + ".template:");

    holder.remove("template");
    assertThat(Objects.refusals(inline, edited)).isEmpty();
    assertThat(Objects.refusals(edited, inline)).isEmpty();

    holder.remove("templateRef");
    assertThat(Objects.refusals(edited)).anyMatch(error -> error.contains(path + ".templateRef"));

    holder.set("template", template.put("kind", "Nothing"));
    assertThat(Objects.refusals(edited)).anyMatch(error -> error.contains(path + ".template:"));
  }

  @Test
  void anInlineTemplateKeepsTheKindOfTheReferenceThatItReplaces() {
    ObjectNode other =
        Objects.with(inline, "spec.infrastructure.template.kind", "DevClusterTemplate");

    assertThat(Objects.refusals(inline, other))
        .singleElement()
        .asString()
        .contains("spec.infrastructure.template.kind", "stored is AWSClusterTemplate");
  }

  @Test
  void aClassStandsForTheKindsOfItsInlineTemplates() {
    assertThat(InlineTemplate.kindsIn(inline)).hasSize(8).contains("AWSMachinePoolTemplate");
  }

  @Test
  void inlineTemplatesSurviveAnEditThroughTheOlderVersion() {
    ObjectNode older = Conversion.to(inline, OLDER);
    assertThat(older.path("spec").findValues("kind")).isEmpty();
    assertThat(Conversion.toStorage(older)).isEqualTo(inline);

    ArrayNode workers = older.withArray("/spec/workers/machineDeployments");
    ((ObjectNode) workers.get(0)).put("minReadySeconds", 5);
    workers.insertObject(0).put("class", "added");

    ObjectNode expected = inline.deepCopy();
    expected.withObject("/spec/workers/machineDeployments/0").put("minReadySeconds", 5);
    expected.withArray("/spec/workers/machineDeployments").insertObject(0).put("class", "added");
    assertThat(Conversion.toStorage(older)).isEqualTo(expected);
  }

  @Test
  void theOlderVersionShowsExpressionsBesideTheConditions() {
    ObjectNode check =
        Objects.with("MachineHealthCheck", "spec.checks.unhealthyExpressions", EXPRESSIONS);

    ObjectNode older = Conversion.to(check, OLDER);

    assertThat(older.at("/spec/unhealthyExpressions/0/message").asText()).isEqualTo("always");
    assertThat(Conversion.toStorage(older).path("spec")).isEqualTo(check.path("spec"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"machineDeployments", "machinePools"})
  void aWorkerGroupsOwnVersionIsRejected(String workers) {
    ObjectNode cluster =
        Yaml.tree(
            """
            apiVersion: cluster.x-k8s.io/v1beta2
            kind: Cluster
            metadata: {name: shop, namespace: default}
            spec:
              topology:
                classRef: {name: inline}
                version: v1.34.6
                workers: {%s: [{class: worker, name: old, version: v1.33.9}]}
            """
                .formatted(workers));

    assertThat(Objects.refusals(cluster))
        .singleElement()
        .asString()
        .contains("spec.topology.workers." + workers + "[0].version", "defer-upgrade");
  }

  @Test
  void onlyCloudInitDefersFiles() {
    ObjectNode config =
        Objects.with("KubeadmConfig", "spec", "{files: [{path: /a, content: b, defer: true}]}");

    assertThat(Objects.refusals(config)).isEmpty();
    assertThat(Objects.refusals(Objects.with(config, "spec.format", "ignition")))
        .singleElement()
        .asString()
        .contains("spec.files[0].defer");
  }
}

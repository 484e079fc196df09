package io.clusterapi.topology.variable;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The class once had the variable disk, and the property iops in each of its objects. */
class ObsoleteDefaultsTest {
  private static final ClusterClassSpec CLASS =
      Mapper.value(
          yaml(
              """
              variables:
              - name: worker
                schema:
                  openAPIV3Schema:
                    type: object
                    properties:
                      type: {type: string}
                      volumes: {type: array, items: {type: object, properties: {size: {type: integer}}}}
                      tags: {type: object, additionalProperties: {type: string}}
                      free: {type: object, x-kubernetes-preserve-unknown-fields: true}
              """),
          ClusterClassSpec.class);
  private static final String DISK = "[{name: disk, value: 40}]";
  private static final String CLASS_REF = "'f:classRef': {'f:name': {}}";
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  @Test
  void aValueWithoutAnAuthorGoesWithItsVariable() {
    ObjectNode cluster = cluster(DISK, CLASS_REF);

    assertThat(kept(cluster).isMissingNode()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        CLASS_REF + ", 'f:variables': {'k:{\"name\":\"disk\"}': {'f:value': {}}}",
        CLASS_REF + ", 'f:variables': {}",
        "'f:version': {}"
      })
  void aValueStaysIfItHasAManagerOrTheManagersAreIncomplete(String managed) {
    assertThat(kept(cluster(DISK, managed))).isEqualTo(yaml(DISK));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{\"spec\":{\"topology\":{\"variables\":[{\"name\":\"disk\"}]}}}", "no JSON"})
  void aValueStaysIfAClientSideApplyMayHaveNamedIt(String applied) {
    ObjectNode cluster = cluster(DISK, CLASS_REF);
    cluster.withObject("/metadata/annotations").put(LAST_APPLIED, applied);

    assertThat(kept(cluster)).isEqualTo(yaml(DISK));
  }

  @Test
  void aPropertyWithoutAnAuthorGoesTooAndDefinedValuesStay() {
    String open = "tags: {a: b}, free: {c: d}";
    ObjectNode cluster =
        cluster(
            "[{name: worker, value: {type: m1, iops: 3, typo: 1, volumes: [{size: 1, iops: 3}], %s}}]"
                .formatted(open),
            CLASS_REF
                + ", 'f:variables': {'k:{\"name\":\"worker\"}': {'f:value': {'f:typo': {}}}}");

    assertThat(kept(cluster).at("/0/value"))
        .isEqualTo(yaml("{type: m1, typo: 1, volumes: [{size: 1}], %s}".formatted(open)));
  }

  @Test
  void aValueThatAPatchMayHaveRepeatedStaysButIsIgnored() {
    ObjectNode cluster = cluster(DISK, CLASS_REF);
    cluster.withObject("/metadata/managedFields/0").put("operation", "Update");

    assertThat(kept(cluster)).isEqualTo(yaml(DISK));
    assertThat(ObsoleteDefaults.ignore(cluster, CLASS)).isTrue();
    assertThat(cluster.at("/spec/topology").has("variables")).isFalse();
  }

  @Test
  void aWrittenListStaysWhole() {
    String variables = "[{name: worker, value: {volumes: [{size: 1, iops: 3}]}}]";
    String managed = ", 'f:variables': {'k:{\"name\":\"worker\"}': {'f:value': {'f:volumes': {}}}}";

    assertThat(kept(cluster(variables, CLASS_REF + managed))).isEqualTo(yaml(variables));
  }

  private static JsonNode kept(ObjectNode cluster) {
    Cluster typed = Mapper.fromTree(cluster, Cluster.class);
    ObsoleteDefaults.remove(typed, CLASS);
    return Mapper.toTree(typed).at("/spec/topology/variables");
  }

  private static ObjectNode cluster(String variables, String managed) {
    return (ObjectNode)
        yaml(
            """
            apiVersion: cluster.x-k8s.io/v1beta2
            kind: Cluster
            metadata:
              managedFields: [{manager: flux, operation: Apply, fieldsV1: {'f:spec': {'f:topology': {%s}}}}]
            spec: {topology: {classRef: {name: c}, variables: %s}}
            """
                .formatted(managed, variables));
  }

  private static JsonNode yaml(String text) {
    return Manifests.value(text, Limits.DEFAULT);
  }
}

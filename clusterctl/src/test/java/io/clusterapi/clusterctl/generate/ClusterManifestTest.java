package io.clusterapi.clusterctl.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterManifestTest {

  @Test
  void clusterScopedObjectsGetNoNamespace() {
    List<ObjectNode> objects =
        objects(
            "demo",
            """
            {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereClusterIdentity, metadata: {name: a}}
            ---
            {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: VSphereFailureDomain, metadata: {name: a}}
            ---
            {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: VSphereDeploymentZone, metadata: {name: a}}
            ---
            {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterStaticIdentity, metadata: {name: a}}
            ---
            {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: a}}
            """);

    assertThat(objects)
        .hasSize(5)
        .allSatisfy(object -> assertThat(object.path("metadata").has("namespace")).isFalse());
  }

  @Test
  void theNameOfAClusterMayContainDots() {
    assertThat(
            objects(
                "prod.eu-1",
                "{apiVersion: v1, kind: Secret, metadata: {name: \"${CLUSTER_NAME}\"}}"))
        .extracting(object -> object.at("/metadata/name").asText())
        .containsExactly("prod.eu-1");
  }

  private static List<ObjectNode> objects(String cluster, String template) {
    return ClusterManifest.objects(
        template,
        new ClusterRequest(cluster, "team", Optional.empty(), Optional.empty(), Optional.empty()),
        _ -> Optional.empty());
  }
}

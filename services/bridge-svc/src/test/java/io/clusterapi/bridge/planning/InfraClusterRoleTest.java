package io.clusterapi.bridge.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.Endpoint;
import io.clusterapi.events.FailureDomain;
import io.clusterapi.events.InfraClusterObserved;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InfraClusterRoleTest {
  private final Scene scene = new Scene(new InfraClusterRole());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "V1BETA1 | {'ready': true, 'failureDomains': {'a': {'controlPlane': true}}}",
        "V1BETA2 | {'initialization': {'provisioned': true}, 'failureDomains': [{'name': 'a', 'controlPlane': true}]}"
      })
  void bothContractsGiveTheSameRecord(Contract contract, String status) {
    scene.put(
        "ToyCluster net",
        contract,
        """
        {'metadata': {'annotations': {'kubectl.kubernetes.io/last-applied-configuration': 'hush'}},
         'spec': {'controlPlaneEndpoint': {'host': 'api', 'port': 443}}, 'status': %s}\
        """
            .formatted(status));

    assertThat(scene.plan()).extracting(HostWrite::action).containsExactly(HostWrite.Action.OWN);
    InfraClusterObserved record = scene.cluster.view(InfraClusterObserved.class).orElseThrow();
    assertThat(record.getProvisioned()).isTrue();
    assertThat(record.getControlPlaneEndpoint()).isEqualTo(new Endpoint("api", 443));
    assertThat(record.getFailureDomains()).containsExactly(new FailureDomain("a", true, Map.of()));
    assertThat(record.toString()).doesNotContain("hush");
  }

  @Test
  void theObjectIsDeletedOnlyInTheLastStageOfItsOwnCluster() {
    scene.put(
        "ToyCluster net",
        Contract.V1BETA2,
        """
        {'metadata': {'labels': {'cluster.x-k8s.io/cluster-name': 'demo'}, 'ownerReferences': [
          {'apiVersion': 'cluster.x-k8s.io/v1beta1', 'kind': 'Cluster', 'name': 'demo', 'uid': 'uid-demo', 'controller': true}]}}\
        """);
    publishStage("uid-demo", DeletionStage.CONTROL_PLANE);
    assertThat(scene.plan()).isEmpty();
    publishStage("predecessor", DeletionStage.INFRASTRUCTURE);
    assertThat(scene.plan()).isEmpty();
    publishStage("uid-demo", DeletionStage.INFRASTRUCTURE);
    assertThat(scene.plan()).extracting(HostWrite::action).containsExactly(HostWrite.Action.DELETE);
  }

  @Test
  void theRecordGoesWithItsCluster() {
    scene.plan();
    assertThat(scene.cluster.view(InfraClusterObserved.class)).isPresent();

    scene.cluster.retract(ClusterDesired.class, "Cluster", "demo");
    scene.plan();
    assertThat(scene.cluster.view(InfraClusterObserved.class)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "Namespaced | 'cluster.x-k8s.io/v1beta1': 'v1beta1_v1alpha7' | V1BETA1 v1beta1",
        "Namespaced | 'cluster.x-k8s.io/v1beta1': 'v1beta1', 'cluster.x-k8s.io/v1beta2': 'v1alpha7' | V1BETA2 v1alpha7",
        "Namespaced | 'cluster.x-k8s.io/v1beta1': 'v1beta1', 'cluster.x-k8s.io/v1beta2': 'v1' | V1BETA1 v1beta1",
        "Namespaced | 'cluster.x-k8s.io/v1alpha4': 'v1beta1' | none",
        "Cluster    | 'cluster.x-k8s.io/v1beta1': 'v1beta1' | none"
      })
  void theLabelsChooseTheNewestServedContract(String scope, String labels, String chosen) {
    String crd =
        """
        {'metadata': {'labels': {%s}}, 'spec': {'scope': '%s', 'versions': [
          {'name': 'v1alpha7', 'served': true}, {'name': 'v1beta1', 'served': true}, {'name': 'v1', 'served': false}]}}\
        """;

    assertThat(
            Definition.of(Scene.json(crd.formatted(labels, scope)))
                .map(found -> found.contract() + " " + found.version())
                .orElse("none"))
        .isEqualTo(chosen);
  }

  private void publishStage(String uid, DeletionStage stage) {
    scene.cluster.publish(
        ClusterObserved.newBuilder()
            .setMeta(Scene.meta("Cluster", "demo").setUid(uid).build())
            .setDeletionStage(stage)
            .build());
  }
}

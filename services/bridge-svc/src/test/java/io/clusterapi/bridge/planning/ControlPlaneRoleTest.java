package io.clusterapi.bridge.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.Reference;
import io.clusterapi.events.ReplicaCounts;
import io.clusterapi.model.Groups;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControlPlaneRoleTest {
  private final Scene scene = new Scene(new ControlPlaneRole());

  @BeforeEach
  void referToControlPlane() {
    scene.cluster.publish(
        Scene.desiredCluster()
            .setControlPlaneRef(new Reference(Groups.CONTROL_PLANE, "ToyControlPlane", "cp"))
            .build());
  }

  private ControlPlaneObserved observed() {
    return scene.cluster.view(ControlPlaneObserved.class).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "V1BETA1 | 'initialized': true, 'version': 'v1.33.0', 'updatedReplicas': 1",
        "V1BETA2 | 'initialization': {'controlPlaneInitialized': true}, 'versions': [{'version': 'v1.33.0'}], 'upToDateReplicas': 1, 'availableReplicas': 3"
      })
  void bothContractsGiveTheSameRecords(Contract contract, String status) {
    scene.put(
        "ToyControlPlane cp",
        contract,
        """
        {'metadata': {'uid': 'uid-cp'}, 'spec': {'replicas': 3, 'version': 'v1.34.0'},
         'status': {'replicas': 4, 'readyReplicas': 3, %s}}\
        """
            .formatted(status));

    assertThat(scene.plan()).extracting(HostWrite::action).containsExactly(HostWrite.Action.OWN);
    assertThat(observed().getInitialized()).isTrue();
    assertThat(observed().getVersion()).isEqualTo("v1.33.0");
    assertThat(observed().getCounts()).isEqualTo(new ReplicaCounts(3, 4, 3, 3, 1));
    assertThat(observed().getConditions())
        .extracting(Condition::getMessage)
        .containsExactly("1 of 4 replicas are up to date");
    assertThat(scene.cluster.view(ControlPlaneDesired.class).orElseThrow().getVersion())
        .isEqualTo("v1.34.0");
  }

  @Test
  void theKubeconfigIsNamedOnceTheObjectExists() {
    scene.plan();
    assertThat(observed().getKubeconfigSecret()).isEmpty();

    scene.put("ToyControlPlane cp", Contract.V1BETA1, "{'metadata': {'uid': 'uid-cp'}}");
    scene.plan();
    assertThat(observed().getInitialized()).isFalse();
    assertThat(observed().getKubeconfigSecret()).isEqualTo("demo-kubeconfig");
  }

  @Test
  void theControlPlaneIsDeletedAfterTheWorkersAndThenItsRecordsGo() {
    scene.put(
        "ToyControlPlane cp",
        Contract.V1BETA2,
        """
        {'metadata': {'labels': {'cluster.x-k8s.io/cluster-name': 'demo'}, 'ownerReferences': [
          {'apiVersion': 'cluster.x-k8s.io/v1beta2', 'kind': 'Cluster', 'name': 'demo', 'uid': 'uid-demo', 'controller': true}]}}\
        """);
    publishStage(DeletionStage.WORKERS);
    assertThat(scene.plan()).isEmpty();
    publishStage(DeletionStage.CONTROL_PLANE);
    assertThat(scene.plan()).extracting(HostWrite::action).containsExactly(HostWrite.Action.DELETE);

    scene.host.clear();
    scene.finishWrites();
    scene.plan();
    assertThat(scene.cluster.view(ControlPlaneObserved.class)).isEmpty();
    assertThat(scene.cluster.view(ControlPlaneDesired.class)).isEmpty();
  }

  private void publishStage(DeletionStage stage) {
    scene.cluster.publish(
        ClusterObserved.newBuilder()
            .setMeta(Scene.meta("Cluster", "demo").build())
            .setDeletionStage(stage)
            .build());
  }
}

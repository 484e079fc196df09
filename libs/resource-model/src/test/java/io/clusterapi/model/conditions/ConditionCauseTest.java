package io.clusterapi.model.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.ConditionCause.Code;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterStatus;
import io.clusterapi.model.schema.UnknownFields;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ConditionCauseTest {
  private static final String TYPE = "Available";

  @ParameterizedTest
  @EnumSource(Code.class)
  void aCauseIsStoredAndReadWhateverTheMessageSays(Code code) {
    ConditionCause cause = new ConditionCause(code, "x", "Reworded");
    ObjectNode stored = store(cause.addTo(condition("* Reworded\n* More")));

    assertThat(ConditionCause.findAll(stored, code)).containsExactly(cause);
    assertThat(
            ConditionCause.find(
                Mapper.fromTree(stored, Cluster.class).getStatus().conditions, TYPE, code))
        .contains(cause);
    assertThat(ConditionCause.findAll(store(condition("Reworded")), code)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          CloudResourceFailed | subnet-a | `` | subnet-a: the range overlaps (NetcfgInvalidSubnet)
          ClusterFailed | c1 | `` | Cluster c1: no such kind
          ControlPlaneLost | `` | `` | The hosts of all control-plane Machines are gone
          ControlPlaneLost | etcd | `` | The hosts of all control-plane Machines are gone, and etcd
          CredentialsRotated | `` | `` | * A CredentialRotation has changed the credentials
          Downgrade | `` | v2 has joined, and etcd has no way back | * v2 has joined, and etcd has no way back. Set v2
          FieldRejected | spec.location | `` | spec.location: expected westeurope
          GeneratingCertificates | `` | `` | Generating c1-ca, c1-etcd
          HoldOverridden | `` | `` | Certificates expire soon, so these Machines are replaced
          HookBlocking | BeforeClusterCreate | `` | BeforeClusterCreate: the extension h.b is blocking
          KubeletVersionDiffers | `` | `` | * Node.status.nodeInfo.kubeletVersion v1, v2 required
          PreflightFailed | `` | `` | Scaling up from 0 to 3 replicas is blocked because:
          PreflightFailed | `` | `` | * Updates in place wait: the control plane is upgrading
          ServerCertificateExpired | `` | `` | TLS failed: the server's certificate has expired
          SnapshotPending | `` | spec.beforeUpgrade of EtcdSnapshotSchedule s waits | * spec.beforeUpgrade of EtcdSnapshotSchedule s waits
          VersionPending | `` | `` | Waiting until KubeadmControlPlane kcp has spec.version v1
          """)
  void theMessagesOfOlderReleasesHaveTheirCauses(
      Code code, String subject, String line, String message) {
    assertThat(ConditionCause.findAll(store(condition(message)), code))
        .containsExactly(new ConditionCause(code, subject, line));
  }

  @Test
  void aDeclaredCauseOverridesTheMessage() {
    ObjectNode stored = store(ConditionCause.of(Code.Downgrade).addTo(condition("Generating x")));

    assertThat(ConditionCause.findAll(stored, Code.GeneratingCertificates)).isEmpty();
  }

  /** Release 0.7 has the same type for conditions, and carries only fields that it cannot read. */
  @Test
  void aPlannerThatRewritesAConditionDropsItsCause() {
    ObjectNode stored = store(ConditionCause.of(Code.Downgrade).addTo(condition("Old")));
    JsonNode next = store(condition("New"));

    UnknownFields.keep(stored, () -> Mapper.toTree(Mapper.fromTree(stored, Cluster.class)), next);

    assertThat(next.findValues(ConditionCause.FIELD)).isEmpty();
  }

  private static Condition condition(String message) {
    return Conditions.of(TYPE, false, "NotAvailable", message);
  }

  private static ObjectNode store(Condition condition) {
    Cluster cluster = new Cluster();
    cluster.setStatus(new ClusterStatus());
    cluster.getStatus().conditions = Conditions.set(List.of(), condition, 1L, Instant.EPOCH);
    return Mapper.toTree(cluster);
  }
}

package io.clusterapi.gateway.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.OperationKinds;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationRightsTest {
  private static final User USER = new User("kim", "", List.of());
  private static final String KEYS =
      "get secrets web-ca,get secrets web-etcd,get secrets web-proxy,get secrets web-sa";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SnapshotStore | get secrets",
        "EtcdSnapshotSchedule | get secrets",
        "EtcdSnapshot | " + KEYS,
        "EtcdRestore | delete kubeadmcontrolplanes,delete machines," + KEYS,
        "CredentialRotation | patch clusters web,update secrets web-ca,update secrets web-etcd,update secrets web-proxy,update secrets web-sa",
        "RolloutPolicy | patch clusters",
        "MaintenanceWindow | patch clusters",
        "WorkloadCheck | patch clusters,get secrets",
        "UpgradeCheck | patch clusters web",
        "DeletionRequest | delete clusters web"
      })
  void aWriterNeedsEachOfTheseRightsAndNoOther(String kind, String rights) {
    List<String> all = List.of(rights.split(","));

    assertThat(refusal(all, order(kind, "web"), null)).isEmpty();
    for (String missing : all) {
      List<String> others = all.stream().filter(right -> !right.equals(missing)).toList();
      assertThat(refusal(others, order(kind, "web"), null)).contains(missing.split(" "));
    }
  }

  @Test
  void rightsOnOneClusterDoNotReachAnother() {
    List<String> rights = List.of((KEYS + ",delete clusters web").split(","));

    assertThat(refusal(rights, order("EtcdSnapshot", "shop"), null)).endsWith("for shop-ca");
    assertThat(refusal(rights, order("DeletionRequest", "shop"), null)).endsWith("for shop");
    assertThat(refusal(rights, order("SnapshotStore", "web"), null))
        .endsWith("for all objects of that kind");
  }

  @Test
  void theKeysOfALostClusterGoOnlyToThoseWhoCanReadTheStoresKey() {
    String destroy = "delete kubeadmcontrolplanes,delete machines,";
    ObjectNode recovery = order("EtcdRestore", "web");
    recovery.withObject("/spec").put("originalClusterUID", "u0");

    assertThat(refusal(List.of((destroy + KEYS).split(",")), recovery, null))
        .endsWith("for all objects of that kind");
    assertThat(refusal(List.of((destroy + "get secrets").split(",")), recovery, null)).isEmpty();
  }

  @Test
  void aLabelNeedsNoRightButTheStatusDoes() {
    ObjectNode old = order("DeletionRequest", "web");
    ObjectNode changed = old.deepCopy();

    changed.withObject("/metadata/labels").put("a", "b");
    assertThat(refusal(List.of(), changed, old)).isEmpty();
    changed.withObject("/status").put("deleteAt", "2020-01-01T00:00:00Z");
    assertThat(refusal(List.of(), changed, old)).contains("cannot delete");
  }

  @ParameterizedTest
  @CsvSource({
    "EtcdSnapshot, labels, operations.clusterapi.io/schedule",
    "EtcdSnapshot, annotations, operations.clusterapi.io/before-upgrade",
    "EtcdSnapshotSchedule, annotations, cluster.x-k8s.io/paused",
    "SnapshotStore, labels, cluster.x-k8s.io/cluster-name",
    "RolloutPolicy, annotations, approve.operations.clusterapi.io/prod",
    "RolloutPolicy, annotations, operations.clusterapi.io/paused",
    "RolloutPolicy, annotations, operations.clusterapi.io/skip",
    "RolloutPolicy, annotations, operations.clusterapi.io/release-now",
    "RolloutPolicy, annotations, operations.clusterapi.io/allowed-namespaces",
    "DeletionRequest, annotations, operations.clusterapi.io/held",
    "EtcdRestore, annotations, cluster.x-k8s.io/paused"
  })
  void metadataThatGivesAnOrderNeedsTheRightsOfTheSpec(String kind, String part, String key) {
    ObjectNode plain = order(kind, "web");
    if (OperationKinds.isShared(kind)) {
      plain.putObject("spec");
    }
    ObjectNode marked = plain.deepCopy();
    marked.withObject("/metadata/" + part).put(key, "x");

    assertThat(refusal(List.of(), marked, plain)).contains(key, "cannot");
    assertThat(refusal(List.of(), plain, marked)).contains(key, "cannot");
    assertThat(refusal(List.of(), marked, marked)).isEmpty();
  }

  @Test
  void theFinalizerThatKeepsARunningRotationNeedsThemToo() {
    ObjectNode plain = order("CredentialRotation", "web");
    ObjectNode running = plain.deepCopy();
    running.withArray("/metadata/finalizers").add("operations.clusterapi.io/rotation");

    assertThat(refusal(List.of(), plain, running)).contains("metadata.finalizers", "cannot");
  }

  @Test
  void everyKindOfTheGroupHasItsRow() {
    assertThat(Kinds.all().stream().map(Kind::kind).filter(OperationKinds::contains))
        .isNotEmpty()
        .filteredOn(kind -> !kind.equals("AccessGrant"))
        .as("AccessRights reviews the grants")
        .noneMatch(kind -> refusal(List.of(), order(kind, "web"), null).isEmpty());
  }

  private static ObjectNode order(String kind, String cluster) {
    ObjectNode object = ReferenceRightsTest.empty(Kinds.findByArgument(kind).orElseThrow());
    object.putObject("spec").put("clusterName", cluster);
    return object;
  }

  private static String refusal(List<String> granted, ObjectNode object, ObjectNode old) {
    OperationRights rights =
        new OperationRights((_, right) ->
            Future.succeededFuture(
                right.namespace().equals("team")
                    && granted.contains(
                        String.join(" ", right.verb(), right.resource(), right.name()).strip())));
    Kind kind = Kinds.findByArgument(object.path("kind").asText()).orElseThrow();
    return ReferenceRightsTest.refusal(rights, USER, kind, object, old);
  }
}

package io.clusterapi.e2e;

import static io.clusterapi.e2e.ReleasedStore.CORE;
import static io.clusterapi.e2e.ReleasedStore.eventually;
import static io.clusterapi.e2e.ReleasedStore.hasCondition;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.model.operations.Protection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;

/** What each cluster in the store of release 0.4 is in the middle of. Its README has the list. */
final class UnfinishedWork {
  /** The next day, the cluster {@code maas} is due for deletion. */
  static final LocalDate LAST_DAY = LocalDate.of(2027, 11, 26);

  private static final String OPERATIONS = "operations.clusterapi.io/v1alpha1";
  private static final String NAMESPACE = "default";
  private static final String ROTATION = "vsphere-20261229-110416";
  private static final String REQUEST = "maas-b43e2ca6";
  private static final String UPGRADE = "v1.35.3";

  private final ReleasedStore store;
  private final ApiClient api;

  UnfinishedWork(ReleasedStore store, ApiClient api) {
    this.store = store;
    this.api = api;
  }

  /** Checks that all of it rests where the release left it. */
  void assertKept(Path folder) throws IOException {
    assertSnapshotsOpen(folder);

    assertThat(store.clusterctl(5, "rollout status")).contains("shop");
    assertThat(listVersions("shop")).hasSize(2).doesNotContain(UPGRADE);

    JsonNode rotation = read("CredentialRotation", ROTATION).path("status");
    assertThat(rotation.path("phase").asText()).isEqualTo("Trust");
    assertThat(rotation.path("step").asText()).isEqualTo("Done");

    assertThat(read("DeletionRequest", REQUEST).at("/status/deleteAt").asText())
        .isEqualTo("2027-11-27T19:05:05Z");

    assertThatThrownBy(() -> api.delete(CORE, "Cluster", NAMESPACE, "azure"))
        .hasMessageContaining(Protection.ANNOTATION);
  }

  private void assertSnapshotsOpen(Path folder) throws IOException {
    Path keys = Files.writeString(folder.resolve("keys"), readSecret("snapshot-keys", "keys"));
    for (String name : List.of("demo-20261229-1103-rbjgtnkx", "demo-20261229-110358")) {
      ObjectNode snapshot = read("EtcdSnapshot", name);
      assertThat(hasCondition(snapshot, "Ready", "True")).as("%s", snapshot).isTrue();
      Path sealed =
          store.snapshots().resolve("nightly").resolve(snapshot.at("/status/path").asText());
      Path plain = folder.resolve(name);
      store.clusterctl(0, "snapshot decrypt %s --keys %s -o %s".formatted(sealed, keys, plain));
      assertThat(plain).hasDigest("SHA-256", snapshot.at("/status/sha256").asText());
    }
  }

  /** Brings all of it to an end, so that each cluster may be deleted. */
  void finish() {
    store.clusterctl(0, "snapshot take shop");
    store.clusterctl(0, "rollout approve fleet canary");
    endRotation();
    eventually(() -> listVersions("shop").equals(List.of(UPGRADE, UPGRADE)));

    assertThat(store.clusterctl(0, "delete cluster maas --cancel")).contains("is called off");
    eventually(() -> api.get(OPERATIONS, "DeletionRequest", NAMESPACE, REQUEST).isEmpty());

    ObjectNode unprotected = JsonNodeFactory.instance.objectNode();
    unprotected.withObject("/metadata/annotations").putNull(Protection.ANNOTATION);
    api.patch(CORE, "Cluster", NAMESPACE, "azure", unprotected);
  }

  /** The seed chooses between finishing and undoing. */
  private void endRotation() {
    boolean undo = Settings.random("rotation").nextBoolean();
    String oldKey = readSecret("vsphere-ca", "tls.key");
    for (String goal : undo ? List.of("undo") : List.of("switch", "retire")) {
      store.clusterctl(
          0,
          "rotate cluster vsphere --to %s --timeout %d"
              .formatted(goal, Settings.patience().toSeconds()));
    }
    assertThat(read("CredentialRotation", ROTATION).at("/status/phase").asText())
        .isEqualTo(undo ? "Undone" : "Completed");
    assertThat(readSecret("vsphere-ca", "tls.crt")).containsOnlyOnce("BEGIN CERTIFICATE");
    assertThat(readSecret("vsphere-ca", "tls.key").equals(oldKey))
        .as("has the old key")
        .isEqualTo(undo);
  }

  /** The versions that the Nodes of a cluster's Machines report. */
  private List<String> listVersions(String cluster) {
    return api
        .list(CORE, "Machine", NAMESPACE, "cluster.x-k8s.io/cluster-name=" + cluster)
        .items()
        .stream()
        .map(machine -> machine.at("/status/nodeInfo/kubeletVersion").asText())
        .toList();
  }

  private ObjectNode read(String kind, String name) {
    return api.get(OPERATIONS, kind, NAMESPACE, name).orElseThrow();
  }

  private String readSecret(String name, String key) {
    JsonNode data = api.get("v1", "Secret", NAMESPACE, name).orElseThrow().path("data");
    return new String(Base64.getDecoder().decode(data.path(key).asText()), UTF_8);
  }
}

package io.clusterapi.controlplane.operation.restore;

import static io.clusterapi.controlplane.pki.CertificatePurpose.CLUSTER_CA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.controlplane.operation.cluster.OwnSecrets;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.storage.FolderStore;
import io.clusterapi.controlplane.storage.SnapshotArchive;
import io.clusterapi.controlplane.storage.SnapshotManifest;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which keys a restore gives to a cluster, also to one that takes the place of a lost one. */
class SnapshotKeysTest {
  private static final Credentials OLD = key("old");
  private static final Credentials NEW = key("new");
  private static final Credentials GENERATED = key("generated");

  private final ObjectNode request = Mapper.json().createObjectNode();
  private final Map<String, Credentials> living = new HashMap<>();
  private SnapshotArchive archive;

  @BeforeEach
  void openTheStore(@TempDir Path folder) throws IOException {
    archive =
        new SnapshotArchive(
            new FolderStore(folder),
            "default",
            SealKeys.parse(Base64.getEncoder().encodeToString(new byte[32])));
    request.put("namespace", "default").put("cluster", "c1").putObject("owner").put("uid", "kcp");
    request.set("controlPlane", request.deepCopy());
    request.put("id", "1").put("clusterUID", "successor").put("declaredAt", "2026-01-01T05:00:00Z");
  }

  @Test
  void aRetiredKeyReturnsOnlyWithConsent() throws IOException {
    rotate();
    SnapshotKeys keys = withLostSecret(OLD.alsoTrusting(NEW));

    assertThatThrownBy(keys::check)
        .hasMessageContainingAll("c1-ca", "retired", "spec.allowRetiredKeys");

    request.put("allowRetiredKeys", true);
    assertThat(read(keys.check())).containsExactly(OLD.alsoTrusting(NEW));
  }

  @Test
  void aSnapshotFromTheMiddleOfARotationBringsNoRetiredTrustBack() throws IOException {
    rotate();

    assertThat(read(withLostSecret(NEW.alsoTrusting(OLD)).check())).containsExactly(NEW);
  }

  @Test
  void aSuccessorGetsTheOriginalsLastKeysOnlyAfterTheCheck() throws IOException {
    store(1, "original", "data", OLD, "old:6443");
    store(2, "original", "data", NEW, "old:6443");
    store(3, "namesake", "other-data", key("other"), "other:6443");
    store(6, "successor", "data", GENERATED, "own:6443");

    assertThat(succeed(GENERATED)).isEmpty();
    request.put("takesKeys", true);
    assertThat(succeed(GENERATED)).containsExactly(NEW);
  }

  @Test
  void aSuccessorKeepsTheKeyToWhichItHasRotated() throws IOException {
    store(1, "original", "data", OLD, "old:6443");
    rotate();
    request.put("takesKeys", true);

    assertThat(succeed(NEW)).isEmpty();
  }

  @Test
  void aSuppliedKeyIsNotReplaced() throws IOException {
    store(1, "original", "data", OLD, "old:6443");
    request.put("originalClusterUID", "original");

    assertThatThrownBy(
            () -> SucceedOriginal.succeed(new Request(request), own(NEW), archive, (_, _) -> false))
        .hasMessageContaining("If you supplied that Secret");
  }

  @Test
  void anEarlierSuccessorThatAnswersCountsAsTheOriginal() throws IOException {
    store(1, "original", "data", OLD, "old:6443");
    store(2, "first-successor", "data", OLD, "first:6443");
    living.put("first:6443", OLD);

    assertThatThrownBy(() -> succeed(GENERATED))
        .hasMessageContaining("still answers at first:6443");
  }

  @Test
  void anOriginalThatStillStoresSnapshotsLivesEvenIfItCannotBeReached() throws IOException {
    store(1, "original", "data", OLD, "old:6443");
    store(6, "original", "data", OLD, "old:6443");

    assertThatThrownBy(() -> succeed(GENERATED))
        .hasMessageContaining("after this Cluster was created");
  }

  @Test
  void theSuccessorsOwnEndpointIsAskedOnlyWhenItsMachinesAreGone() throws IOException {
    store(1, "original", "data", OLD, "own:6443");
    living.put("own:6443", OLD);

    assertThat(succeed(OLD)).isEmpty();
    assertThatThrownBy(() -> succeed(GENERATED)).hasMessageContaining("still answers");
    request.put("takesKeys", true);
    assertThatThrownBy(() -> succeed(OLD)).hasMessageContaining("still answers");
  }

  @Test
  void aSnapshotOfRelease04NeedsTheEndpointFromItsUser() throws IOException {
    store(1, "original", "data", OLD, null);
    assertThatThrownBy(() -> succeed(GENERATED)).hasMessageContaining("spec.originalEndpoint");

    request.put("originalEndpoint", "old:6443");
    assertThat(succeed(GENERATED)).isEmpty();
    living.put("old:6443", OLD);
    assertThatThrownBy(() -> succeed(GENERATED)).hasMessageContaining("still answers");
  }

  @Test
  void theConsentNamesTheSnapshotsCluster() throws IOException {
    SnapshotManifest manifest = store(1, "original", "data", OLD, "old:6443");
    request.put("originalClusterUID", "other");

    assertThatThrownBy(() -> SnapshotFit.check(manifest, new Request(request)))
        .hasMessageContaining("spec.originalClusterUID is a different UID");
  }

  private void rotate() {
    request.putArray("knownSigners").add(OLD.signerId()).add(NEW.signerId());
    request.putObject("signersInUse").putArray("ca").add(NEW.signerId());
  }

  private SnapshotKeys withLostSecret(Credentials saved) throws IOException {
    return new SnapshotKeys(
        new Request(request), ClusterCertificates.none(), store(1, "successor", "data", saved, ""));
  }

  private List<Credentials> succeed(Credentials current) throws IOException {
    request.put("originalClusterUID", "original").putArray("replaceable").add("ca");
    return read(
        SucceedOriginal.succeed(
                new Request(request),
                own(current),
                archive,
                (endpoint, authority) -> authority.equals(living.get(endpoint)))
            .writes());
  }

  private OwnSecrets.Access own(Credentials current) {
    Secret kubeconfig =
        ClusterSecrets.kubeconfig(
            new Request(request).scope(), "clusters: [{cluster: {server: 'https://own:6443'}}]");
    return new OwnSecrets.Access(
        Optional.of(kubeconfig), new ClusterCertificates(Map.of(CLUSTER_CA, current)));
  }

  private SnapshotManifest store(
      int hour, String cluster, String data, Credentials key, String endpoint) throws IOException {
    var source =
        new SnapshotManifest.Source(
            cluster,
            data,
            "v1.35.0",
            "3.6.4",
            7,
            "2026-01-01T0%d:00:00Z".formatted(hour),
            Map.of(CLUSTER_CA, key),
            Set.of(),
            endpoint);
    return archive.write(
        "c1", Integer.toString(hour), source, new ByteArrayInputStream(new byte[544]));
  }

  private static List<Credentials> read(List<HasMetadata> secrets) {
    return secrets.stream().map(secret -> ClusterSecrets.read((Secret) secret)).toList();
  }

  private static Credentials key(String name) {
    return new Credentials(
        "-----BEGIN CERTIFICATE-----\n" + name + "\n-----END CERTIFICATE-----\n", name + " key");
  }
}

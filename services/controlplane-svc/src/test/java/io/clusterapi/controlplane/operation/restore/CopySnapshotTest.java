package io.clusterapi.controlplane.operation.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.sealed.SealException;
import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.storage.FolderStore;
import io.clusterapi.controlplane.storage.SnapshotArchive;
import io.clusterapi.controlplane.storage.SnapshotManifest;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.Secret;
import io.vertx.core.Vertx;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which snapshots a restore takes from a folder, and which Secrets come of it. */
class CopySnapshotTest {
  private static final Credentials CA = new Credentials("ca crt", "ca key");
  private static final Credentials SA = new Credentials("sa pub", "sa key");

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final ObjectNode request = Mapper.json().createObjectNode();
  private Optional<URI> url = Optional.of(URI.create("http://127.0.0.1:0/"));
  private SnapshotArchive archive;

  @BeforeEach
  void takeASnapshot() throws Exception {
    archive = archiveOf("default");
    write(Set.of());
    request.put("namespace", "default").put("cluster", "c1").putObject("owner").put("uid", "kcp");
    request.set("controlPlane", request.deepCopy());
    request
        .put("store", "main")
        .put("id", "noon")
        .put("clusterUID", "uid")
        .put("version", "v1.35.0")
        .putObject("owner")
        .put("uid", "r");
  }

  private void write(Set<String> alarms) throws Exception {
    var source =
        new SnapshotManifest.Source(
            "uid",
            "system",
            "v1.34.3",
            "3.6.4",
            7,
            "2026-01-01T00:00:00Z",
            Map.of(CertificatePurpose.CLUSTER_CA, CA, CertificatePurpose.SERVICE_ACCOUNT, SA),
            alarms);
    archive.write("c1", "noon", source, new ByteArrayInputStream(new byte[544]));
  }

  @AfterEach
  void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void onlyALostAuthorityComesBackAndTheCopyIsEncrypted() throws Exception {
    OperationResult result = copy(new Credentials("renewed", CA.key()));

    assertThat(result.writes())
        .extracting(secret ->
            secret.getMetadata().getName()
                + " of "
                + secret.getMetadata().getOwnerReferences().getFirst().getUid())
        .containsExactly("restore-r of r", "c1-sa of kcp");
    assertThat(ClusterSecrets.read((Secret) result.writes().get(1))).isEqualTo(SA);
    assertThat(Files.readAllBytes(copyFile())).hasSize(544).isNotEqualTo(new byte[544]);
  }

  @ParameterizedTest
  @CsvSource({
    "clusterUID, other, another Cluster",
    "version, v1.33.9, minor version",
    "version, v1.36.0, minor version"
  })
  void aSnapshotThatDoesNotFitIsRefused(String field, String value, String message) {
    request.put(field, value);
    assertRefused(CA, message);
  }

  @Test
  void aSnapshotWithAnAlarmIsRefused() throws Exception {
    write(Set.of("NOSPACE"));
    assertRefused(CA, "alarm");
  }

  @Test
  void otherAuthoritiesAreRefused() {
    assertRefused(new Credentials("other crt", "other key"), "Secret c1-ca");
  }

  @Test
  void theClusterOfThePlaneItselfIsRefused() throws Exception {
    Files.writeString(folder.resolve("host.crt"), CA.certificate());
    assertRefused(CA, "another management plane");
  }

  @Test
  void aFolderThatNobodyServesIsRefused() {
    url = Optional.empty();
    assertRefused(CA, "capi.restore.url");
  }

  @Test
  void anotherTenantFindsNothingEvenWithTheSameFolderAndKey() throws Exception {
    archive = archiveOf("neighbour");
    assertThatThrownBy(() -> copy(CA)).isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void aDamagedSnapshotLeavesNoCopy() throws Exception {
    Path file = folder.resolve(archive.path("c1", "noon"));
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 1));

    assertThatThrownBy(() -> copy(CA)).isInstanceOf(SealException.class);
    assertThat(copyFile()).doesNotExist();
  }

  private void assertRefused(Credentials existing, String message) {
    assertThatThrownBy(() -> copy(existing))
        .hasMessageContaining(message)
        .extracting("kind")
        .isEqualTo(OperationFailure.Kind.TERMINAL);
    assertThat(copyFile()).doesNotExist();
  }

  private Path copyFile() {
    return folder.resolve("default/_temporary/restore-r");
  }

  private SnapshotArchive archiveOf(String namespace) throws Exception {
    return new SnapshotArchive(
        new FolderStore(folder),
        namespace,
        SealKeys.parse(Base64.getEncoder().encodeToString(new byte[32])));
  }

  private OperationResult copy(Credentials existing) throws Exception {
    return new CopySnapshot(
            null,
            null,
            new CopyDownloads(null, vertx, url, Optional.empty()),
            Clock.systemUTC(),
            folder.resolve("host.crt"))
        .copy(
            new Request(request),
            new ClusterCertificates(Map.of(CertificatePurpose.CLUSTER_CA, existing)),
            archive);
  }
}

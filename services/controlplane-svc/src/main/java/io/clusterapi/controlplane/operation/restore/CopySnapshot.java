package io.clusterapi.controlplane.operation.restore;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.bootstrap.SnapshotCopy;
import io.clusterapi.controlplane.operation.cluster.OwnSecrets;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.operation.snapshot.SnapshotStores;
import io.clusterapi.controlplane.operation.snapshot.TransferPlaces;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.state.RestoreMemory;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.controlplane.storage.SnapshotArchive;
import io.clusterapi.controlplane.storage.SnapshotManifest;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.CipherOutputStream;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Checks a snapshot and copies it under a key of its own, so that the node gets neither the store's
 * credentials nor its keys. Authorities whose Secrets are lost come back with the result.
 */
@ApplicationScoped
class CopySnapshot implements OperationHandler {
  private final SnapshotStores stores;
  private final OwnSecrets secrets;
  private final CopyDownloads downloads;
  private final Clock clock;
  private final TransferPlaces places;
  private final Path hostAuthority;

  CopySnapshot(
      SnapshotStores stores,
      OwnSecrets secrets,
      CopyDownloads downloads,
      Clock clock,
      @ConfigProperty(name = "capi.restore.host-ca-file", defaultValue = "/etc/capi/host/ca.crt")
          Path hostAuthority) {
    this.stores = stores;
    this.secrets = secrets;
    this.downloads = downloads;
    this.clock = clock;
    this.places = TransferPlaces.forRestores(clock);
    this.hostAuthority = hostAuthority;
  }

  @Override
  public String type() {
    return Restores.COPY;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    Request request = Request.of(attempt);
    return places.run(request.namespace(), () -> copy(request));
  }

  private Uni<OperationResult> copy(Request request) {
    return secrets
        .certificates(request.namespace(), request.cluster())
        .onFailure(PkiException.class)
        .transform(e ->
            OperationFailure.terminal(
                "CertificatesUnusable",
                e.getMessage() + "; delete the Secret so that it is restored from the snapshot"))
        .flatMap(existing ->
            stores.with(
                request.namespace(),
                request.text("store"),
                archive -> copy(request, existing, archive)));
  }

  OperationResult copy(Request request, ClusterCertificates existing, SnapshotArchive archive)
      throws IOException {
    SnapshotManifest manifest = archive.manifest(request.cluster(), request.text("id"));
    SnapshotManifest.Source source = manifest.source();
    SnapshotFit.check(manifest, request);
    // The keys of a lost Cluster come from its newest snapshot, which SucceedOriginal reads.
    List<HasMetadata> made =
        new ArrayList<>(
            SnapshotFit.isRecovery(request)
                ? List.of()
                : new SnapshotKeys(request, existing, manifest).check());
    refuseOwnHost(new ClusterCertificates(source.authorities()).with(existing));

    String name = Restores.copyName(request.scope().owner().getUid());
    Instant now = clock.instant();
    String url =
        archive
            .presignTemporary(name, now, Restores.COPY_LIFE)
            .map(URI::toString)
            .orElseGet(() -> downloads.url(request.namespace(), request.text("store"), name));
    byte[] key = new byte[32];
    new SecureRandom().nextBytes(key);
    archive.putTemporary(
        name,
        stored -> {
          try (OutputStream plain = new CipherOutputStream(stored, cipher(key))) {
            archive.read(manifest, plain);
          }
        });

    SnapshotCopy copy = new SnapshotCopy(url, HexFormat.of().formatHex(key), manifest.sha256());
    made.addFirst(ClusterSecrets.ofValue(request.scope(), name, copy.text()));
    var facts =
        new RestoreMemory.Copy(now.toEpochMilli(), source.revision(), source.kubeSystemUID());
    return new OperationResult(Mapper.json().writeValueAsString(facts), made);
  }

  /** This service might end with the old Machines, and nobody would create the new one. */
  private void refuseOwnHost(ClusterCertificates certificates) throws IOException {
    String authority = certificates.get(CertificatePurpose.CLUSTER_CA).orElseThrow().certificate();
    if (Files.exists(hostAuthority)
        && Files.readString(hostAuthority).contains(authority.strip())) {
      throw OperationFailure.terminal(
          "ManagesItself",
          "spec.clusterName: this management plane runs in the Cluster that you want to restore;"
              + " move the Cluster to another management plane first");
    }
  }

  /** The node has only {@code openssl enc}, which lacks GCM. It checks the hash instead. */
  private static Cipher cipher(byte[] key) {
    try {
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(
          Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(new byte[16]));
      return cipher;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime lacks AES in counter mode", e);
    }
  }
}

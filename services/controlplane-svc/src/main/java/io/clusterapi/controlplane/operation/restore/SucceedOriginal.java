package io.clusterapi.controlplane.operation.restore;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.certificates.sealed.SealException;
import io.clusterapi.controlplane.operation.cluster.Keys;
import io.clusterapi.controlplane.operation.cluster.OwnSecrets;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.operation.snapshot.SnapshotStores;
import io.clusterapi.controlplane.pki.AdminKubeconfig;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.pki.KeyAlgorithm;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.controlplane.storage.SnapshotArchive;
import io.clusterapi.controlplane.storage.SnapshotManifest;
import io.clusterapi.loop.credential.KubeconfigProxy;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.workload.api.WorkloadException;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Proves that a lost Cluster is gone, and gives its keys to the Cluster that takes its place.
 *
 * <p>A store's files are sealed with their namespace and their Cluster's name. So the original had
 * this Cluster's name, and cannot exist in this plane. It may live under another plane, or under
 * none. Its endpoint and its newest snapshot tell.
 */
@ApplicationScoped
class SucceedOriginal implements OperationHandler {
  /** A published endpoint is not in the certificate, but kubeadm's own name is. */
  private static final List<String> SERVER_NAMES = List.of("", "kubernetes");

  private final SnapshotStores stores;
  private final OwnSecrets secrets;
  private final WorkloadVisits workload;
  private final Keys keys;
  private final Clock clock;

  /** Asks whether an API server with this authority answers at {@code HOST:PORT}. */
  interface Probe {
    boolean answers(String endpoint, Credentials authority);
  }

  SucceedOriginal(
      SnapshotStores stores, OwnSecrets secrets, WorkloadVisits workload, Keys keys, Clock clock) {
    this.stores = stores;
    this.secrets = secrets;
    this.workload = workload;
    this.keys = keys;
    this.clock = clock;
  }

  @Override
  public String type() {
    return Restores.SUCCEED_ORIGINAL;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    Request request = Request.of(attempt);
    return secrets
        .access(request.namespace(), request.cluster())
        .flatMap(own ->
            stores.with(
                request.namespace(),
                request.text("store"),
                archive ->
                    succeed(
                        request,
                        own,
                        archive,
                        (endpoint, authority) -> answers(request, own, endpoint, authority))))
        .onFailure(PkiException.class)
        .transform(e -> OperationFailure.terminal("CertificatesUnusable", e.getMessage()))
        .onFailure(WorkloadException.class)
        .transform(e -> OperationFailure.transientProblem(e.problem().name(), e.getMessage(), e));
  }

  static OperationResult succeed(
      Request request, OwnSecrets.Access own, SnapshotArchive archive, Probe probe)
      throws IOException {
    SnapshotManifest newest = findNewest(request, archive);
    SnapshotManifest.Source source = newest.source();
    boolean takesKeys = request.json().path("takesKeys").asBoolean();
    Credentials authority = source.authorities().get(CertificatePurpose.CLUSTER_CA);
    for (String endpoint : listEndpoints(request, source)) {
      if ((takesKeys || !isOwn(endpoint, authority, own)) && probe.answers(endpoint, authority)) {
        String message =
            ("spec.originalClusterUID: an API server with the original Cluster's CA still answers at"
                    + " %s; shut down the original Cluster's instances and its management plane")
                .formatted(endpoint);
        throw takesKeys
            ? OperationFailure.transientProblem("OriginalAlive", message, null)
            : OperationFailure.terminal("OriginalAlive", message);
      }
    }
    if (Instant.parse(source.takenAt()).isAfter(Instant.parse(request.text("declaredAt")))) {
      throw OperationFailure.terminal(
          "OriginalAlive",
          ("spec.originalClusterUID: the original Cluster may still be running, because a snapshot"
                  + " of it was stored at %s, after this Cluster was created; shut down the original"
                  + " Cluster's instances and its management plane, then delete this Cluster and create it again")
              .formatted(source.takenAt()));
    }
    SnapshotKeys saved = new SnapshotKeys(request, own.certificates(), newest);
    return new OperationResult("{}", takesKeys ? saved.replaceGenerated() : saved.check());
  }

  /**
   * The newest snapshot of the same data, by the original or by an earlier successor. It has the
   * last endpoint, and no key that a rotation has retired before it.
   */
  private static SnapshotManifest findNewest(Request request, SnapshotArchive archive)
      throws IOException {
    SnapshotManifest named = archive.manifest(request.cluster(), request.text("id"));
    List<String> ids = archive.ids(request.cluster());
    for (int i = ids.size() - 1; i >= 0 && ids.get(i).compareTo(named.id()) > 0; i--) {
      Optional<SnapshotManifest> newer =
          findReadable(archive, request.cluster(), ids.get(i))
              .filter(
                  found -> found.source().kubeSystemUID().equals(named.source().kubeSystemUID()))
              .filter(found -> !found.source().clusterUID().equals(request.text("clusterUID")));
      if (newer.isPresent()) {
        return newer.get();
      }
    }
    return named;
  }

  /** A damaged or expired snapshot must not block the way back to an older one. */
  private static Optional<SnapshotManifest> findReadable(
      SnapshotArchive archive, String cluster, String id) throws IOException {
    try {
      return Optional.of(archive.manifest(cluster, id));
    } catch (SealException | NoSuchFileException _) {
      return Optional.empty();
    }
  }

  private static List<String> listEndpoints(Request request, SnapshotManifest.Source source) {
    List<String> endpoints =
        Stream.of(source.endpoint(), request.text("originalEndpoint"))
            .filter(endpoint -> !endpoint.isEmpty())
            .distinct()
            .toList();
    if (endpoints.isEmpty()) {
      throw OperationFailure.terminal(
          "OriginalEndpointUnknown",
          "spec.originalEndpoint: the snapshot does not record the original Cluster's endpoint,"
              + " which is needed to verify that the original Cluster is down; specify the endpoint"
              + " (--original-endpoint HOST:PORT)");
    }
    return endpoints;
  }

  /**
   * The Cluster may have the original's endpoint and authority. It is asked once its Machines are
   * gone.
   */
  private static boolean isOwn(String endpoint, Credentials authority, OwnSecrets.Access own) {
    return own.certificates()
            .get(CertificatePurpose.CLUSTER_CA)
            .filter(current -> SnapshotKeys.isSame(current, authority))
            .isPresent()
        && own.kubeconfig()
            .map(secret -> AdminKubeconfig.readServer(ClusterSecrets.readValue(secret)))
            .equals(Optional.of("https://" + endpoint));
  }

  /** The original may live behind the same proxy as its successor, so both routes are tried. */
  private boolean answers(
      Request request, OwnSecrets.Access own, String endpoint, Credentials authority) {
    return SERVER_NAMES.stream()
        .map(name ->
            AdminKubeconfig.create(
                request.cluster(),
                "https://" + endpoint,
                name,
                authority,
                KeyAlgorithm.ECDSA_P256,
                keys,
                clock.instant(),
                keys.random()))
        .flatMap(direct ->
            Stream.of(direct, KubeconfigProxy.carryOver(own.kubeconfig(), direct)).distinct())
        .anyMatch(kubeconfig -> workload.answers(request, kubeconfig));
  }
}

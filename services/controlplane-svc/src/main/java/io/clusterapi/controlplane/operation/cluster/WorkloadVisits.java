package io.clusterapi.controlplane.operation.cluster;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.pki.CertificateAuthority;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.pki.KeyAlgorithm;
import io.clusterapi.controlplane.planning.bootstrap.JoinToken;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.workload.Visits;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.etcd.Etcd;
import io.clusterapi.workload.etcd.EtcdIdentity;
import io.clusterapi.workload.kubeadm.BootstrapToken;
import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Runs short calls to workload clusters, with the kubeconfig from this service's store. cluster-svc
 * keeps the standing link. The calls block and run on worker threads.
 */
@ApplicationScoped
@Startup
public class WorkloadVisits {
  private final OwnSecrets secrets;
  private final Keys keys;
  private final Clock clock;
  private final WorkloadClients clients;
  private final Visits visits;
  private final EtcdIdentities identities = new EtcdIdentities(System::nanoTime);

  /** The inputs of one call. */
  public record Visit(
      Request request, WorkloadConnection connection, ClusterCertificates certificates) {
    /**
     * @throws PkiException if its Secret does not exist
     */
    public Credentials credentials(CertificatePurpose purpose) {
      return certificates
          .get(purpose)
          .orElseThrow(() ->
              new PkiException(
                  "Secret " + purpose.secretName(request.cluster()) + " does not exist"));
    }

    /** The bootstrap token of the KubeadmConfig that made the request. */
    public BootstrapToken joinToken() {
      Credentials authority =
          certificates
              .get(CertificatePurpose.CLUSTER_CA)
              .filter(Credentials::hasKey)
              .orElseThrow(() ->
                  new PkiException(
                      "Secret "
                          + CertificatePurpose.CLUSTER_CA.secretName(request.cluster())
                          + " has no tls.key"));
      return joinToken(authority.key());
    }

    /** The same with another key than the CA's. */
    public BootstrapToken joinToken(String key) {
      return JoinToken.of(
          key,
          request.json().path("owner").path("uid").asText(),
          request.json().path("tokenOrdinal").asText());
    }
  }

  public WorkloadVisits(
      OwnSecrets secrets,
      Keys keys,
      Clock clock,
      Vertx vertx,
      @ConfigProperty(name = "capi.workload.dns-servers") Optional<List<String>> dnsServers,
      @ConfigProperty(name = "capi.workload.allowed-proxies")
          Optional<List<String>> allowedProxies) {
    this.clients =
        new WorkloadClients(
            vertx,
            Infrastructure.getDefaultWorkerPool(),
            WorkloadSettings.defaults()
                .withDnsServers(dnsServers.orElse(List.of()))
                .withAllowedProxies(allowedProxies.orElse(List.of())));
    this.visits = new Visits(clients, Infrastructure.getDefaultWorkerPool());
    this.secrets = secrets;
    this.keys = keys;
    this.clock = clock;
  }

  public Uni<OperationResult> visit(OperationTry attempt, Function<Visit, OperationResult> action) {
    return visit(Request.of(attempt), action);
  }

  public <T> Uni<T> visit(Request request, Function<Visit, T> action) {
    String name = ClusterSecrets.kubeconfigName(request.cluster());
    return secrets
        .access(request.namespace(), request.cluster())
        .onFailure(PkiException.class)
        .transform(WorkloadVisits::unusable)
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .map(access ->
            run(
                request,
                access
                    .kubeconfig()
                    .map(ClusterSecrets::readValue)
                    .orElseThrow(() ->
                        OperationFailure.transientProblem(
                            "KubeconfigMissing",
                            "Secret " + request.namespace() + "/" + name + " does not exist",
                            null)),
                access.certificates(),
                action));
  }

  private <T> T run(
      Request request,
      String kubeconfig,
      ClusterCertificates certificates,
      Function<Visit, T> action) {
    try {
      return visits.visit(
          request.namespace() + "/" + request.cluster(),
          kubeconfig,
          connection -> action.apply(new Visit(request, connection, certificates)));
    } catch (WorkloadException e) {
      throw OperationFailure.transientProblem(e.problem().name(), e.getMessage(), e);
    } catch (PkiException e) {
      throw unusable(e);
    }
  }

  /** Whether a server that this kubeconfig trusts gives any answer. It blocks. */
  public boolean answers(Request request, String kubeconfig) {
    try (WorkloadConnection connection =
        clients.connect(request.namespace() + "/" + request.cluster(), kubeconfig)) {
      connection.probe().toCompletableFuture().join();
      return true;
    } catch (CompletionException e) {
      return WorkloadException.of("probe", e).problem() != WorkloadException.Problem.UNREACHABLE;
    }
  }

  private static OperationFailure unusable(Throwable problem) {
    return OperationFailure.transientProblem("CertificatesUnusable", problem.getMessage(), problem);
  }

  /** etcd of the visited cluster, with a client certificate signed by its etcd authority. */
  public Etcd etcd(Visit visit) {
    Credentials authority =
        visit
            .certificates()
            .get(CertificatePurpose.ETCD_CA)
            .orElseThrow(() ->
                OperationFailure.transientProblem(
                    "CertificatesMissing",
                    "Secret "
                        + CertificatePurpose.ETCD_CA.secretName(visit.request().cluster())
                        + " does not exist",
                    null));
    String cluster = visit.request().namespace() + "/" + visit.request().cluster();
    Instant now = clock.instant();
    EtcdIdentity identity =
        identities.get(cluster, authority.certificate(), now, () -> identity(authority, now));
    return visit.connection().etcd(identity);
  }

  // The key is elliptic: only etcd sees it, and an RSA key would take 60 ms of CPU for each
  // cluster.
  private EtcdIdentity identity(Credentials authority, Instant now) {
    Credentials client =
        CertificateAuthority.from(authority)
            .issueEtcdClient(keys.next(KeyAlgorithm.ECDSA_P256), now, keys.random());
    return new EtcdIdentity(authority.certificate(), client.certificate(), client.key());
  }

  @PreDestroy
  void close() {
    visits.close();
    clients.close();
  }
}

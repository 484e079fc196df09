package io.clusterapi.controlplane.planning.certificates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.pki.AdminKubeconfig;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.PublishedEndpoint;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.state.RestoreMemory;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.events.Endpoint;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.model.bootstrap.ClusterConfiguration;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.Optional;

/**
 * Creates the administrator's kubeconfig when the endpoint is known. Renews it when less than half
 * of its certificate's year is left, and when the published endpoint or the authority changes. One
 * that reaches no API server also follows the Cluster's endpoint. A kubeconfig that the user
 * supplied is never changed.
 */
public final class KubeconfigUpkeep {
  public static final String ISSUE = "issue-kubeconfig";

  /** Nothing to renew: the kubeconfig is the user's or carries no certificate. */
  private static final long NEVER = Long.MAX_VALUE;

  private static final long AT_ONCE = 1;

  /** A published endpoint is not in the certificate. kubeadm gives this name to all API servers. */
  private static final String SERVER_NAME = "kubernetes";

  private KubeconfigUpkeep() {}

  public static void plan(boolean certificatesComplete, ControlPlaneScope scope) {
    for (Operation issue : scope.operations(ISSUE)) {
      switch (issue.take(Requests.AFTER_FAILURE)) {
        case SUCCEEDED -> scope.remember(scope.memory().withKubeconfigRenewAt(0));
        case FAILED -> {
          return;
        }
        case UNDER_WAY, NOT_BEGUN -> {
          // There is no outcome yet.
        }
      }
    }
    Optional<Secret> secret =
        scope
            .snapshot()
            .sharedNamed(Secret.class, ClusterSecrets.kubeconfigName(scope.cluster().name()));
    // The Secret is read again when it is due, because the user may have taken it over.
    if (secret.isEmpty()) {
      scope.remember(scope.memory().withKubeconfigRenewAt(0));
    } else if (isDue(scope)
        || PublishedEndpoint.findServer(scope.snapshot()).isPresent()
        || mayFollowAuthority(scope)) {
      scope.remember(scope.memory().withKubeconfigRenewAt(renewAt(secret.get(), scope)));
    }
    if (!isDue(scope)) {
      // The user may have supplied a kubeconfig since the operation began, and the result would
      // replace it.
      scope.operations(ISSUE).stream().filter(Operation::isUnderWay).forEach(Operation::forget);
      if (scope.memory().kubeconfigRenewAt() != NEVER) {
        scope.wakeAt(Instant.ofEpochMilli(scope.memory().kubeconfigRenewAt()));
      }
      return;
    }
    Optional<Endpoint> endpoint = scope.cluster().endpoint();
    if (certificatesComplete
        && endpoint.isPresent()
        && scope.operations(ISSUE).stream().noneMatch(Operation::isUnderWay)) {
      begin(endpoint.get(), secret.isPresent(), scope);
    }
  }

  /**
   * A kubeconfig that reaches an API server stays, unless a rotation has changed the authority or a
   * restore has ended the old Machines. A wrong Secret must not cut a living cluster's connection.
   */
  private static boolean mayFollowAuthority(ControlPlaneScope scope) {
    return isRotated(scope)
        || ((!scope.connected() || isRebuilt(scope)) && hasAuthority(scope.snapshot()));
  }

  private static boolean isRebuilt(ControlPlaneScope scope) {
    return Restores.findRunning(scope.cluster(), scope.snapshot())
        .map(restore -> Restores.memory(restore, scope.snapshot()).phase())
        .filter(phase -> phase != RestoreMemory.Phase.RemovingMachines)
        .isPresent();
  }

  private static boolean hasAuthority(ClusterSnapshot snapshot) {
    String name = CertificatePurpose.CLUSTER_CA.secretName(snapshot.cluster());
    return Certificates.findTrustId(name, snapshot).isPresent();
  }

  private static boolean isRotated(ControlPlaneScope scope) {
    String name = CertificatePurpose.CLUSTER_CA.secretName(scope.cluster().name());
    return Rotations.findRunning(scope.snapshot())
        .map(rotation -> Rotations.memory(rotation, scope.snapshot()).written().get(name))
        .filter(written ->
            Certificates.findTrustId(name, scope.snapshot()).equals(Optional.of(written)))
        .isPresent();
  }

  /** Whether a kubeconfig must be issued; also true while there is none. */
  private static boolean isDue(ControlPlaneScope scope) {
    return scope.memory().kubeconfigRenewAt() <= scope.now().toEpochMilli();
  }

  private static void begin(Endpoint endpoint, boolean renewal, ControlPlaneScope scope) {
    Optional<String> published = PublishedEndpoint.findServer(scope.snapshot());
    String token =
        ChildNames.token(
            scope.uid(), ISSUE, scope.memory().kubeconfigRenewAt() + published.orElse(""));
    scope
        .operation(ISSUE, token)
        .begin(
            token,
            request(
                scope.request(), endpoint, published, Certificates.configuration(scope.object())),
            Note.of(
                ControlPlaneReason.IssuingKubeconfig,
                renewal ? "renewing Secret %s" : "creating Secret %s",
                ClusterSecrets.kubeconfigName(scope.cluster().name())));
  }

  private static long renewAt(Secret secret, ControlPlaneScope scope) {
    boolean ours =
        Metadata.isControlledBy(secret, scope.object())
            || SecretAdoption.shouldAdopt(secret, scope);
    if (!ClusterSecrets.generated(secret) || !ours) {
      return NEVER;
    }
    try {
      String kubeconfig = ClusterSecrets.readValue(secret);
      Optional<String> published = PublishedEndpoint.findServer(scope.snapshot());
      if (published.isPresent()
          && !published.get().equals(AdminKubeconfig.readServer(kubeconfig))) {
        return AT_ONCE;
      }
      if (published.isEmpty() && !scope.connected() && namesOtherServer(kubeconfig, scope)) {
        return AT_ONCE;
      }
      if (mayFollowAuthority(scope) && !followsAuthority(scope.snapshot())) {
        return AT_ONCE;
      }
      return AdminKubeconfig.renewAt(kubeconfig).map(Instant::toEpochMilli).orElse(NEVER);
    } catch (PkiException _) {
      // Our own kubeconfig is damaged.
      return AT_ONCE;
    }
  }

  /** With a server name, the address is a published endpoint or a tunnel of the user. */
  private static boolean namesOtherServer(String kubeconfig, ControlPlaneScope scope) {
    return AdminKubeconfig.readServerName(kubeconfig).isEmpty()
        && scope
            .cluster()
            .endpoint()
            .map(endpoint -> AdminKubeconfig.server(endpoint.getHost(), endpoint.getPort()))
            .filter(server -> !server.equals(AdminKubeconfig.readServer(kubeconfig)))
            .isPresent();
  }

  /** Whether the kubeconfig has the signer and the authorities of the cluster's Secret. */
  public static boolean followsAuthority(ClusterSnapshot snapshot) {
    try {
      Optional<Credentials> authority =
          Certificates.read(snapshot.cluster(), snapshot).get(CertificatePurpose.CLUSTER_CA);
      return authority.isPresent()
          && snapshot
              .sharedNamed(Secret.class, ClusterSecrets.kubeconfigName(snapshot.cluster()))
              .filter(secret ->
                  AdminKubeconfig.follows(ClusterSecrets.readValue(secret), authority.get()))
              .isPresent();
    } catch (PkiException _) {
      return false;
    }
  }

  public static String request(
      ObjectNode request,
      Endpoint endpoint,
      Optional<String> published,
      ClusterConfiguration configuration) {
    request.put("server", AdminKubeconfig.server(endpoint.getHost(), endpoint.getPort()));
    published.ifPresent(server -> request.put("server", server).put("serverName", SERVER_NAME));
    Certificates.algorithm(configuration).ifPresent(name -> request.put("algorithm", name));
    return request.toString();
  }
}
